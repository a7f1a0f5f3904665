import { mix } from '../../kernel/random.ts';
import { runShell } from './run.ts';
import { type ShellState, startShell } from './state.ts';
import { baseName } from './tools/io.ts';
import type { Answer, ShellWorld } from './world.ts';

const above = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

/** A container with a few files in memory; time moves to wherever the script waits. */
export class Box {
  now = 0;
  draws = 0;
  slices = 0;
  readonly files = new Map<string, string>();
  readonly directories = new Set(['/', '/tmp', '/data', '/usr', '/work-dir']);
  readonly lines: string[] = [];
  lookup: (name: string) => string[] = () => [];
  state: ShellState;

  constructor(argv: string[], env: Record<string, string> = {}) {
    this.state = startShell(argv, env);
  }

  private paths(): string[] {
    return [...this.files.keys(), ...this.directories];
  }

  private world(): ShellWorld {
    return {
      now: this.now,
      wallNow: this.now,
      random: () => mix(this.draws++),
      hostname: 'web-0',
      readFile: (path) => this.files.get(path),
      writeFile: (path, text, append) => {
        if (!this.directories.has(above(path))) return false;
        this.files.set(path, (append ? (this.files.get(path) ?? '') : '') + text);
        return true;
      },
      remove: (path) => {
        const all = this.paths().filter((other) => `${other}/`.startsWith(`${path}/`));
        return all.filter((other) => this.files.delete(other) || this.directories.delete(other)).length > 0;
      },
      list: (path) =>
        this.directories.has(path)
          ? this.paths()
              .filter((other) => other !== '/' && above(other) === path)
              .map(baseName)
          : undefined,
      makeDirectory: (path) => {
        for (let at = path; at !== '/'; at = above(at)) this.directories.add(at);
      },
      isBusybox: true,
      start: (argv) => (argv[0] === 'nginx' ? { for: 'signal' } : undefined),
    };
  }

  /** Runs until it ends or waits for something that time does not bring; at most until `untilMs`. */
  run(untilMs = 1e12): { code?: number; wait: string } {
    let answer: Answer | undefined;
    for (;;) {
      // Every slice through JSON: a script stopped anywhere must go on from its snapshot.
      const before = JSON.parse(JSON.stringify(this.state)) as ShellState;
      this.slices++;
      const result = runShell(before, this.world(), answer);
      answer = undefined;
      this.state = result.state;
      this.lines.push(...result.lines);
      const { wait } = result;
      if (wait.for === 'exit') return { code: wait.code, wait: 'exit' };
      if (wait.for === 'lookup') answer = { for: 'lookup', addresses: this.lookup(wait.name) };
      else if (wait.for === 'time' && wait.until <= untilMs) this.now = wait.until;
      else return { wait: wait.for };
    }
  }
}

/** What a script prints. */
export function output(script: string, env: Record<string, string> = {}): string[] {
  const box = new Box(['sh', '-c', script], env);
  box.run();
  return box.lines;
}
