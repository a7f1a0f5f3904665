/** The files that a figure names, and what a switch or a slider does to its manifests. */
import { parseYaml } from '../engine/api/yaml.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import { lineIn } from '../runs/schema/read.ts';

export interface NamedFile {
  /** As it is written: `./web.yaml`. */
  readonly path: string;
  readonly line: number;
}

export const isInline = (manifest: string): boolean => /\n|:\s/.test(manifest);

export const FILE_NAME = /\.(ya?ml|json)$/;

/** After `-f`, unless it is an address or the standard input. */
export const FILE_IN_COMMAND = /(?<=\s(?:-f|--filename|--values)[ =])(?!\w+:)[^\s'"]+\.(?:ya?ml|json)\b/g;

/** YAML reads a switch's `on` and `off` as booleans, unless they are quoted. */
const ACTION_KEYS = ['prepare', 'run', 'solution', 'on', 'off', 'true', 'false'];

/** A text in a figure as it is written, with the key that it, or its list, stands under. */
export interface WrittenText {
  readonly text: string;
  readonly key: string;
  readonly path: string;
}

/** In the order in which they are written. */
export function writtenTexts(value: unknown, path = '', key = ''): WrittenText[] {
  if (typeof value === 'string') return [{ text: value, key, path }];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) =>
    writtenTexts(inner, `${path}[${name}]`, Array.isArray(value) ? key : name),
  );
}

export const isCommandLine = ({ key }: WrittenText): boolean => ACTION_KEYS.includes(key);

/** The files that the text of a figure names, each once. Read them, and hand them to `readFigure` by these paths. */
export const filesOf = (text: string): NamedFile[] => filesIn(parseYaml(text).documents[0]?.value, text);

/** The same for a figure that has been parsed. Its text gives the lines. */
export function filesIn(fields: unknown, text: string): NamedFile[] {
  const found = new Map<string, string>();
  for (const written of writtenTexts(fields))
    for (const path of pathsIn(written)) found.set(path, found.get(path) ?? written.path);
  return [...found].map(([path, at]) => ({ path, line: lineIn(text, at) }));
}

function pathsIn(written: WrittenText): string[] {
  const { text, key } = written;
  if (key === 'switch') return FILE_NAME.test(text) ? [text] : [];
  if (key === 'manifest' || key === 'apply') return isInline(text) ? [] : [text];
  return isCommandLine(written) ? (text.match(FILE_IN_COMMAND) ?? []) : [];
}

/** A name for a file on the laptop that none of the others has. */
export function laptopName(path: string, taken: readonly string[]): string {
  const name = path.replace(/.*\//, '').replace(/[^\w.-]|^[.-]/g, '_') || 'manifest.yaml';
  return taken.includes(name) ? laptopName(`${taken.length}-${name}`, taken) : name;
}

/**
 * A manifest in which every field of this name is changed, at any depth; undefined if there is none. `field` may be
 * the end of a path, as in `resources.limits` or `backendRefs.1.weight`.
 * The field is removed where `change` returns undefined.
 */
export function withField(manifest: string, field: string, change: (old: unknown) => unknown): string | undefined {
  const wanted = field.replace(/\[(\d+)\]/g, '.$1');
  const lists = wanted.match(/[^.]+(?=\.\d+\.)/g) ?? [];
  let isFound = false;
  const walk = (value: unknown, path: string): unknown => {
    if (Array.isArray(value))
      return value.map((item, i) =>
        walk(item, lists.some((list) => path.endsWith(`.${list}`)) ? `${path}.${i}` : path),
      );
    if (typeof value !== 'object' || value === null) return value;
    const fields = Object.entries(value).map(([key, inner]) => {
      if (!`${path}.${key}`.endsWith(`.${wanted}`)) return [key, walk(inner, `${path}.${key}`)];
      isFound = true;
      return [key, change(inner)];
    });
    return Object.fromEntries(fields);
  };
  const documents = parseYaml(manifest).documents.map(({ value }) => JSON.stringify(walk(value, '')));
  return isFound ? documents.join('\n---\n') : undefined;
}

/** A manifest without the objects that are unwanted; undefined if it has none of them. */
export function withoutObjects(manifest: string, isUnwanted: (object: Identity) => boolean): string | undefined {
  const all = objectsIn(manifest);
  const kept = all.filter((object) => !isUnwanted(object));
  return kept.length === all.length ? undefined : kept.map((object) => JSON.stringify(object)).join('\n---\n');
}

type Identity = Partial<KubernetesObject>;

export const objectsIn = (manifest: string): Identity[] =>
  parseYaml(manifest).documents.map(({ value }) => Object(value));

/** A manifest without a field, or without the objects of a kind; undefined if it has neither. */
export const without = (manifest: string, name: string): string | undefined =>
  withoutObjects(manifest, ({ kind }) => kind === name) ?? withField(manifest, name, () => undefined);

/** A slider's number in the place of a value. A unit stays: `500m` becomes `750m`. */
export const withUnitOf = (old: unknown, value: number): string | number =>
  typeof old === 'string' ? `${value}${old.replace(/^[\d.]+/, '')}` : value;
