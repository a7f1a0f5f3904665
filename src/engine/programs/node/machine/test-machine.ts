/** For tests: a machine with a layer of a few lines, and a system that notes what is done to it. */
import { part } from '../../../kernel/parts.ts';
import type { NodeRequest, NodeStart, NodeSystem } from '../protocol.ts';
import { Machine } from './machine.ts';

/** It evaluates the first argument of the start, which may set `handle` to a function of a request. */
const LAYER = `(() => {
  const host = __host;
  delete globalThis.__host;
  const packages = {};
  const rejected = new Map();
  let printed = [], answered = [], task;
  const log = (text) => void printed.push({ text: String(text), isError: false });
  const preload = (id) => (packages[id] ??= (0, eval)(host('package', id)));
  Object.assign(globalThis, { host, log, require: preload });
  globalThis.__node = {
    preload,
    take(json) {
      const { client, ...input } = JSON.parse(json);
      Object.defineProperty(input, 'client', { get: () => (host('reads', 'client'), client) });
      task = input.is === 'start' ? () => (0, eval)(input.args[0]) : () => {
        answered.push({ id: input.id, response: { status: 200, headers: {}, body: String(handle(input)) } });
      };
    },
    trackRejection: (promise, reason, isHandled) => void (isHandled ? rejected.delete(promise) : rejected.set(promise, reason)),
    runNext() {
      const next = task;
      task = undefined;
      next?.();
      return next !== undefined;
    },
    collect() {
      for (const reason of rejected.values()) log('unhandled: ' + reason);
      rejected.clear();
      return JSON.stringify({ printed: printed.splice(0), answered: answered.splice(0), calls: [], listening: [], handles: [] });
    },
  };
})()`;

export const newMachine = (layer = LAYER, cacheMiB?: number): Machine =>
  new Machine(
    {
      layer,
      conversions: {
        same: (text) => text,
        failing: () => {
          throw new Error('bad input');
        },
      },
      packageSource: (id) => {
        if (id === 'broken') return 'throw 7';
        if (id === 'in-a-part') part('jq');
        return `({ id: '${id}', table: Array.from({ length: 20000 }, (_, index) => ({ index })) })`;
      },
    },
    cacheMiB,
  );

export interface TestSystem extends NodeSystem {
  readonly files: Record<string, string>;
  readonly writes: string[];
  time: number;
}

export function newSystem(given: Readonly<Record<string, string>> = {}): TestSystem {
  const files = { ...given };
  const under = (path: string): string[] => {
    const prefix = path.replace(/\/?$/, '/');
    const paths = Object.keys(files).filter((one) => one.startsWith(prefix));
    return [...new Set(paths.map((one) => one.slice(prefix.length).replace(/\/.*/, '')))];
  };
  const system: TestSystem = {
    files,
    writes: [],
    time: 1_800_000_000_000,
    now: () => system.time,
    random: () => (system.time % 997) / 997,
    readFile: (path) => files[path],
    list: (path) => (under(path).length > 0 ? under(path) : undefined),
    stat: (path) => {
      const text = files[path];
      if (text === undefined && under(path).length === 0) return undefined;
      return { isDirectory: text === undefined, size: text?.length ?? 4096, mode: 0o755, modifiedAt: 0 };
    },
    writeFile: (path, text, append) => {
      system.writes.push(path);
      files[path] = (append ? (files[path] ?? '') : '') + text;
      return undefined;
    },
    makeDirectory: () => 'EROFS',
    remove: () => 'EROFS',
    isPortTaken: (port) => port === 80,
  };
  return system;
}

export const start = (argument: string, hostname = 'web-1'): NodeStart => ({
  is: 'start',
  args: [argument],
  env: { HOSTNAME: hostname },
  cwd: '/app',
  hostname,
  address: '10.244.1.2',
  pid: 1,
  version: 'v22.12.0',
});

export const request = (path: string, more: Partial<NodeRequest> = {}): NodeRequest => ({
  is: 'request',
  id: 1,
  port: 3000,
  method: 'GET',
  path,
  headers: { host: 'web' },
  body: '',
  client: '10.244.0.1:40000',
  ...more,
});
