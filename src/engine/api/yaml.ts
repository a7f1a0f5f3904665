import {
  boolYaml11Tag,
  CORE_SCHEMA,
  defineScalarTag,
  EVENT_ID,
  type Event,
  getScalarValue,
  load,
  mapTag,
  mergeTag,
  NOT_RESOLVED,
  parseEvents,
  type Schema,
  seqTag,
  strTag,
  YAMLException,
} from 'js-yaml';
import { decodeBase64 } from '../../model/text/base64.ts';
import { decodeFile, type Unreadable } from '../../model/text/decode-text.ts';
import { spendOnParsing } from '../../model/work.ts';
import { utf8Length } from './base64.ts';
import { splitDocuments } from './documents.ts';
import { findOddCharacter, hasOddEnd } from './odd-characters.ts';

/** Limits on what strangers may paste or link to; beyond them a text is refused, not cut. */
export const YAML_LIMITS = {
  bytes: 8_388_608,
  depth: 64,
  documents: 5_000,
  aliases: 10_000,
  /** What aliases may add to a text: a value counts as one, and so do 16 characters. */
  nodes: 1_000_000,
} as const;

export interface YamlDocument {
  readonly value: unknown;
  /** Where it starts in the whole text, from 1. */
  readonly line: number;
  /** Its own text, for `lineOfField`. */
  readonly text: string;
  /** A likely mistake that kubectl silently accepts: a key that occurs twice. */
  readonly remark?: string;
}

export interface YamlError {
  /** A sentence that says what and where. */
  readonly message: string;
  readonly line: number;
  readonly column: number;
}

export interface YamlDocuments {
  readonly documents: readonly YamlDocument[];
  /** What ended the reading: whatever stands behind it is not looked at, as by kubectl. */
  readonly error?: YamlError;
}

