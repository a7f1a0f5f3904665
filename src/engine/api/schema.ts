import { nearestVersion } from '../../model/versions/releases.ts';
import { part } from '../kernel/parts.ts';
import { FIRST_VERSIONS, SCHEMAS } from './generated/schemas.ts';
import { perVersion } from './per-version.ts';

/** Kinds of value a field can hold; a scalar's letter is its code in the generated table. */
export type TypeSchema =
  | { readonly kind: 'string' | 'int32' | 'int64' | 'double' | 'boolean' }
  | { readonly kind: 'quantity' | 'time' | 'microTime' | 'intOrString' | 'bytes' | 'json' }
  | { readonly kind: 'list' | 'map'; readonly item: TypeSchema }
  | { readonly kind: 'struct'; readonly struct: string };

/**
 * What a stored object shows of a field that holds nothing:
 * `omit` leaves it out even when it was sent as zero, `pointer` keeps what was sent,
 * `always` writes the zero value, `null` writes null.
 */
export type Presence = 'omit' | 'pointer' | 'always' | 'null';

export interface FieldSchema {
  readonly name: string;
  readonly type: TypeSchema;
  readonly presence: Presence;
  readonly required: boolean;
  /** Keys that make an item of an associative list unique (server-side apply). */
  readonly listKeys?: readonly string[];
  /** A list of distinct scalars (server-side apply). */
  readonly isSet: boolean;
  /** A map or struct that server-side apply owns as a whole. */
  readonly isAtomic: boolean;
  /** Strategic merge: the key that lists are merged by, '' for lists of scalars; undefined: the list is replaced. */
  readonly mergeKey?: string;
  readonly retainKeys: boolean;
  readonly replace: boolean;
  readonly enum?: readonly string[];
  readonly default?: string;
  /** Its feature gate is off, so the server reads it and then drops it. */
  readonly isDisabled: boolean;
}

export interface StructSchema {
  readonly name: string;
  readonly isAtomic: boolean;
  readonly fields: ReadonlyMap<string, FieldSchema>;
}

const SCALARS: Readonly<Record<string, TypeSchema>> = {
  s: { kind: 'string' },
  i: { kind: 'int32' },
  l: { kind: 'int64' },
  d: { kind: 'double' },
  b: { kind: 'boolean' },
  q: { kind: 'quantity' },
  t: { kind: 'time' },
  u: { kind: 'microTime' },
  x: { kind: 'intOrString' },
  y: { kind: 'bytes' },
  j: { kind: 'json' },
};
const PRESENCES: Readonly<Record<string, Presence>> = { '!': 'always', '*': 'pointer', '0': 'null' };

/** How a version differs from 1.35. The line of a changed struct has only the fields that differ; a bare name removes one. */
interface SchemaChanges {
  readonly added: Readonly<Record<string, string>>;
  readonly changed: Readonly<Record<string, string>>;
}

const PARTS = { '1.35': undefined, '1.36': 'version-1-36', '1.37': 'version-1-37' } as const;

function changesIn(version: string | undefined): SchemaChanges | undefined {
  const name = PARTS[nearestVersion(version)];
  return name && part(name);
}

/** Asks for the part with a version's schemas, whether or not some of them have been parsed before. */
export const requireSchemas = (version: string | undefined): void => void changesIn(version);

function lineOf(struct: string, version: string | undefined): string | undefined {
  const changes = changesIn(version);
  // A client may handle a kind that is newer than itself.
  const added = changes?.added[struct] ?? changesIn(FIRST_VERSIONS[struct])?.added[struct];
  const line = added ?? (SCHEMAS[struct] ?? part('rare-kinds').schemas[struct])?.();
  const changed = changes?.changed[struct];
  return changed === undefined ? line : `${line};${changed}`;
}

const parsedIn = perVersion(() => new Map<string, StructSchema>());

/** The schema of a struct by its short name (`Pod`, `PodSpec`); parsed when first asked for. */
export function schemaOf(struct: string, version?: string): StructSchema {
  const parsed = parsedIn(version);
  let schema = parsed.get(struct);
  if (schema === undefined) {
    const line = lineOf(struct, version);
    if (line === undefined) throw new Error(`no schema ${struct}`);
    schema = parseStruct(struct, line);
    parsed.set(struct, schema);
  }
  return schema;
}

export function hasSchema(struct: string, version?: string): boolean {
  return parsedIn(version).has(struct) || lineOf(struct, version) !== undefined;
}

function parseStruct(name: string, line: string): StructSchema {
  const parts = line === '' ? [] : line.split(';');
  const isAtomic = parts[0] === 'A';
  const fields = new Map<string, FieldSchema>();
  for (const text of isAtomic ? parts.slice(1) : parts) {
    const field = parseField(text);
    if (text === field.name) fields.delete(text);
    else fields.set(field.name, field);
  }
  return { name, isAtomic, fields };
}

function parseField(part: string): FieldSchema {
  const [name = '', code = '', ...marks] = part.split(' ');
  const presence = PRESENCES[code.charAt(0)];
  const mark = (letter: string) => marks.find((text) => text.startsWith(letter))?.slice(1);
  const listKeys = mark('k');
  const values = mark('e');
  return {
    name,
    type: parseType(presence === undefined ? code : code.slice(1)),
    presence: presence ?? 'omit',
    required: marks.includes('r'),
    listKeys: listKeys?.split(','),
    isSet: marks.includes('t'),
    isAtomic: marks.includes('A'),
    mergeKey: mark('m'),
    retainKeys: marks.includes('R'),
    replace: marks.includes('P'),
    enum: values?.split('|'),
    default: mark('d'),
    isDisabled: marks.includes('X'),
  };
}

function parseType(code: string): TypeSchema {
  if (code.startsWith('[')) return { kind: 'list', item: parseType(code.slice(1, -1)) };
  if (code.startsWith('{')) return { kind: 'map', item: parseType(code.slice(1, -1)) };
  return SCALARS[code] ?? { kind: 'struct', struct: code };
}

declare module '../kernel/parts.ts' {
  interface Parts {
    'version-1-36': SchemaChanges;
    'version-1-37': SchemaChanges;
    /** The schemas of the kinds in kinds/on-demand/, and their behaviour by plural. */
    'rare-kinds': { readonly schemas: typeof SCHEMAS; readonly behaviours: Readonly<Record<string, object>> };
  }
}
