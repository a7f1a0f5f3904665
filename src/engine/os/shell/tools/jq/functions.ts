import { decodeBase64, encodeBase64 } from '../../../../api/base64.ts';
import { parseJson } from '../../../../api/json.ts';
import { EPOCH_SECONDS, timeOf, toRFC3339 } from '../../../../api/time.ts';
import { regex } from '../../regex.ts';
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

/** What `match` finds. The shell's matcher does it, which no pattern can keep busy. */
function matchesIn(input: unknown, source: unknown, flags: unknown): object[] {
  const has = (flag: string): boolean => text(flags ?? '').includes(flag);
  const pattern = regex(text(source).replace(/^\(\?i\)/, ''), 'perl', has('i') || text(source).startsWith('(?i)'));
  return pattern
    .all(text(input))
    .slice(0, has('g') ? undefined : 1)
    .map(({ start, end, groups }) => {
      const captures = pattern.names.map((name, i) => ({ string: groups[i + 1] ?? null, name: name ?? null }));
      return { offset: start, length: end - start, string: groups[0], captures };
    });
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
  '@sh': (input) => cells([input].flat(), (cell) => `'${cell.replaceAll("'", "'\\''")}'`).join(' '),
  '@text': textOf,
  '@tsv': (row) => cells(row, (cell) => cell.replaceAll('\t', '\\t').replaceAll('\n', '\\n')).join('\t'),
  '@uri': (input) => encodeURIComponent(textOf(input)),
  _grouped: grouped,
  _matches: matchesIn,
  add: (input) => itemsOf(input).reduce(add, null),
  all: (input) => itemsOf(input).every(isTrue),
  any: (input) => itemsOf(input).some(isTrue),
  ascii_downcase: (input) => text(input).toLowerCase(),
  ascii_upcase: (input) => text(input).toUpperCase(),
  ceil: (input) => Math.ceil(Number(input)),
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
  setpath: (input, path, value) => withValue(input, itemsOf(path), value),
  sort: (input) => itemsOf(input).sort(compare),
  split: (input, by) => text(input).split(text(by)),
  startswith: (input, start) => text(input).startsWith(text(start)),
  to_entries: (input) => entriesOf(input).map(([key, value]) => ({ key, value })),
  todate: (input) => toRFC3339((Number(input) - EPOCH_SECONDS) * 1000),
  tojson: (input) => JSON.stringify(input),
  tonumber: (input) => Number(parsed(input)),
  tostring: textOf,
  type: typeOf,
};

/** Functions in jq's own language, by name and number of arguments; these are `f`, `g` and `h`. */
export const DEFINED: Readonly<Record<string, string>> = {
  'IN/1': 'any(f == .; .)',
  'IN/2': 'any(f == g; .)',
  'INDEX/1': 'INDEX(.[]; f)',
  'INDEX/2': '[f | {(g | tostring): .}] | add // {}',
  '_named/0': '[.captures[] | select(.name) | {(.name): .string}] | add // {}',
  'all/1': 'map(f) | all',
  'all/2': '[f | g] | all',
  'any/1': 'map(f) | any',
  'any/2': '[f | g] | any',
  'arrays/0': 'select(type == "array")',
  'booleans/0': 'select(type == "boolean")',
  'capture/1': 'capture(f; "")',
  'capture/2': 'match(f; g) | _named',
  'del/1': 'delpaths([path(f)])',
  'env/0': '$ENV',
  'first/0': '.[0]',
  'first/1': 'limit(1; f)',
  'from_entries/0': 'map({(.key // .name | tostring): .value}) | add // {}',
  'fromdateiso8601/0': 'fromdate',
  'group_by/1': '_grouped(map([f]))',
  'gsub/2': 'sub(f; g; "g")',
  'gsub/3': 'sub(f; g; h + "g")',
  'in/1': '. as $key | f | has($key)',
  'input/0': 'first(inputs, error("No more inputs"))',
  'inside/1': '. as $part | f | contains($part)',
  'isempty/1': '[first(f)] == []',
  'iterables/0': 'arrays, objects',
  'last/0': '.[-1]',
  'last/1': '[f] | last',
  'leaf_paths/0': 'paths(scalars)',
  'map/1': '[.[] | f]',
  'map_values/1': '.[] |= f',
  'match/1': 'match(f; "")',
  'match/2': '_matches(f; g)[]',
  'max/0': 'sort | last',
  'max_by/1': 'sort_by(f) | last',
  'min/0': 'sort | first',
  'min_by/1': 'sort_by(f) | first',
  'now/0': '$__now',
  'nulls/0': 'select(. == null)',
  'numbers/0': 'select(type == "number")',
  'objects/0': 'select(type == "object")',
  'paths/0': 'paths(true)',
  'paths/1': 'path(.[]? | .. | select(f))',
  'pick/1': '. as $whole | reduce path(f) as $path (null; setpath($path; $whole | getpath($path)))',
  'range/1': 'range(0; f)',
  'range/3': 'f + range((g - f) / h) * h',
  'recurse/1': 'def deeper: ., (f | deeper); deeper',
  'scalars/0': 'select(type != "object" and type != "array")',
  'scan/1': 'match(f; "g") | if .captures == [] then .string else [.captures[].string] end',
  'select/1': 'if f then . else empty end',
  'sort_by/1': '[group_by(f)[][]]',
  'split/2':
    '. as $text | [0, (match(f; g + "g") | .offset, .offset + .length), length] | [range(0; length; 2) as $i | $text[.[$i]:.[$i + 1]]]',
  'splits/1': 'split(f; "")[]',
  'strings/0': 'select(type == "string")',
  'sub/2': 'sub(f; g; "")',
  'sub/3':
    'reduce (_matches(f; h) | reverse[]) as $m (.; .[:$m.offset] + ($m | _named | g) + .[$m.offset + $m.length:])',
  'test/1': 'test(f; "")',
  'test/2': '_matches(f; g) != []',
  'transpose/0': '[range(map(length) | max // 0) as $i | map(.[$i])]',
  'unique/0': 'unique_by(.)',
  'unique_by/1': '[group_by(f)[][0]]',
  'values/0': 'select(. != null)',
  'walk/1':
    'def deeper: if type == "object" then map_values(deeper) elif type == "array" then map(deeper) end | f; deeper',
  'with_entries/1': 'to_entries | map(f) | from_entries',
};
