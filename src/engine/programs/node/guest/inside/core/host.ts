/** The only way out of the interpreter. */
import type { NodeStart, NodeSystem } from '../../../protocol.ts';

type Host = (name: string, ...args: (string | number)[]) => string | undefined;

const globals = globalThis as { __host?: Host };
export const host = globals.__host as Host;
delete globals.__host;

const { parse } = JSON;

/** For the calls that answer in JSON. */
export function ask<Answer>(name: string, ...args: (string | number)[]): Answer {
  const text = host(name, ...args);
  return parse(text ?? 'null');
}

export const convert = (name: string, ...args: string[]): string => host(name, ...args) as string;

export const system: NodeSystem = {
  now: Date.now,
  random: Math.random,
  readFile: (path) => host('readFile', path),
  list: (path) => ask('list', path) ?? undefined,
  stat: (path) => ask('stat', path) ?? undefined,
  writeFile: (path, text, append) => ask('writeFile', path, text, Number(append)) ?? undefined,
  makeDirectory: (path) => ask('makeDirectory', path) ?? undefined,
  remove: (path) => ask('remove', path) ?? undefined,
  isPortTaken: (port) => Boolean(ask('isPortTaken', port)),
};

/** The engine reuses an answer for other values of the fields of a request that the app has not read. */
export const noteRead = (field: string): unknown => host('reads', field);

/** How the process was started. Packages may be loaded before that, into memory that many processes share. */
export const started: { -readonly [Key in keyof NodeStart]: NodeStart[Key] } & { readonly at: number } = {
  is: 'start',
  args: [],
  env: {},
  cwd: '/',
  hostname: '',
  address: '',
  pid: 1,
  version: 'v22.0.0',
  // It is asked for each time, so that a start which never needs it is the same at any time.
  get at(): number {
    return Number(host('startedAt'));
  },
};

/** Whether the version of Node.js is this one or a later one. */
export function isAtLeast(major: number, minor = 0): boolean {
  const [own = 0, ownMinor = 0] = started.version.slice(1).split('.').map(Number);
  return own > major || (own === major && ownMinor >= minor);
}
