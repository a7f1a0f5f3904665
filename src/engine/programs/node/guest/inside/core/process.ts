/** The `process` object. Source: Node's lib/internal/process/per_thread.js. */
import EventEmitter from 'node:events';
import { resolve } from 'node:path';
import { errnoOf, meaningOf } from './errors.ts';
import { started, system } from './host.ts';
import { events, nextTick } from './loop.ts';
import { assume, end, ending, lacks, print, withLacking } from './output.ts';

/** From Linux's signal(7). */
export const SIGNALS: Readonly<Record<string, number>> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGKILL: 9,
  SIGUSR1: 10,
  SIGUSR2: 12,
  SIGTERM: 15,
};

const MIB = 2 ** 20;
let isExiting = false;

/** Like the real one, it turns whatever is assigned into a string. */
const env: Record<string, string | undefined> = new Proxy(
  {},
  { set: (target, name, value) => Reflect.set(target, name, String(value)) },
);

function hrtime([seconds = 0, nanoseconds = 0]: number[] = []): number[] {
  const ms = system.now() - started.at - seconds * 1e3 - nanoseconds / 1e6;
  return [Math.floor(ms / 1e3), Math.round((ms % 1e3) * 1e6)];
}
hrtime.bigint = (): bigint => BigInt(Math.round(system.now() - started.at)) * 1_000_000n;

/** A field of a file in /proc. */
export function numberIn(path: string, field: string): number | undefined {
  const digits = new RegExp(`^${field}:\\s*(\\d+)`, 'm').exec(system.readFile(path) ?? '')?.[1];
  return digits === undefined ? undefined : Number(digits);
}

const idOf = (field: string, name: string) => (): number =>
  numberIn('/proc/self/status', field) ?? lacks(`process.${name}`);

export const nodeProcess = Object.assign(new EventEmitter(), {
  title: 'node',
  version: started.version,
  versions: { node: started.version.slice(1) },
  release: { name: 'node' },
  arch: 'x64',
  platform: 'linux',
  pid: 1,
  ppid: 0,
  argv: [] as string[],
  argv0: 'node',
  execArgv: [] as string[],
  execPath: '/usr/local/bin/node',
  exitCode: undefined as number | undefined,
  env,
  features: {},
  nextTick,
  hrtime,
  cwd: (): string => started.cwd,
  uptime: (): number => (system.now() - started.at) / 1e3,
  getuid: idOf('Uid', 'getuid'),
  geteuid: idOf('Uid', 'geteuid'),
  getgid: idOf('Gid', 'getgid'),
  getegid: idOf('Gid', 'getegid'),
  umask: (): number => 0o22,
  /** The interpreter's memory says nothing about V8's, so these are the figures of a small, idle server. */
  memoryUsage: Object.assign(
    () => ({ rss: 48 * MIB, heapTotal: 8 * MIB, heapUsed: 6 * MIB, external: 2 * MIB, arrayBuffers: 16_384 }),
    { rss: () => 48 * MIB },
  ),
  cpuUsage(): { user: number; system: number } {
    assume('process.cpuUsage', 'it reports no CPU time');
    return { user: 0, system: 0 };
  },
  exit(code?: number): never {
    exit(code);
    throw ending;
  },
  abort(): never {
    end(134);
    throw ending;
  },
  chdir(directory: string): void {
    const path = resolve(directory);
    if (!system.stat(path)?.isDirectory) {
      const message = `ENOENT: ${meaningOf('ENOENT')}, chdir '${started.cwd}' -> '${directory}'`;
      throw Object.assign(new Error(message), { errno: errnoOf('ENOENT'), code: 'ENOENT', syscall: 'chdir' });
    }
    started.cwd = path;
  },
  kill(pid: number, signal: string | number = 'SIGTERM'): true {
    if (pid !== started.pid) lacks('process.kill(pid)');
    const name = Object.keys(SIGNALS).find((one) => one === signal || SIGNALS[one] === signal);
    if (name === undefined) return true;
    if (name !== 'SIGKILL' && nodeProcess.listenerCount(name) > 0) events.add(() => deliverSignal(name));
    // The kernel drops the signals that the first process of a container does not handle.
    else if (pid !== 1) end(128 + (SIGNALS[name] as number));
    return true;
  },
  emitWarning(warning: string | Error, type: string | { type?: string } = 'Warning'): void {
    const name = typeof type === 'string' ? type : (type.type ?? 'Warning');
    nextTick(print, `(node:${started.pid}) ${typeof warning === 'string' ? `${name}: ${warning}` : warning}\n`, true);
  },
});

withLacking(nodeProcess, 'process.', 'binding resourceUsage setgid setuid');
Object.defineProperty(nodeProcess, Symbol.toStringTag, { value: 'process' });
// The ports of Node's modules look for these while they load.
Reflect.set(globalThis, 'process', nodeProcess);
Reflect.set(globalThis, 'Atomics', withLacking({}, 'Atomics.', 'add load notify store sub wait'));

export function deliverSignal(name: string): void {
  nodeProcess.emit(name, name, SIGNALS[name]);
}

export function exit(code: number | undefined): void {
  if (code !== undefined) nodeProcess.exitCode = code;
  if (!isExiting) {
    isExiting = true;
    nodeProcess.emit('exit', nodeProcess.exitCode ?? 0);
  }
  end(Number(nodeProcess.exitCode ?? 0) & 255);
}
