import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from './ginkgo.ts';
import type { ServerFigures } from './server.ts';

export interface Result {
  readonly name: string;
  readonly group: string;
  readonly state: string;
  readonly seconds: number;
  readonly server: string;
  /** The lines of its log that tell of a lost connection to the server. */
  readonly dropped: readonly string[];
  readonly message?: string;
  /** The file that has its log, unless it passed. */
  readonly log?: string;
}

/** How Go's HTTP client reports a connection to the server that was refused, reset or closed without an answer. */
const DROPPED =
  /"https:\/\/127\.0\.0\.1:\d+[^"\s]*": (?:(?:unexpected )?EOF|(?:read|write|dial) tcp|http: server closed|net\/http: TLS)|Unable to connect to the server|connection to the server 127\S+ was refused/;

export const readResults = (folder: string): Result[] =>
  JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8')).tests;

/** Prints each result as it comes, and keeps the folder up to date, so that a run can be read before it ends. */
export class Results {
  private readonly tests: Result[] = [];
  private readonly servers: ServerFigures[] = [];
  private readonly folder: string;
  private readonly total: number;

  constructor(folder: string, total: number) {
    this.folder = folder;
    this.total = total;
    for (const file of readdirSync(folder))
      if (/^(test-.*-[0-9a-f]{6}|server-(shared|serial-\d+))\.log$/.test(file)) rmSync(join(folder, file));
  }

  get isSuccess(): boolean {
    return (
      this.tests.every(({ state, dropped }) => state === 'passed' && dropped.length === 0) &&
      this.servers.every(({ hasSurvived }) => hasSurvived)
    );
  }

  add({ test: { name, group }, state, seconds, message, log }: Outcome, server: string): void {
    const dropped = [...new Set(`${message}\n${log}`.split('\n').filter((line) => DROPPED.test(line)))];
    const file = state === 'passed' ? undefined : logFileOf(name);
    if (file !== undefined) writeFileSync(join(this.folder, file), `${name}\n\n${message}\n\n${log}`);
    this.tests.push({ name, group, state, seconds, server, dropped, ...(file && { message, log: file }) });
    console.log(`${this.tests.length}/${this.total} ${state} ${seconds}s ${name}`);
    if (file !== undefined) console.log(`    ${message.replace(/\s+/g, ' ').slice(0, 300)}\n    ${file}`);
    this.save();
  }

  addServer(figures: ServerFigures): void {
    this.servers.push(figures);
    this.save();
  }

  summary(): string {
    const row = (title: string, tests: readonly Result[]): string => {
      const count = (wanted: string): number => tests.filter(({ state }) => state === wanted).length;
      const skipped = count('skipped') > 0 ? ` (${count('skipped')} skipped themselves)` : '';
      return `${title.padEnd(18)}${String(count('passed')).padStart(4)} of ${tests.length}${skipped}`;
    };
    const groups = [...new Set(this.tests.map(({ group }) => group))].sort();
    const sum = (values: number[]): number => values.reduce((a, b) => a + b, 0);
    return [
      ...groups.map((title) =>
        row(
          title,
          this.tests.filter(({ group }) => group === title),
        ),
      ),
      row('all', this.tests),
      '',
      `Peak memory of a server: ${Math.max(...this.servers.map(({ peakMegabytes }) => peakMegabytes))} MB`,
      `CPU time of the servers: ${sum(this.servers.map(({ cpuSeconds }) => cpuSeconds))} s`,
      `Dropped connections that the tests logged: ${sum(this.tests.map(({ dropped }) => dropped.length))}`,
      ...this.servers
        .filter(({ hasSurvived, errors }) => !hasSurvived || errors > 0)
        .map(({ name, hasSurvived }) => `A server ${hasSurvived ? 'logged errors' : 'died'}: see server-${name}.log`),
    ].join('\n');
  }

  private save(): void {
    const { tests, servers } = this;
    writeFileSync(join(this.folder, 'results.json'), JSON.stringify({ servers, tests }, null, 1));
  }
}

function logFileOf(name: string): string {
  const words = name.replace(/\[.*?\]/g, '').match(/\w+/g) ?? [];
  return `test-${words.join('-').slice(0, 90)}-${createHash('sha256').update(name).digest('hex').slice(0, 6)}.log`;
}