/** Reads manifests: YAML or JSON, documents parted by `---`. Empty documents are left out. */
export function parseYaml(file: string): YamlDocuments {
  const read = decodeFile(file);
  if ('unreadable' in read) {
    const { unreadable: why } = read;
    return { documents: [], error: errorAt(typeof why === 'string' ? 1 : why.line, 1, whyNotText(why)) };
  }
  const source = read.text;
  // Old Macs ended lines so, and YAML knows it; nothing else that is done here with lines does.
  const text = source.includes('\r') ? source.replace(/\r(?!\n)/g, '\n') : source;
  const refused = refusalOf(text);
  if (refused !== undefined) return { documents: [], error: refused };
  spendOnParsing(text, /[\n,:[{]|- /g);
  const documents: YamlDocument[] = [];
  const schema = manifestSchema();
  let nodes = YAML_LIMITS.nodes + text.length;
  for (const chunk of splitDocuments(text)) {
    const result = readDocument(chunk.text, chunk.line, schema);
    if ('message' in result) return { documents, error: result };
    nodes = countNodes(result.value, nodes);
    if (nodes === 0) return { documents, error: errorAt(chunk.line, 1, 'the document contains excessive aliasing.') };
    const odd = oddKey(result.value, result.text, result.line);
    if (odd !== undefined) return { documents, error: odd };
    if (result.value !== null && result.value !== undefined) documents.push(result);
    if (chunk.odd !== undefined) {
      const line = chunk.line + countLines(chunk.text, chunk.text.length);
      return { documents, error: errorAt(line, 4, `invalid Yaml document separator: ${chunk.odd}`) };
    }
    if (documents.length <= YAML_LIMITS.documents) continue;
    const message = `line ${chunk.line}: there are more than ${YAML_LIMITS.documents} documents.`;
    return { documents: [], error: { message, line: chunk.line, column: 1 } };
  }
  return { documents };
}

export const whyNotText = (why: Unreadable): string =>
  why === 'binary'
    ? 'this is not a text file'
    : `the text is ${typeof why === 'object' ? 'in another encoding, such as Windows-1252' : why === 'utf-32' ? 'UTF-32' : 'damaged UTF-16'}. Save it as UTF-8.`;

function refusalOf(text: string): YamlError | undefined {
  const bytes = utf8Length(text);
  if (bytes > YAML_LIMITS.bytes) {
    const message = `The text is too long: it has ${bytes} bytes, and ${YAML_LIMITS.bytes} are allowed.`;
    return { message, line: 1, column: 1 };
  }
  // What a reader puts in the place of bytes that are no UTF-8. kubectl refuses such a file as well.
  // Some charts have that very character in a line of comment, where nothing is lost by it.
  const lost = text.search(/\ufffd(?<!^ *#.{0,999})/m);
  if (lost < 0) return undefined;
  const why =
    'a character could not be read here: the text was saved in another encoding than UTF-8. Save it as UTF-8.';
  return errorAt(1 + countLines(text, lost), lost - text.lastIndexOf('\n', lost), why);
}

const errorAt = (line: number, column: number, reason: string): YamlError => ({
  message: `line ${line}, column ${column}: ${reason}`,
  line,
  column,
});

/**
 * The line (in the whole text) of a field such as `spec.containers[0].image`, or of the nearest parent that the
 * document has; the document's first line if it has none of them.
 */
export function lineOfField(document: YamlDocument, field: string): number {
  const path = [...field.matchAll(/\[([^\]]*)\]|[^.[\]]+/g)].map((match) => match[1] ?? match[0]);
  const offset = offsetOf(document.text, path);
  return document.line + countLines(document.text, offset);
}

/** The line (in the whole text) at which each of a List's items begins. */
export function linesOfItems({ text, line }: YamlDocument): number[] {
  const events = parseEvents(text, { maxDepth: YAML_LIMITS.depth });
  const items = childOfMapping(text, events, 1, 'items');
  if (items === undefined || events[items.index]?.type !== EVENT_ID.SEQUENCE) return [];
  const lines: number[] = [];
  let row = line;
  let counted = 0;
  for (
    let index = items.index + 1;
    (events[index]?.type ?? EVENT_ID.POP) !== EVENT_ID.POP;
    index = endOf(events, index)
  ) {
    const start = Math.max(counted, startOf(events[index] as Event));
    row += countLines(text.slice(counted, start), start - counted);
    counted = start;
    lines.push(row);
  }
  return lines;
}

/** How often a document may be read anew, each time with one place repaired. */
const MAX_REPAIRS = 1_000;
/** And how many characters may be read in doing so. */
const REPAIR_BUDGET = 20_000_000;
/** Further to the right than any block. */
const INDENT = 200;

function readDocument(source: string, line: number, schema: Schema): YamlDocument | YamlError {
  const limits = { schema, maxDepth: YAML_LIMITS.depth, maxAliases: YAML_LIMITS.aliases, maxTotalMergeKeys: 100_000 };
  let text = source;
  let remark: string | undefined;
  const moved = new Set<number>();
  const repairs = Math.min(MAX_REPAIRS, REPAIR_BUDGET / text.length);
  for (let repair = 0; ; repair++) {
    try {
      const value = text.trim() === '' ? null : load(text, { ...limits, json: remark !== undefined });
      return remark === undefined ? { value, line, text } : { value, line, text, remark };
    } catch (error) {
      // The parser's own advice: text from strangers may make it throw other errors as well.
      if (!(error instanceof YAMLException)) return { message: `line ${line}: ${String(error)}`, line, column: 1 };
      const { reason, mark } = error;
      // A text without any node, such as only comments, is no document.
      if (reason.includes('no documents') || reason.includes('is empty')) return { value: null, line, text };
      const { line: row, column } = mark ?? { line: 0, column: 0 };
      const at = errorAt(line + row, column + 1 - (moved.has(row) ? INDENT : 0), reason);
      if (reason === 'duplicated mapping key' && remark === undefined) {
        remark = `${at.message}: the last value counts`;
      } else if (reason === 'deficient indentation' && !moved.has(row) && repair < repairs) {
        text = indented(repair === Math.floor(repairs / 2) ? withDescriptionsIndented(text) : text, row);
        moved.add(row);
      } else {
        const next = mark && repair < repairs ? repaired(text, mark.position) : text;
        if (next === text) return explained(text, line, at);
        text = next;
      }
    }
  }
}

/** What go-yaml, the reader of kubectl and Helm, accepts beyond the standard, and how the standard writes it. */
const LENIENCIES: readonly (readonly [found: RegExp, instead: string])[] = [
  // A comment without a space before it.
  [/(["'[\]{},|>+\d-])#/y, '$1 #'],
  [/\\'/y, "'"],
  // A dash by itself in brackets, as in `[tar, -f, -]`.
  [/([\s[,])-(?=[,\]}])/y, '$1"-"'],
  // A block text that begins directly below its key.
  [/\s(?=[|>])(?<=^\1\S.*:\s*\n( *))/my, '$& '],
];

/** Each pattern begins one character before the `position` at which the parser has stopped. */
function repaired(text: string, position: number): string {
  for (const [found, instead] of LENIENCIES) {
    found.lastIndex = position - 1;
    const next = text.replace(found, instead);
    if (next !== text) return next;
  }
  return text;
}

/** The reader of kubectl does not look how far a line inside brackets or quotes is indented; this one does. */
function indented(text: string, line: number): string {
  let start = 0;
  for (let i = 0; i < line; i++) start = text.indexOf('\n', start) + 1;
  return `${text.slice(0, start)}${' '.repeat(INDENT)}${text.slice(start)}`;
}

/** A large CRD can have thousands of such lines, all in its descriptions. */
const withDescriptionsIndented = (text: string): string =>
  text.replace(/^ *description: (?:(?:'[^']*')+|"(?:[^"\\]|\\.)*")/gms, (one) => one.replaceAll('\n', '\n '));

/** An error, and the character that nobody sees and that may be its reason. */
function explained(text: string, line: number, error: YamlError): YamlError {
  const fence = text.split('\n', error.line - line + 1).findIndex((content) => content.startsWith('```'));
  if (fence >= 0) return errorAt(line + fence, 1, '``` is Markdown: the manifest is what stands between such lines');
  const separator = text.split('\n', error.line - line + 1).findLastIndex((content) => /^ +--- *$/.test(content));
  if (separator >= 0 && error.line - line - separator <= 1)
    return errorAt(
      line + separator,
      1,
      '--- separates objects only at the start of a line: remove the spaces before it',
    );
  const hole = text.split('\n').findIndex((content) => content.includes('{{'));
  if (hole >= 0)
    return errorAt(
      line + hole,
      1,
      `{{ }} is for a template, which has to be filled in first, as Helm does (${error.message})`,
    );
  const odd = findOddCharacter(text, error.line - line);
  if (odd === undefined) return error;
  const why = `there is ${odd.name} where YAML needs an ordinary space or none (${error.message})`;
  return errorAt(line + odd.line, odd.column + 1, why);
}

/** Finds a key that begins with a character that only looks like a space, which the server would not recognize. */
function oddKey(value: unknown, text: string, line: number): YamlError | undefined {
  const odd = findOddCharacter(text);
  if (odd === undefined || !hasOddKey(value)) return undefined;
  const why = `there is ${odd.name} where YAML needs an ordinary space or none: it takes it for a letter`;
  return errorAt(line + odd.line, odd.column + 1, why);
}

function hasOddKey(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.some(hasOddKey);
  return Object.entries(value).some(([key, inner]) => hasOddEnd(key) || hasOddKey(inner));
}

/** What is left of a budget of nodes after a value is counted; aliases count each time they are used. */
function countNodes(value: unknown, budget: number): number {
  let left = budget - 1 - (typeof value === 'string' ? value.length >> 4 : 0);
  if (typeof value !== 'object' || value === null) return Math.max(0, left);
  for (const item of Array.isArray(value) ? value : Object.values(value)) {
    if (left <= 0) return 0;
    left = countNodes(item, left);
  }
  return Math.max(0, left);
}

const OCTAL = /^[-+]?0o?[0-7]+$/;
const DECIMAL = /^[-+]?(0|[1-9][0-9]*)$/;
const OTHER_BASE = /^[-+]?0(x[0-9a-fA-F]+|b[01]+)$/;

/** Whole numbers as kubectl reads them: `defaultMode: 0644` is octal, `10:20` is text. */
const manifestIntTag = defineScalarTag<number>('tag:yaml.org,2002:int', {
  implicit: true,
  implicitFirstChars: [...'-+0123456789'],
  resolve: (source) => {
    const text = source.replaceAll('_', '');
    if (DECIMAL.test(text)) return Number(text);
    const sign = text.startsWith('-') ? -1 : 1;
    const digits = text.replace(/^[-+]/, '');
    if (OCTAL.test(text)) return sign * Number.parseInt(digits.replace(/^0o?/, '') || '0', 8);
    return OTHER_BASE.test(text) ? sign * Number(digits) : NOT_RESOLVED;
  },
  identify: () => false,
});

/** YAML as kubectl reads it: `yes` and `on` are true, dates are text, and an unknown tag is ignored. */
const manifestSchema = (): Schema =>
  CORE_SCHEMA.withTags(
    mergeTag,
    boolYaml11Tag,
    manifestIntTag,
    { ...strTag, tagName: 'tag:yaml.org,2002:binary', resolve: decodeBase64 },
    [strTag, seqTag, mapTag].map((tag) => ({ ...tag, tagName: '', matchByTagPrefix: true })),
  );

/** Follows a path through the events of one document, as far as it goes. */
function offsetOf(text: string, path: readonly string[]): number {
  let events: Event[];
  try {
    events = parseEvents(text, { maxDepth: YAML_LIMITS.depth });
  } catch {
    return 0;
  }
  // The first event is the document itself.
  let index = 1;
  let offset = 0;
  for (const step of path) {
    const node = events[index];
    const child =
      node?.type === EVENT_ID.MAPPING
        ? childOfMapping(text, events, index, step)
        : node?.type === EVENT_ID.SEQUENCE
          ? childOfSequence(events, index, Number(step))
          : undefined;
    if (child === undefined) break;
    index = child.index;
    offset = child.offset;
  }
  return offset;
}

interface Child {
  readonly index: number;
  readonly offset: number;
}

function childOfMapping(text: string, events: readonly Event[], mapping: number, key: string): Child | undefined {
  for (let index = mapping + 1; events[index] !== undefined && events[index]?.type !== EVENT_ID.POP; ) {
    const name = events[index] as Event;
    const value = endOf(events, index);
    if (name.type === EVENT_ID.SCALAR && getScalarValue(text, name) === key)
      return { index: value, offset: name.valueStart };
    index = endOf(events, value);
  }
  return undefined;
}

function childOfSequence(events: readonly Event[], sequence: number, position: number): Child | undefined {
  let index = sequence + 1;
  for (let item = 0; events[index] !== undefined && events[index]?.type !== EVENT_ID.POP; item++) {
    if (item === position) return { index, offset: startOf(events[index] as Event) };
    index = endOf(events, index);
  }
  return undefined;
}

/** The index of the event after a whole node. */
function endOf(events: readonly Event[], start: number): number {
  let depth = 0;
  for (let index = start; index < events.length; index++) {
    const { type } = events[index] as Event;
    if (type === EVENT_ID.MAPPING || type === EVENT_ID.SEQUENCE) depth++;
    else if (type === EVENT_ID.POP) depth--;
    if (depth === 0) return index + 1;
  }
  return events.length;
}

function startOf(event: Event): number {
  if (event.type === EVENT_ID.SCALAR) return event.valueStart;
  return event.type === EVENT_ID.MAPPING || event.type === EVENT_ID.SEQUENCE ? event.start : 0;
}

function countLines(text: string, end: number): number {
  let lines = 0;
  for (let index = text.indexOf('\n'); index >= 0 && index < end; index = text.indexOf('\n', index + 1)) lines++;
  return lines;
}
