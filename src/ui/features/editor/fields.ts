/** Which fields and values can stand at a place in a manifest, according to the cluster's OpenAPI schemas. */
import { indentOf, keysAtEnd } from '../../../model/text/yaml-keys.ts';

export interface FieldSchema {
  readonly $ref?: string;
  readonly type?: string;
  readonly format?: string;
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, FieldSchema>>;
  readonly additionalProperties?: FieldSchema | boolean;
  readonly items?: FieldSchema;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-group-version-kind'?: readonly { group: string; version: string; kind: string }[];
}

export type Definitions = Readonly<Record<string, FieldSchema>>;

export interface FieldOffer {
  readonly label: string;
  /** What is written. Its further lines are indented from the column of the key. */
  readonly text: string;
  readonly type?: string;
  readonly isRequired?: boolean;
  readonly description?: string;
}

export interface FieldExplanation {
  readonly path: readonly string[];
  /** Undefined for a field that does not exist. */
  readonly schema?: FieldSchema;
  /** For such a field: the key of the mapping nearby that has one of its name. */
  readonly belongsIn?: string;
}

/** The part of a text between `---` lines in which a position lies, and that position in it. */
export function documentAt(text: string, at: number): { readonly own: string; readonly at: number } {
  const bounds = [...text.matchAll(/^---.*\n?/gm)];
  const before = bounds.findLast((bound) => bound.index + bound[0].length <= at);
  const from = before ? before.index + before[0].length : 0;
  return { own: text.slice(from, bounds.find(({ index }) => index >= from)?.index), at: at - from };
}

export const topValue = (own: string, key: string): string | undefined =>
  new RegExp(`^${key}: *["']?([\\w./-]+)`, 'm').exec(own)?.[1];

export const kindsOf = (definitions: Definitions) =>
  Object.values(definitions).flatMap((schema) =>
    (schema['x-kubernetes-group-version-kind'] ?? []).map(({ group, version, kind }) => ({
      kind,
      schema,
      apiVersion: group === '' ? version : `${group}/${version}`,
    })),
  );

const OBJECT_META = '#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta';

/** The schema of a document's kind. Without a known kind, it has the fields that every object has. */
export function rootOf(definitions: Definitions, own: string): FieldSchema {
  const named = kindsOf(definitions).filter(({ kind }) => kind === topValue(own, 'kind'));
  const { schema } = named.find(({ apiVersion }) => apiVersion === topValue(own, 'apiVersion')) ?? named[0] ?? {};
  const { apiVersion = {}, kind = {}, metadata } = definitions['io.k8s.api.core.v1.Pod']?.properties ?? {};
  return {
    ...schema,
    additionalProperties: schema?.properties === undefined,
    required: ['apiVersion', 'kind', 'metadata', ...(schema?.required ?? [])],
    properties: {
      ...schema?.properties,
      apiVersion,
      kind: { ...kind, description: schema?.description ?? kind.description },
      metadata: metadata ?? { $ref: OBJECT_META },
    },
  };
}

function resolved(definitions: Definitions, { $ref, ...own }: FieldSchema): FieldSchema {
  return { ...definitions[$ref?.slice($ref.lastIndexOf('/') + 1) ?? ''], ...own };
}

/** Lists are looked through: an entry has the place of its list. */
export const entryOf = (definitions: Definitions, schema: FieldSchema): FieldSchema =>
  schema.items ? entryOf(definitions, resolved(definitions, schema.items)) : schema;

export function schemaAt(
  definitions: Definitions,
  root: FieldSchema,
  keys: readonly string[],
): FieldSchema | undefined {
  return keys.reduce<FieldSchema | undefined>((outer, key) => {
    const entry = outer && entryOf(definitions, outer);
    if (entry === undefined) return undefined;
    const { properties, additionalProperties: others, description } = entry;
    if (properties && Object.hasOwn(properties, key)) return resolved(definitions, properties[key] as FieldSchema);
    // An entry of a map, such as a label, is explained by what its map is for.
    if (typeof others === 'object') return { ...resolved(definitions, others), description };
    return others === true || properties === undefined || entry['x-kubernetes-preserve-unknown-fields']
      ? {}
      : undefined;
  }, root);
}

export const kindNames = (definitions: Definitions): string[] => [
  ...new Set(kindsOf(definitions).flatMap(({ kind, schema }) => (schema.properties?.items ? [] : kind))),
];

/** The fields at a path in objects of a kind. */
export function fieldsOfKind(
  definitions: Definitions,
  kind: string,
  path: readonly string[],
): Record<string, FieldSchema> {
  const fields = Object.entries(schemaOfKind(definitions, kind, path)?.properties ?? {});
  return Object.fromEntries(fields.map(([name, field]) => [name, resolved(definitions, field)]));
}

/** The schema at a path in objects of a kind, looking through lists. Undefined for a field that does not exist. */
export function schemaOfKind(definitions: Definitions, kind: string, path: readonly string[]): FieldSchema | undefined {
  const found = schemaAt(definitions, rootOf(definitions, `kind: ${kind}`), path);
  return found && entryOf(definitions, found);
}

