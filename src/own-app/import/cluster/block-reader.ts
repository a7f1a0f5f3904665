import { parseYaml } from '../../../engine/cluster.ts';
import { type Fields, isFields } from '../../../model/api/unvalidated.ts';

/** Without the words that YAML reads as a boolean or as null. */
const KEY = /^(?!(?:y|n|yes|no|on|off|true|false|null):)([a-z][\w./-]*):(?: |$)/i;
/** Quoted without escapes, or one word that is longer than those. */
const STRING = /^"([ !#-[\]-~]*)"$|^([a-z/][!-~]{4,}\w)$/i;

/** In columns. The parser refuses what is nested too deeply. */
const DEEPEST = 100;

class Unusual extends Error {}

/**
 * Reads the items of a list as kubectl lays them out, several times as fast as the YAML parser. It only follows the
 * indentation. Any value that is not plainly a string goes to the parser, once for each different text.
 */
export class BlockReader {
  /** As JSON, so that no two objects share a value. */
  readonly #parsed = new Map<string, string>();
  #lines: string[] = [];
  #indents: number[] = [];
  #at = 0;

  /** Undefined if the text is laid out in any other way, or has a mistake. */
  read(text: string): unknown[] | undefined {
    this.#lines = text.replace(/\n$/, '').split('\n');
    this.#indents = this.#lines
      .map((line) => line.search(/[^ ]/))
      .map((at) => (at < 0 ? Number.POSITIVE_INFINITY : at));
    this.#at = 0;
    try {
      const items = this.#list(this.#indent());
      return this.#at === this.#lines.length ? items : undefined;
    } catch (error) {
      if (error instanceof Unusual) return undefined;
      throw error;
    }
  }

  #indent(): number {
    return this.#indents[this.#at] ?? -1;
  }

  #textFrom(column: number): string {
    return this.#lines[this.#at]?.slice(column) ?? '';
  }

  #isItem(indent: number): boolean {
    return this.#indent() === indent && this.#lines[this.#at]?.startsWith('- ', indent) === true;
  }

  #list(indent: number): unknown[] {
    const items: unknown[] = [];
    while (this.#isItem(indent)) {
      if (KEY.test(this.#textFrom(indent + 2))) items.push(this.#map(indent + 2));
      else items.push(...(this.#parse(indent) as unknown[]));
    }
    return items;
  }

  #map(indent: number): Fields {
    if (indent > DEEPEST) throw new Unusual();
    const fields: Fields = {};
    do {
      const text = this.#textFrom(indent);
      const key = KEY.exec(text)?.[1];
      const isAlone = (this.#indents[this.#at + 1] ?? -1) <= indent;
      const string = key !== undefined && isAlone && STRING.exec(text.slice(key.length + 2));
      if (key !== undefined && (string || text.length === key.length + 1)) {
        this.#at++;
        fields[key] = string ? (string[1] ?? string[2]) : this.#below(indent);
        continue;
      }
      const entry = this.#parse(indent);
      if (!isFields(entry) || /^(<<|[?:{]|\W?__proto__)/.test(text)) throw new Unusual();
      Object.assign(fields, entry);
    } while (this.#indent() === indent);
    return fields;
  }

  /** The value of a key that ends its line. */
  #below(indent: number): unknown {
    const next = this.#indent();
    if (next >= indent && this.#isItem(next)) return this.#list(next);
    return next > indent ? this.#map(next) : null;
  }

  /** This line from a column on, with the lines that are indented further. */
  #parse(indent: number): unknown {
    let text = '';
    do {
      text += `${this.#textFrom(indent)}\n`;
      this.#at++;
    } while (this.#indent() > indent);
    if (!this.#parsed.has(text)) {
      const { documents, error } = parseYaml(text);
      if (error || documents.length !== 1) throw new Unusual();
      this.#parsed.set(text, JSON.stringify(documents[0]?.value));
    }
    return JSON.parse(this.#parsed.get(text) as string);
  }
}
