import { mix } from '../../kernel/random.ts';
import { defineDisk, directories, treeOf } from './disk.ts';
import { type DiskLocation, type FileSystem, fileSystem, ROOT } from './file-system.ts';
import { runShell } from './run.ts';
import { type ShellState, startShell } from './state.ts';
import type { Answer, Run, ShellWorld } from './world.ts';

const newDisk = defineDisk('test/files');
const TREE = treeOf({
  ...directories('tmp data usr work-dir'),
  '/etc/passwd': 'root:x:0:0\n',
  '/etc/group': 'root:x:0\n',
});

function* server(): Run {
  yield { for: 'signal' };
  return 0;
}

const replyOf = (name: string, records: readonly string[]) => ({ records, ...(records.length > 0 && { name }) });

/** A container with a few files in memory; time moves to wherever the script waits. */
export class Box {
  now = 0;
  draws = 0;
  slices = 0;
  private readonly disk = newDisk();
  readonly lines: string[] = [];
  lookup: (name: string) => string[] = () => [];
  state: ShellState;

  constructor(argv: string[], env: Record<string, string> = {}) {
    this.state = startShell(argv, env);
  }

  get files(): FileSystem {
    const place = (path: string): DiskLocation => ({
      key: path.replace(/\/$/, ''),
      given: () => TREE.get(path),
      isTop: path === '/',
    });
    return fileSystem({ disk: this.disk, user: ROOT, now: this.now, place });
  }

  private world(): ShellWorld {
    return {
      now: this.now,
      wallNow: this.now,
      random: () => mix(this.draws++),
      hostname: 'web-0',
      ...this.files,
      user: ROOT,
      isBusybox: true,
      find: (argv) => (argv[0] === 'nginx' ? server : undefined),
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
      if (wait.for === 'lookup') answer = { for: 'lookup', reply: replyOf(wait.name, this.lookup(wait.name)) };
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