/** The server sets these, so nobody should write them. */
const READ_ONLY =
  /^(status|metadata\.(creationTimestamp|deletion\w+|generation|managedFields|resourceVersion|selfLink|uid))$/;

/** What can be written at a position: the values of a field, or the fields that its mapping does not have yet. */
export function fieldOffersAt(definitions: Definitions, text: string, position: number): FieldOffer[] {
  const { own, at } = documentAt(text, position);
  if (/(^|\s)#.*$/.test(own.slice(own.lastIndexOf('\n', at - 1) + 1, at))) return [];
  const { keys, isValue } = keysAtEnd(own.slice(0, at));
  if (isValue && (keys.join() === 'kind' || keys.join() === 'apiVersion')) return typeOffers(definitions, own, keys[0]);
  const found = schemaAt(definitions, rootOf(definitions, own), keys);
  if (found === undefined) return [];
  const schema = entryOf(definitions, found);
  const values = schema.enum ?? (schema.type === 'boolean' ? [true, false] : []);
  if (isValue || values.length > 0) return values.map((value) => ({ label: String(value), text: String(value) }));
  const written = siblingsAt(own, at);
  return Object.entries(schema.properties ?? {})
    .filter(([name]) => !written.includes(name) && !READ_ONLY.test([...keys.slice(-1), name].join('.')))
    .map(([label, field]) => {
      const { type, description, properties } = resolved(definitions, field);
      const opening = type === 'array' ? '\n  - ' : type === 'object' || properties ? '\n  ' : ' ';
      return { label, text: `${label}:${opening}`, type, description, isRequired: schema.required?.includes(label) };
    });
}

/** Kinds that fit the document's apiVersion, or the other way round. */
function typeOffers(definitions: Definitions, own: string, key: string | undefined): FieldOffer[] {
  const [asked, other] = key === 'kind' ? (['kind', 'apiVersion'] as const) : (['apiVersion', 'kind'] as const);
  const all = kindsOf(definitions);
  const fitting = all.filter((one) => one[other] === topValue(own, other));
  const offered = fitting.length > 0 ? fitting : all;
  return [...new Set(offered.map((one) => one[asked]))].map((label) => {
    const same = offered.filter((one) => one[asked] === label);
    const kinds = same.map(({ kind }) => kind).join(', ');
    return { label, text: label, description: asked === 'kind' ? same[0]?.schema.description : kinds };
  });
}

/** The other keys of the mapping at a position. A dash begins another mapping. */
export function siblingsAt(own: string, at: number): string[] {
  const lines = own.split('\n');
  const index = own.slice(0, at).split('\n').length - 1;
  const indent = indentOf(lines[index] ?? '');
  const isDashed = (line = ''): boolean => indentOf(line) === indent && line.slice(0, indent).includes('-');
  const isOutside = (line: string): boolean => !/^\s*(#|$)/.test(line) && indentOf(line) < indent;
  const first = lines.findLastIndex((line, i) => i <= index && (isDashed(line) || isOutside(line)));
  const after = lines.findIndex((line, i) => i > index && (isDashed(line) || isOutside(line)));
  return lines.flatMap((line, i) =>
    i >= first && i !== index && (after < 0 || i < after) && indentOf(line) === indent
      ? (line.slice(indent).split(':')[0] ?? [])
      : [],
  );
}

/** The field of the line at a position; on a line without a key, the field that the line is in. */
export function fieldAt(definitions: Definitions, text: string, position: number): FieldExplanation | undefined {
  const { own, at } = documentAt(text, position);
  const from = at === 0 ? 0 : own.lastIndexOf('\n', at - 1) + 1;
  const head = /^[ -]*[\w./-]+:(?=\s|$)/.exec(own.slice(from))?.[0];
  const { keys: path } = keysAtEnd(head === undefined ? own.slice(0, at) : `${own.slice(0, from)}${head} `);
  const root = rootOf(definitions, own);
  const parent = schemaAt(definitions, root, path.slice(0, -1));
  const name = path.at(-1);
  if (name === undefined || parent === undefined) return undefined;
  const schema = schemaAt(definitions, root, path);
  if (schema !== undefined) return { path, schema };
  const has = (one: FieldSchema | undefined): boolean =>
    one !== undefined && Object.hasOwn(entryOf(definitions, one).properties ?? {}, name);
  const inner = Object.keys(entryOf(definitions, parent).properties ?? {}).filter((key) => key !== 'status');
  const nearby = [...inner.map((key) => [...path.slice(0, -1), key]), path.slice(0, -2), path.slice(0, -3)];
  const places = nearby.filter((keys) => keys.length > 0 && has(schemaAt(definitions, root, keys)));
  const written = places.find((keys) => own.includes(`${keys.at(-1)}:`));
  return { path, belongsIn: written?.at(-1) };
}
