/** Reads the lists that kubectl prints, which can be far larger than a manifest. */
import { readYaml } from '../../../engine/cluster.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Fields, fieldsAt, isFields } from '../../../model/api/unvalidated.ts';
import type { Omission } from '../../../model/import/protocol.ts';
import { decodeFile } from '../../../model/text/decode-text.ts';
import { CUT_OFF, readJson } from '../../../model/text/read-json.ts';
import { BlockReader } from './block-reader.ts';

type Failure = Omit<Omission, 'path'>;

/** The YAML parser needs many times a text's size, so a list is given to it in pieces of about so many characters. */
const PIECE_LENGTH = 200_000;

/** What `kubectl cluster-info dump` prints between and after its lists when it is given no folder. */
const LOGS = /^==== START logs for [\s\S]*?==== END logs for .*$|^Cluster info dumped to .*$/gm;

export function objectsIn(file: string): KubernetesObject[] | Failure {
  if ('unreadable' in decodeFile(file)) return yamlValues(file.slice(0, 100 * PIECE_LENGTH), 0) as Failure;
  const text = file.replace(LOGS, (logs) => logs.replace(/.+/g, ''));
  const values = /^\s*[{[]/.test(text) ? jsonValues(text) : valuesOfLists(text);
  if (!Array.isArray(values)) return values;
  const items = values.flatMap((value) => itemsOf(value, {}));
  const objects = items.filter(isObject);
  // kubectl prints the kind of a list after its items.
  if (objects.length > 0 && values.some((one) => isFields(one) && one.apiVersion && one.items && !one.kind))
    return { why: 'cut-off' };
  if (objects.length === items.length) return objects;
  if (objects.length === 0) return { why: 'unknown-kinds' };
  return {
    why: 'invalid',
    detail: `items[${items.findIndex((one) => !isObject(one))}] lacks its apiVersion, kind or name`,
  };
}

const isObject = (value: unknown): value is KubernetesObject =>
  isFields(value) &&
  [value.apiVersion, value.kind, fieldsAt(value, 'metadata').name].every((one) => typeof one === 'string');

/** The items of a `PodList` need not say that they are Pods. */
function itemsOf(value: unknown, type: Fields): unknown[] {
  if (Array.isArray(value)) return value.flatMap((item) => itemsOf(item, type));
  if (!isFields(value)) return [value];
  const { apiVersion, kind = 'List', items } = value;
  if (items === undefined || !String(kind).endsWith('List')) return [{ ...type, ...value }];
  return itemsOf(items ?? [], kind === 'List' ? {} : { apiVersion, kind: String(kind).slice(0, -'List'.length) });
}

const countLines = (text: string): number => text.split('\n').length - 1;

/** One value may follow another. */
function jsonValues(text: string): unknown[] | Failure {
  const values: unknown[] = [];
  let offset = 0;
  for (const piece of text.split(/\n(?=\{)(?<=\}\s*)/)) {
    const json = readJson(piece);
    if ('value' in json) values.push(json.value);
    else if (json.mistake.cause === CUT_OFF) return { why: 'cut-off' };
    else
      return {
        why: 'invalid',
        line: countLines(text.slice(0, offset)) + json.mistake.line,
        detail: json.mistake.cause,
      };
    offset += piece.length + 1;
  }
  return values;
}

/** Lists that were appended to one file with `>>` have no `---` between them. */
function valuesOfLists(text: string): unknown[] | Failure {
  const values: unknown[] = [];
  let lines = 0;
  for (const document of text.split(/(?=^---\s|^apiVersion: .*\nitems:(?<=\n +\w+: .*\n+.*\n.*))/m)) {
    const read = valuesOfList(document, lines);
    if (!Array.isArray(read)) return read;
    values.push(...read);
    lines += countLines(document);
  }
  return values;
}

function valuesOfList(text: string, linesBefore: number): unknown[] | Failure {
  const head = text.length > PIECE_LENGTH ? /^items:\n(?=( *- ))/m.exec(text) : null;
  if (head === null) return yamlValues(text, linesBefore);
  const first = head.index + head[0].length;
  const length = text.slice(first).search(/^\w/m);
  const end = length < 0 ? text.length : first + length;
  const items: unknown[] = [];
  const reader = new BlockReader();
  for (let start = first; start < end; ) {
    const next = Math.min(end, text.indexOf(`\n${head[1]}`, start + PIECE_LENGTH) + 1 || end);
    const read = reader.read(text.slice(start, next)) ?? yamlValues(text.slice(start, next), 0);
    if (!Array.isArray(read))
      return yamlValues(text.slice(start, next), linesBefore + countLines(text.slice(0, start)));
    items.push(read);
    start = next;
  }
  const rest = yamlValues(text.slice(0, first) + text.slice(end), linesBefore);
  return Array.isArray(rest) ? [{ ...fieldsAt(rest[0]), items }] : rest;
}

function yamlValues(text: string, linesBefore: number): unknown[] | Failure {
  const { documents, mistake } = readYaml(text);
  if (mistake === undefined) return documents.map(({ value }) => value);
  return { why: 'invalid', line: linesBefore + mistake.line, detail: mistake.cause };
}
