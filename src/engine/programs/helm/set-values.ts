import { type Dict, getKey, isDict, setKey } from '../go-template/values.ts';
import { fail } from './failure.ts';
import { readJson } from './functions/formats.ts';

/** How the values of `--set` and its relatives are read: each word by a function, as JSON, or the whole rest as it is. */
export type ValueReader = ((word: string) => unknown) | 'json' | 'literal';

const MAX_INDEX = 65_536;
const MAX_LEVELS = 30;

/** `true`, `null` and whole numbers are not strings. */
export function typedValue(word: string): unknown {
  if (/^(true|false|null)$/i.test(word)) return JSON.parse(word.toLowerCase());
  const isWhole = /^(0|(?!0)[-+]?\d{1,19})$/.test(word) && BigInt.asIntN(64, BigInt(word)) === BigInt(word);
  return isWhole ? BigInt(word) : word;
}

/** Puts `a.b[0].c=1,d={x,y}` into `values`. Source: pkg/strvals/parser.go of Helm */
export function setValues(values: Dict, text: string, reader: ValueReader): void {
  let at = 0;
  const until = (stops: string): [word: string, stop: string] => {
    let word = '';
    while (at < text.length) {
      const character = text.charAt(at++);
      if (stops.includes(character)) return [word, character];
      word += character === '\\' && reader !== 'literal' ? text.charAt(at++) : character;
    }
    return [word, ''];
  };

  const readValue = (): unknown => {
    if (reader === 'literal') return until('')[0];
    if (reader === 'json') {
      const json = text.slice(at, endOfJson(text, at));
      at += json.length + 1;
      return json.trim() === '' ? null : readJson(json);
    }
    if (at >= text.length) return '';
    if (text[at] !== '{') return reader(until(',')[0]);
    at++;
    for (const list = []; ; ) {
      const [word, stop] = until(',}');
      if (stop === '') fail("list must terminate with '}'");
      list.push(reader(word));
      if (stop === ',') continue;
      if (text[at] === ',') at++;
      return list;
    }
  };

  /** What `old` becomes, after a key or an index that ended with `stop`. */
  const changed = (old: unknown, stop: string, level: number): unknown => {
    if (level > MAX_LEVELS)
      fail(`value name nested level is greater than maximum supported nested level of ${MAX_LEVELS}`);
    if (stop === '=') return readValue();
    if (stop === '.') return setField(isDict(old) ? old : {}, level + 1);
    const [digits] = until(']');
    if (!/^-?\d+$/.test(digits)) fail(`error parsing index: strconv.Atoi: parsing "${digits}": invalid syntax`);
    const index = Number(digits);
    const list = Array.isArray(old) ? old : [];
    if (index < 0) fail(`negative ${index} index not allowed`);
    if (index > MAX_INDEX) fail(`index of ${index} is greater than maximum supported index of ${MAX_INDEX}`);
    const [extra, next] = until('[.=');
    if (extra !== '' || next === '') fail(`unexpected data at end of array index: "${extra}"`);
    while (list.length < index) list.push(null);
    list[index] = changed(list[index], next, level + 1);
    return list;
  };

  const setField = (map: Dict, level: number): Dict => {
    const [key, stop] = until(reader === 'literal' ? '=[.' : '=[,.');
    if (stop === '' || stop === ',') fail(`key "${key}" has no value${stop && ' (cannot end with ,)'}`);
    const value = changed(getKey(map, key), stop, level);
    if (key !== '') setKey(map, key, value);
    return map;
  };

  while (at < text.length) setField(values, 0);
}

/** The next comma outside strings and brackets. */
function endOfJson(text: string, from: number): number {
  let depth = 0;
  for (const { 0: token, index } of text.slice(from).matchAll(/"(?:[^"\\]|\\.)*"|[[\]{},]/g)) {
    if (token === ',' && depth === 0) return from + index;
    depth += '[{'.includes(token) ? 1 : ']}'.includes(token) ? -1 : 0;
  }
  return text.length;
}
