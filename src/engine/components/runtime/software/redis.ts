import { parseJson } from '../../../api/json.ts';
import { above } from '../../../os/shell/file-system.ts';
import { matchesPattern } from '../../../os/shell/regex.ts';
import { absolute } from '../../../os/shell/streams.ts';
import { option } from './behaviour.ts';
import type { Command, DatabaseServer, Result } from './database-command.ts';
import { setting } from './servers.ts';

const DEFAULTS: Readonly<Record<string, string>> = {
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  port: '6379',
  appendonly: 'no',
  requirepass: '',
  dir: '/data',
};
const UNITS: Readonly<Record<string, number>> = { k: 1e3, kb: 1024, m: 1e6, mb: 1024 ** 2, g: 1e9, gb: 1024 ** 3 };

function configured({ program: { argv, knows }, files }: DatabaseServer, name: string): string {
  const value =
    option(argv, name) ?? setting(String(knows ?? files.readFile(argv[1] ?? '') ?? ''), name) ?? DEFAULTS[name] ?? '';
  return name === 'maxmemory'
    ? value.replace(/^(\d+)(\w+)$/, (all, count, unit) =>
        String(count * (UNITS[unit.toLowerCase()] ?? Number.NaN) || all),
      )
    : value;
}

/** The keys are kept where Redis saves them, so they outlive the container only on a volume. */
function dumpOf(server: DatabaseServer): string {
  const { argv, knows } = server.program;
  const savesNothing = (option(argv, 'save') ?? setting(String(knows ?? ''), 'save'))?.replaceAll('"', '') === '';
  const path = absolute('/data', `${configured(server, 'dir')}/dump.rdb`);
  const isInMemory = (savesNothing && configured(server, 'appendonly') !== 'yes') || server.files.refusal(path);
  return isInMemory ? '/dev/redis' : path;
}

type Keys = Map<string, string | string[] | Record<string, string>>;
const OK = { status: 'OK' };
const WRONG_TYPE = { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' };

function add(keys: Keys, key: string, by: number): Result {
  const value = Number(keys.get(key) ?? 0) + by;
  if (!Number.isSafeInteger(value)) return { error: 'ERR value is not an integer or out of range' };
  keys.set(key, String(value));
  return { value };
}

const onList =
  (run: (list: string[], words: readonly string[]) => Result) =>
  (keys: Keys, key: string, ...words: string[]): Result => {
    const list = keys.get(key) ?? [];
    if (!Array.isArray(list)) return WRONG_TYPE;
    const result = run(list, words);
    if (list.length > 0) keys.set(key, list);
    else keys.delete(key);
    return result;
  };

const onHash =
  (run: (hash: Map<string, string>, words: readonly string[]) => Result | undefined) =>
  (keys: Keys, key: string, ...words: string[]): Result | undefined => {
    const fields = keys.get(key) ?? {};
    if (typeof fields === 'string' || Array.isArray(fields)) return WRONG_TYPE;
    const hash = new Map(Object.entries(fields));
    const result = run(hash, words);
    if (hash.size > 0) keys.set(key, Object.fromEntries(hash));
    return result;
  };

/** Each with the least number of its arguments. Undefined: this use of it is not modelled. */
const COMMANDS: Readonly<Record<string, readonly [number, (keys: Keys, ...words: string[]) => Result | undefined]>> = {
  ping: [0, (_keys, text) => (text === undefined ? { status: 'PONG' } : { value: text })],
  echo: [1, (_keys, text) => ({ value: text })],
  set: [2, (keys, key, value, ...more) => (more.length > 0 ? undefined : keys.set(key, value) && OK)],
  get: [
    1,
    (keys, key) => (typeof keys.get(key) === 'object' ? WRONG_TYPE : { value: (keys.get(key) as string) ?? null }),
  ],
  del: [1, (keys, ...names) => ({ value: names.filter((name) => keys.delete(name)).length })],
  exists: [1, (keys, ...names) => ({ value: names.filter((name) => keys.has(name)).length })],
  incr: [1, (keys, key) => add(keys, key, 1)],
  decr: [1, (keys, key) => add(keys, key, -1)],
  incrby: [2, (keys, key, by) => add(keys, key, Number(by))],
  keys: [1, (keys, pattern) => ({ value: [...keys.keys()].filter((key) => matchesPattern(key, pattern)) })],
  dbsize: [0, (keys) => ({ value: keys.size })],
  flushall: [0, (keys) => keys.clear() ?? OK],
  save: [0, () => OK],
  hset: [
    3,
    onHash((hash, [field = '', value = '', more]) =>
      more === undefined ? { value: -hash.size + hash.set(field, value).size } : undefined,
    ),
  ],
  hget: [2, onHash((hash, [field = '']) => ({ value: hash.get(field) ?? null }))],
  hlen: [1, onHash((hash) => ({ value: hash.size }))],
  rpush: [2, onList((list, items) => ({ value: list.push(...items) }))],
  lpush: [2, onList((list, items) => ({ value: list.unshift(...items.toReversed()) }))],
  lpop: [1, onList((list) => ({ value: list.shift() ?? null }))],
  rpop: [1, onList((list) => ({ value: list.pop() ?? null }))],
  llen: [1, onList((list) => ({ value: list.length }))],
  lrange: [3, onList((list, [from, to]) => ({ value: list.slice(Number(from), Number(to) + 1 || undefined) }))],
};

/** Strings, counters, lists and hashes. Undefined for a command that is not modelled. */
export function redisCommand(
  server: DatabaseServer,
  { words: [given = 'ping', ...args], password, isLocal }: Command,
): Result | undefined {
  const name = given.toLowerCase();
  const wanted = configured(server, 'requirepass');
  const wrong = { error: 'WRONGPASS invalid username-password pair or user is disabled.' };
  if (wanted === '' && !isLocal && configured(server, 'protected-mode') === 'yes')
    return {
      error: 'DENIED Redis is running in protected mode because protected mode is enabled and no password is set.',
    };
  if (name === 'auth') return args.at(-1) === wanted ? OK : wrong;
  if (wanted !== '' && password !== wanted) return { error: 'NOAUTH Authentication required.' };
  const [verb = '', key = ''] = args.map((word) => word.toLowerCase());
  if (name === 'config')
    return verb === 'get' && Object.hasOwn(DEFAULTS, key) ? { value: [key, configured(server, key)] } : undefined;
  const [least, run] = (Object.hasOwn(COMMANDS, name) && COMMANDS[name]) || [0];
  if (args.length < least) return { error: `ERR wrong number of arguments for '${name}' command` };
  const dump = dumpOf(server);
  const before = server.files.readFile(dump) ?? '{}';
  const parsed = parseJson(before);
  const keys: Keys = new Map(Object.entries(('value' in parsed && parsed.value) || {}));
  const result = run?.(keys, ...args);
  const after = JSON.stringify(Object.fromEntries(keys));
  server.files.makeDirectory(above(dump));
  return after === before || server.files.writeFile(dump, after, false) ? result : undefined;
}
