/** The texts in a run's acts, with what is inside their base64, and the run with parts of them replaced. */
import { encodeBase64 } from '../../engine/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { RunInput } from '../../model/runs/run.ts';
import { decodeBase64 } from '../../model/text/base64.ts';

export interface Text {
  readonly text: string;
  /** The strings of acts that it consists of. All that was typed into one terminal is one text. */
  readonly fields: readonly Field[];
  /** The file that it is, or is encoded in. */
  readonly path?: string | undefined;
  /** Where it stands as base64. */
  readonly encodedAt?: Site;
}

interface Field {
  readonly input: number;
  readonly keys: readonly string[];
  readonly start: number;
}

/** A part of a text. */
export interface Site {
  readonly of: Text;
  readonly start: number;
  readonly end: number;
}

export interface Edit extends Site {
  readonly by: string;
}

/** These fields say what is done and where. */
const STRUCTURE = /^(act|terminal|inherits|type|ref|path|from|namespace|node|pods|command|fault)$/;
/** One word, or lines of the length at which tools wrap them. */
const BASE64 = /(?:[A-Za-z0-9+/]{60,80}\r?\n[ \t]*)*[A-Za-z0-9+/]{2,}={0,2}/g;
/** Secret data in a Docker configuration in a Secret. */
const DEEPEST = 3;

/** `editedPaths` has the file of each `leaveEditor`, by the index of its input. */
export function textsOf(inputs: readonly RunInput[], editedPaths?: ReadonlyMap<number, string>): Text[] {
  const texts: Text[] = [];
  const typed = new Map<string, { text: string; fields: Field[] }>();
  for (const [input, { input: act }] of inputs.entries()) {
    if (act.act === 'type') {
      const all = typed.get(act.terminal) ?? { text: '', fields: [] };
      all.fields.push({ input, keys: ['text'], start: all.text.length });
      all.text += act.text;
      typed.set(act.terminal, all);
      continue;
    }
    for (const [keys, text] of stringsIn(act)) {
      if (STRUCTURE.test(keys[0] ?? '')) continue;
      texts.push({ text, fields: [{ input, keys, start: 0 }], path: pathOf(act, keys) ?? editedPaths?.get(input) });
    }
  }
  return [...typed.values(), ...texts].flatMap((text) => withDecoded(text));
}

/** A text that is in no act. */
export const looseTexts = (text: string): Text[] => withDecoded({ text, fields: [] });

export function stringsIn(value: unknown, keys: readonly string[] = []): [readonly string[], string][] {
  if (typeof value === 'string') return [[keys, value]];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => stringsIn(inner, [...keys, key]));
}

function pathOf(act: Act, [field, name]: readonly string[]): string | undefined {
  if (field === 'files') return name;
  return field === 'text' && 'path' in act ? String(act.path) : undefined;
}

function withDecoded(outer: Text, depth = 0): Text[] {
  if (depth === DEEPEST) return [outer];
  const inner = [...outer.text.matchAll(BASE64)].flatMap(({ 0: word, index }): Text[] => {
    const end = index + word.length;
    // Other letters may stand right before it, as in a path.
    for (const skipped of word.length < 12 ? [0] : [0, 1, 2, 3]) {
      const text = decodeBase64(word.slice(skipped));
      if (isReadable(text, word))
        return [{ text, fields: [], path: outer.path, encodedAt: { of: outer, start: index + skipped, end } }];
    }
    return [];
  });
  return [outer, ...inner.flatMap((text) => withDecoded(text, depth + 1))];
}

/** A short word has to be exactly the base64 of plain text. In a long one, a stretch of text is enough. */
function isReadable(decoded: string, word: string): boolean {
  if (word.length >= 12 && /[ -~]{8}/.test(decoded) && word.length < 200) return true;
  if (/[ -~]{24}/.test(decoded)) return true;
  return word.length % 4 === 0 && /^[\p{L}\p{N}\p{P}\p{S} \t\r\n]+$/u.test(decoded) && encodeBase64(decoded) === word;
}

/** The same site in the text of an act. */
export const outermost = (site: Site): Site => (site.of.encodedAt ? outermost(site.of.encodedAt) : site);

export function fieldAt(site: Site): Field | undefined {
  const { of, start } = outermost(site);
  return of.fields.findLast((field) => field.start <= start);
}

/** The index of the input in which a site begins. */
export const inputAt = (site: Site): number => fieldAt(site)?.input ?? -1;

export const whole = (of: Text): Site => ({ of, start: 0, end: of.text.length });
export const textAt = ({ of, start, end }: Site): string => of.text.slice(start, end);

/** Whether they share a character, also through base64. */
export function overlaps(one: Site, other: Site): boolean {
  if (one.of === other.of) return one.start < other.end && other.start < one.end;
  return isEncodedIn(one, other) || isEncodedIn(other, one);
}

function isEncodedIn({ of: { encodedAt } }: Site, outer: Site): boolean {
  if (encodedAt === undefined) return false;
  return encodedAt.of === outer.of ? overlaps(encodedAt, outer) : isEncodedIn(encodedAt, outer);
}

/** Of edits that overlap, the one that begins first counts, and then the longest. */
export function rewritten(inputs: readonly RunInput[], edits: readonly Edit[]): RunInput[] {
  const result = [...inputs];
  const waiting = new Map<Text, Edit[]>();
  const add = (edit: Edit): void => void waiting.set(edit.of, [...(waiting.get(edit.of) ?? []), edit]);
  edits.forEach(add);
  for (let depth = DEEPEST; depth >= 0; depth--)
    for (const [of, own] of [...waiting].filter(([text]) => depthOf(text) === depth)) {
      const parts = partsAfter(of, own);
      if (of.encodedAt) add({ ...of.encodedAt, by: encodeBase64(parts.join('')) });
      for (const [i, { input, keys }] of of.fields.entries()) {
        const before = result[input] as RunInput;
        result[input] = { ...before, input: withValue(before.input, keys, parts[i] ?? '') };
      }
    }
  return result;
}

const depthOf = ({ encodedAt }: Text): number => (encodedAt ? depthOf(encodedAt.of) + 1 : 0);

/** The new text of each field. A replacement goes where its site begins. */
function partsAfter({ text, fields }: Text, edits: readonly Edit[]): string[] {
  const ends = [...fields.slice(1).map(({ start }) => start), text.length];
  const left = edits.toSorted((one, other) => one.start - other.start || other.end - one.end);
  let at = 0;
  return ends.map((end) => {
    let part = '';
    for (let edit = left[0]; edit !== undefined && edit.start < end; edit = left[0]) {
      left.shift();
      if (edit.start < at) continue;
      part += text.slice(at, edit.start) + edit.by;
      at = edit.end;
    }
    part += text.slice(at, Math.max(at, end));
    at = Math.max(at, end);
    return part;
  });
}

function withValue<Value>(value: Value, [key, ...rest]: readonly string[], text: string): Value {
  if (key === undefined) return text as Value;
  const inner: unknown = withValue(Reflect.get(Object(value), key), rest, text);
  return (Array.isArray(value) ? value.with(Number(key), inner) : { ...value, [key]: inner }) as Value;
}
