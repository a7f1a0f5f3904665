import { decodeBase64, encodeBase64 } from '../../../api/base64.ts';
import { parseJson } from '../../../api/json.ts';
import { EPOCH_SECONDS, timeOf } from '../../../api/time.ts';
import {
  add,
  compare,
  entriesOf,
  fail,
  index,
  isObject,
  isTrue,
  itemsOf,
  named,
  textOf,
  typeOf,
  withValue,
} from './values.ts';

const text = (value: unknown): string => (typeof value === 'string' ? value : fail(`${named(value)} is not a string`));
const keysOf = (value: unknown): unknown[] => entriesOf(value).map(([key]) => key);
const cells = (row: unknown, cell: (text: string) => string): string[] =>
  itemsOf(row).map((one) => (typeof one === 'string' ? cell(one) : textOf(one ?? '')));

function parsed(value: unknown): unknown {
  const read = parseJson(textOf(value));
  return 'value' in read ? read.value : fail(`Cannot parse '${textOf(value)}' as JSON`);
}

function pattern(source: unknown, flags: unknown = ''): RegExp {
  try {
    return new RegExp(text(source), text(flags ?? ''));
  } catch {
    return fail(`${textOf(source)} is not a valid regex`);
  }
}

function contains(a: unknown, b: unknown): boolean {
  if (typeof a === 'string' && typeof b === 'string') return a.includes(b);
  if (Array.isArray(a) && Array.isArray(b)) return b.every((part) => a.some((one) => contains(one, part)));
  return isObject(a) && isObject(b) ? Object.entries(b).every(([key, part]) => contains(a[key], part)) : a === b;
}

/** Items with equal keys together, in the order of the keys. */
function grouped(list: unknown, keys: unknown): unknown[][] {
  const sorted = entriesOf(keys).sort(([, a], [, b]) => compare(a, b));
  const groups: unknown[][] = [];
  sorted.forEach(([at, key], i) => {
    if (i === 0 || compare(sorted[i - 1]?.[1], key) !== 0) groups.push([]);
    groups.at(-1)?.push(index(list, at));
  });
  return groups;
}

/** Functions that make one value of their input and the values of their arguments. */
export const FUNCTIONS: Readonly<Record<string, (input: unknown, ...args: unknown[]) => unknown>> = {
  '#object': (_, ...parts) => Object.fromEntries(parts.flatMap((key, i) => (i % 2 ? [] : [[text(key), parts[i + 1]]]))),
  '#slice': (_, of, from, to) =>
    of && (Array.isArray(of) ? of : text(of)).slice(Number(from), to === null ? undefined : Number(to)),
  '#string': (_, ...parts) => parts.map(textOf).join(''),
  '@base64': (input) => encodeBase64(textOf(input)),
  '@base64d': (input) => decodeBase64(textOf(input)),
  '@csv': (row) => cells(row, (cell) => `"${cell.replaceAll('"', '""')}"`).join(),
  '@json': (input) => JSON.stringify(input),
  '@text': textOf,
  '@tsv': (row) => cells(row, (cell) => cell.replaceAll('\t', '\\t').replaceAll('\n', '\\n')).join('\t'),
  _grouped: grouped,
  add: (input) => itemsOf(input).reduce(add, null),
  all: (input) => itemsOf(input).every(isTrue),
  any: (input) => itemsOf(input).some(isTrue),
  ascii_downcase: (input) => text(input).toLowerCase(),
  ascii_upcase: (input) => text(input).toUpperCase(),
  contains,
  delpaths: (input, paths) =>
    itemsOf(paths)
      .sort(compare)
      .reduceRight((whole, path) => withValue(whole, itemsOf(path), undefined) ?? null, input),
  endswith: (input, end) => text(input).endsWith(text(end)),
  error: (input, message = input) => fail(textOf(message)),
  flatten: (input, depth = 64) => itemsOf(input).flat(Number(depth)),
  floor: (input) => Math.floor(Number(input)),
  fromdate: (input) => EPOCH_SECONDS + (timeOf(text(input)) ?? fail(`${named(input)} is no date`)) / 1000,
  fromjson: parsed,
  getpath: (input, path) => itemsOf(path).reduce(index, input),
  gsub: (input, source, by) => text(input).replace(pattern(source, 'g'), () => text(by)),
  has: (input, key) => input !== null && keysOf(input).includes(key),
  index: (input, part) => {
    const at = typeof input === 'string' ? input.indexOf(text(part)) : itemsOf(input ?? []).indexOf(part);
    return at < 0 ? null : at;
  },
  join: (input, by) => cells(input, String).join(text(by)),
  keys: (input) => keysOf(input).sort(compare),
  keys_unsorted: keysOf,
  length: (input) =>
    typeof input === 'number'
      ? Math.abs(input)
      : (typeof input === 'string' ? [...input] : itemsOf(input ?? [])).length,
  ltrimstr: (input, start) => (textOf(input).startsWith(text(start)) ? textOf(input).slice(text(start).length) : input),
  not: (input) => !isTrue(input),
  reverse: (input) => itemsOf(input).reverse(),
  round: (input) => Math.round(Number(input)),
  rtrimstr: (input, end) =>
    end && textOf(input).endsWith(text(end)) ? textOf(input).slice(0, -text(end).length) : input,
  sort: (input) => itemsOf(input).sort(compare),
  split: (input, by) => text(input).split(text(by)),
  startswith: (input, start) => text(input).startsWith(text(start)),
  sub: (input, source, by) => text(input).replace(pattern(source), () => text(by)),
  test: (input, source, flags) => pattern(source, flags).test(text(input)),
  to_entries: (input) => entriesOf(input).map(([key, value]) => ({ key, value })),
  tojson: (input) => JSON.stringify(input),
  tonumber: (input) => Number(parsed(input)),
  tostring: textOf,
  type: typeOf,
};

/** Functions in jq's own language, by name and number of arguments; these are `f` and `g`. */
export const DEFINED: Readonly<Record<string, string>> = {
  'all/1': 'map(f) | all',
  'all/2': '[f | g] | all',
  'any/1': 'map(f) | any',
  'any/2': '[f | g] | any',
  'arrays/0': 'select(type == "array")',
  'del/1': 'delpaths([path(f)])',
  'env/0': '$ENV',
  'first/0': '.[0]',
  'first/1': 'limit(1; f)',
  'from_entries/0': 'map({(.key // .name | tostring): .value}) | add // {}',
  'group_by/1': '_grouped(map([f]))',
  'last/0': '.[-1]',
  'limit/2': '[g][:f][]',
  'map/1': '[.[] | f]',
  'map_values/1': '.[] |= f',
  'max/0': 'sort | last',
  'max_by/1': 'sort_by(f) | last',
  'min/0': 'sort | first',
  'min_by/1': 'sort_by(f) | first',
  'numbers/0': 'select(type == "number")',
  'objects/0': 'select(type == "object")',
  'paths/0': 'paths(true)',
  'paths/1': 'path(.[]? | .. | select(f))',
  'range/1': 'range(0; f)',
  'scalars/0': 'select(type != "object" and type != "array")',
  'select/1': 'if f then . else empty end',
  'sort_by/1': '[group_by(f)[][]]',
  'strings/0': 'select(type == "string")',
  'unique/0': 'unique_by(.)',
  'unique_by/1': '[group_by(f)[][0]]',
  'values/0': 'select(. != null)',
  'with_entries/1': 'to_entries | map(f) | from_entries',
};
