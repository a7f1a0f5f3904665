/**
 * The index of a Helm repository can have tens of megabytes, and what a terminal downloads is saved with the run. So Helm
 * says in the address's fragment what it wants, and the page keeps only that, line by line, without parsing any YAML.
 */
import { compareVersions, parseVersion, type Version } from './versions.ts';

/** For the newest versions of every chart, or for all versions of one. */
export const indexAddress = (repository: string, chart = ''): string =>
  `${repository.replace(/\/+$/, '')}/index.yaml#${chart === '' ? 'charts' : `chart=${chart}`}`;

/** Undefined for any other address. */
export function indexFilterFor(address: string): IndexFilter | undefined {
  const [all, chart] = /\/index\.yaml#(?:charts|chart=(.+))$/.exec(address) ?? [];
  return all === undefined ? undefined : new IndexFilter(chart);
}

/** Of each chart, so many releases and one prerelease are kept. */
const NEWEST = 3;
const ALWAYS = /^(version|appVersion|urls)$/;
const OF_NEWEST = /^(description|keywords)$/;

/** One version of a chart, with the lines that are always kept and those that only the newest needs. */
interface Item {
  version?: Version;
  readonly lines: string[];
  readonly about: string[];
}

export class IndexFilter {
  private kept = '';
  private isInEntries = false;
  private chartIndent = -1;
  private itemIndent = -1;
  private isWanted = false;
  /** The versions of the current chart, which an index may list in any order. */
  private readonly items: Item[] = [];
  /** Where the lines of the current field go, if they are kept. */
  private field: string[] | undefined;
  private isPartial = false;

  constructor(private readonly chart: string | undefined) {}

  add(line: string): void {
    const indent = line.search(/[^ \r]|$/);
    if (indent === 0 && /^[^#]/.test(line)) {
      this.endChart();
      this.isInEntries = line.startsWith('entries:');
      if (this.isInEntries || line.startsWith('apiVersion:')) this.kept += `${line}\n`;
    }
    if (!this.isInEntries || indent === 0) return;
    if (indent <= Math.max(this.chartIndent, this.itemIndent) && /^\s*(#|$)/.test(line)) return;
    const isItem = line.startsWith('- ', indent);
    if (this.chartIndent < 0 && /^\s*(#|$)/.test(line)) return;
    if (this.chartIndent < 0) this.chartIndent = indent;
    if (indent === this.chartIndent && !isItem) this.beginChart(line);
    else if (this.isWanted) this.addToItem(line, indent, isItem);
  }

  private beginChart(line: string): void {
    this.endChart();
    this.isWanted = this.chart === undefined || line.replace(/["'\s]|:.*/g, '') === this.chart;
    if (this.isWanted) this.kept += `${line}\n`;
  }

  private addToItem(line: string, indent: number, isItem: boolean): void {
    if (this.itemIndent < 0 && isItem) this.itemIndent = indent;
    const begins = isItem && indent === this.itemIndent;
    if (begins) this.items.push({ lines: [], about: [] });
    const item = this.items.at(-1);
    const text = begins ? ' '.repeat(indent + 2) + line.slice(indent + 2) : line;
    if (item && (begins || (indent === this.itemIndent + 2 && !isItem))) {
      const [, name = '', value = ''] = /^ *["']?(\w+)["']?: *["']?([\w.+-]*)/.exec(text) ?? [];
      this.field = ALWAYS.test(name) ? item.lines : OF_NEWEST.test(name) ? item.about : undefined;
      if (name === 'version') item.version = parseVersion(value);
    }
    this.field?.push(text);
  }

  /** Helm ignores an entry without a valid version too. */
  private endChart(): void {
    const items = this.items.splice(0).filter((item): item is Required<Item> => item.version !== undefined);
    let releases = 0;
    let prereleases = 0;
    for (const { version, lines, about } of items.sort((a, b) => compareVersions(b.version, a.version))) {
      const kept = releases === 0 ? [...lines, ...about] : lines;
      const count = version.prerelease === '' ? ++releases : ++prereleases * NEWEST;
      if (this.chart !== undefined || count <= NEWEST)
        this.kept += `${' '.repeat(this.itemIndent)}-\n${kept.join('\n')}\n`;
      else this.isPartial = true;
    }
  }

  /** The result for an index that is JSON, as `helm repo index --json` writes it. */
  ofJson(text: string): string {
    const { apiVersion, entries } = JSON.parse(text) as { apiVersion: unknown; entries: Record<string, object[]> };
    this.add(`apiVersion: ${JSON.stringify(apiVersion)}`);
    this.add('entries:');
    for (const [chart, versions] of Object.entries(entries)) {
      this.add(`  ${JSON.stringify(chart)}:`);
      for (const version of versions)
        for (const [i, [name, value]] of Object.entries(version).entries())
          this.add(`  ${i === 0 ? '-' : ' '} ${name}: ${JSON.stringify(value)}`);
    }
    return this.result();
  }

  /** A smaller index, which says so if it lacks versions. */
  result(): string {
    this.endChart();
    return this.isPartial ? `${this.kept}partial: true\n` : this.kept;
  }
}
