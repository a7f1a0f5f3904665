/** The types that functions and operators take and give. Source: github.com/google/cel-go/common/stdlib */
import { FUNCTIONS } from './libraries.ts';
import { type CelType, DYN, PATCH_TYPE } from './types.ts';

export interface Overload {
  readonly name: string;
  readonly isMember: boolean;
  /** With the receiver first. */
  readonly params: readonly CelType[];
  readonly result: CelType;
}

const ORDERED = ['bool', 'int', 'uint', 'double', 'string', 'bytes', 'timestamp', 'duration'];
const NUMBERS = ['int', 'uint', 'double'];
const RESTRICTED: Readonly<Record<string, readonly string[]>> = { C: ORDERED, N: [...NUMBERS, 'duration'] };
const each = (words: string | readonly string[], signatures: (word: string) => string | string[]): string[] =>
  (typeof words === 'string' ? words.split(' ') : words).flatMap(signatures);

/** What the library evaluates by itself, and the operators. */
const STANDARD = [
  ...each('_==_ _!=_', (sign) => `${sign}(A, A): bool`),
  ...each('_<_ _<=_ _>_ _>=_', (sign) => [
    ...each(ORDERED, (type) => `${sign}(${type}, ${type}): bool`),
    ...each(NUMBERS, (one) => each(NUMBERS, (other) => `${sign}(${one}, ${other}): bool`)),
  ]),
  ...each('_+_ _-_ _*_ _/_', (sign) => each(NUMBERS, (type) => `${sign}(${type}, ${type}): ${type}`)),
  ...each('int uint', (type) => `_%_(${type}, ${type}): ${type}`),
  ...each('string bytes list(A) duration', (type) => `_+_(${type}, ${type}): ${type}`),
  ...each('_+_(timestamp,duration) _+_(duration,timestamp) _-_(timestamp,duration)', (call) => `${call}: timestamp`),
  ...each('timestamp duration', (type) => `_-_(${type}, ${type}): duration`),
  ...each('int double', (type) => `-_(${type}): ${type}`),
  ...each('!_(bool) _&&_(bool,bool) _||_(bool,bool) @in(A,list(A)) @in(A,map(A,B))', (call) => `${call}: bool`),
  '_?_:_(bool, A, A): A',
  ...each('list(A),int map(B,A),B', (params) => {
    const inOptional = params.replace(/^(.*\)),/, 'optional_type($1),');
    const optional = [`_[?_](${params})`, `_[?_](${inOptional})`, `_[_](${inOptional})`];
    return [`_[_](${params}): A`, ...optional.map((call) => `${call}: optional_type(A)`)];
  }),
  ...each('string bytes list(A) map(A,B)', (type) => [`size(${type}): int`, `${type}.size(): int`]),
  ...each('int uint double', (to) => each('int uint double string', (from) => `${to}(${from}): ${to}`)),
  ...each('bool int uint double string bytes', (from) => `string(${from}): string`),
  ...each('bool bytes', (to) => [`${to}(${to}): ${to}`, `${to}(string): ${to}`]),
  ...['timestamp(string): timestamp', 'timestamp(int): timestamp'],
  ...['dyn(A): dyn', 'type(A): type'],
  ...each('contains startsWith endsWith', (name) => `string.${name}(string): bool`),
  ...each('lowerAscii() upperAscii() trim() substring(int) substring(int,int)', (call) => `string.${call}: string`),
  ...each('string string,int', (params) => [
    `string.split(${params}): list(string)`,
    `string.indexOf(${params}): int`,
    `string.lastIndexOf(${params}): int`,
  ]),
  ...each('join() join(string)', (call) => `list(string).${call}: string`),
  ...each('FullYear Month DayOfYear DayOfMonth Date DayOfWeek Hours Minutes Seconds Milliseconds', (part) => [
    `timestamp.get${part}(): int`,
    `timestamp.get${part}(string): int`,
  ]),
  ...each('Hours Minutes Seconds Milliseconds', (part) => `duration.get${part}(): int`),
  ...each(
    'optional.of(A) optional.none() optional_type(A).or(optional_type(A))',
    (call) => `${call}: optional_type(A)`,
  ),
  ...['optional_type(A).value(): A', 'optional_type(A).orValue(A): A', 'optional_type(A).hasValue(): bool'],
];

/** `Receiver.name(params): result`. What stands before the dot is a namespace if it is no type. */
export function overloadOf(signature: string): Overload {
  const [, receiver, name = '', params = '', result = ''] =
    /^(?:(string|timestamp|duration|bytes|[A-Z]\w*|\w+\(.*\))\.)?([^(]+)\((.*)\): (.*)$/.exec(signature) ?? [];
  const all = typesIn([receiver, params].filter(Boolean).join());
  return { name, isMember: receiver !== undefined, params: all, result: typesIn(result)[0] as CelType };
}

function typesIn(text: string): CelType[] {
  const tokens = text.match(/\w+|[()]/g) ?? [];
  const read = (): CelType[] => {
    const types: CelType[] = [];
    for (let name = tokens.shift(); name !== undefined && name !== ')'; name = tokens.shift()) {
      const inside = tokens[0] === '(' && tokens.shift() ? read() : [];
      types.push({ name, inner: inside.at(-1), key: inside.at(-2) });
    }
    return types;
  };
  return read();
}

let known: readonly Overload[] | undefined;

export function overloadsOf(name: string): Overload[] {
  known ??= [...STANDARD, ...Object.keys(FUNCTIONS)].map(overloadOf);
  return known.filter((one) => one.name === name);
}

const NULLABLE = ['object', 'optional_type', 'duration', 'timestamp'];

/** The type that covers both, if there is one. All objects count as of one type. */
export function commonType(a: CelType, b: CelType): CelType | undefined {
  if (a.name === 'dyn' || b.name === 'dyn') return DYN;
  if (a.name !== b.name) {
    const other = a.name === 'null' ? b : b.name === 'null' ? a : undefined;
    return other && (NULLABLE.includes(other.name) || PATCH_TYPE.test(other.name)) ? other : undefined;
  }
  if (a.inner === undefined || b.inner === undefined) return a.inner ? a : b;
  const inner = commonType(a.inner, b.inner);
  const key = a.key && b.key && commonType(a.key, b.key);
  return inner && (key || !a.key) ? { name: a.name, inner, key } : undefined;
}

/** The type of the result, if the overload takes these arguments. */
export function resultOf({ params, result }: Overload, args: readonly CelType[]): CelType | undefined {
  const bound = new Map<string, CelType>();
  const takes = (param: CelType | undefined, arg: CelType = DYN): boolean => {
    if (param === undefined || param.name === 'dyn') return true;
    if (param.name.length > 1)
      return (
        arg.name === 'dyn' || (param.name === arg.name && takes(param.key, arg.key) && takes(param.inner, arg.inner))
      );
    const common = commonType(bound.get(param.name) ?? arg, arg);
    if (common) bound.set(param.name, bound.has(param.name) ? common : arg);
    return common !== undefined && (arg.name === 'dyn' || (RESTRICTED[param.name]?.includes(arg.name) ?? true));
  };
  const filled = ({ name, inner, key }: CelType): CelType =>
    name.length === 1 ? (bound.get(name) ?? DYN) : { name, inner: inner && filled(inner), key: key && filled(key) };
  return params.length === args.length && params.every((param, i) => takes(param, args[i]))
    ? filled(result)
    : undefined;
}
