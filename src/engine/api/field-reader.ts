import type { KubernetesObject } from '../../model/api/object.ts';
import { isFields } from '../../model/api/unvalidated.ts';
import { goPath, goType } from './go-types.ts';
import { perVersion } from './per-version.ts';
import { DecodeError, describe, isIntOrString, readBase64, readQuantity, readTime } from './scalars.ts';
import { type FieldSchema, schemaOf, type TypeSchema } from './schema.ts';
import { copyOf, without } from './share.ts';

const NOTHING: Record<string, unknown> = {};

/** One pass over a body. `null` and what is missing count as the zero value, as in Go. */
export class FieldReader {
  readonly unknown: string[] = [];
  firstError: string | undefined;
  /** Names and indexes from the root to where the reader is. */
  private readonly path: (string | number)[] = [];
  private struct = '';
  private kind = '';
  /** How many parts were taken for granted because the stored object has them. */
  private skipped = 0;
  private readonly layouts: ReadonlyMap<string, Layout>;

  /** `isImmutable`: nobody will change the body. A program may change an object that it has sent, and send it again. */
  constructor(
    private readonly isImmutable = false,
    private readonly version: string | undefined = undefined,
  ) {
    this.layouts = layoutsIn(version);
  }

  readRoot(
    body: Record<string, unknown>,
    apiVersion: string,
    kind: string,
    prior: KubernetesObject | undefined,
  ): KubernetesObject {
    this.kind = kind;
    const read = this.readStruct(this.layoutOf(kind), body, prior as Record<string, unknown> | undefined);
    const object = read as unknown as KubernetesObject;
    if (object.apiVersion === apiVersion && object.kind === kind) return object;
    return { ...object, apiVersion, kind };
  }

  private layoutOf(struct: string): Layout {
    return this.layouts.get(struct) ?? newLayout(struct, this.version);
  }

  private readStruct(
    layout: Layout,
    value: Record<string, unknown>,
    prior: Record<string, unknown> | undefined,
  ): Record<string, unknown> {
    const { fields, always, isRemembered } = layout;
    if (isRemembered && inStoredForm.get(value) === layout) return value;
    const unknownBefore = this.unknown.length;
    let out: Record<string, unknown> | undefined;
    let present = 0;
    for (const name in value) {
      const sent = value[name];
      if (prior !== undefined && sent === prior[name]) {
        if (typeof sent === 'object') this.skipped++;
        continue;
      }
      const field = fields.get(name);
      if (field === undefined) {
        this.path.push(name);
        this.unknown.push(this.pathText());
        this.path.pop();
        out = without(out ?? value, name);
        continue;
      }
      if (field.isAlways) present++;
      if (field.isText && typeof sent === 'string' && sent !== '') continue;
      const kept = sent === field.lastSent ? field.lastKept : this.readField(layout, field, sent, prior?.[name]);
      if (kept === undefined) out = without(out ?? value, name);
      else if (kept !== sent) {
        out ??= copyOf(value);
        out[name] = kept;
      }
    }
    if (present < always.length) {
      for (const { name, schema } of always) {
        if (value[name] !== undefined && value[name] !== null) continue;
        const empty = emptyOf(schema, this.version);
        if (value[name] === empty) continue;
        out ??= copyOf(value);
        out[name] = empty;
      }
    }
    if (isRemembered && out === undefined && this.unknown.length === unknownBefore && this.firstError === undefined)
      inStoredForm.set(value, layout);
    return out ?? value;
  }

  /** What a stored object shows of a field; undefined: nothing. */
  private readField(layout: Layout, field: Field, sent: unknown, prior: unknown): unknown {
    const { schema } = field;
    const doubts = this.skipped + this.unknown.length;
    this.path.push(field.name);
    this.struct = layout.name;
    const read = sent === null || sent === undefined ? undefined : this.readValue(schema.type, sent, prior);
    this.path.pop();
    const kept = schema.isDisabled || isEmptyValue(schema, read) ? emptyOf(schema, this.version) : read;
    const isCertain = this.firstError === undefined && doubts === this.skipped + this.unknown.length;
    if (isCertain && (this.isImmutable || typeof sent !== 'object')) {
      field.lastSent = sent;
      field.lastKept = kept;
    }
    return kept;
  }

  /** The value as it is stored, or undefined where it could not be read. */
  private readValue(type: TypeSchema, value: unknown, prior: unknown): unknown {
    switch (type.kind) {
      case 'string':
        return typeof value === 'string' ? value : this.wrongType(type, value);
      case 'boolean':
        return typeof value === 'boolean' ? value : this.wrongType(type, value);
      case 'int32':
      case 'int64':
        return this.readInteger(type, value);
      case 'struct':
        if (!isFields(value)) return this.wrongType(type, value);
        return this.readStruct(this.layoutOf(type.struct), value, isFields(prior) ? prior : undefined);
      case 'list':
        return this.readList(type.item, value, prior);
      case 'map':
        return this.readMap(type.item, value);
      case 'quantity':
        return readQuantity(value);
      case 'time':
      case 'microTime':
        if (typeof value !== 'string') throw new DecodeError(this.mismatch({ kind: 'string' }, describe(value), true));
        return readTime(value, type.kind === 'microTime');
      case 'intOrString':
        if (isIntOrString(value)) return value;
        throw new DecodeError(
          this.mismatch({ kind: 'int32' }, typeof value === 'number' ? `number ${value}` : describe(value), true),
        );
      case 'bytes':
        return typeof value === 'string' ? readBase64(value) : this.wrongType(type, value);
      case 'double':
        return typeof value === 'number' ? value : this.wrongType(type, value);
      case 'json':
        return value;
    }
  }

  private readInteger(type: TypeSchema, value: unknown): unknown {
    if (typeof value !== 'number') return this.wrongType(type, value);
    const limit = type.kind === 'int32' ? 2_147_483_647 : Number.MAX_SAFE_INTEGER;
    if (Number.isInteger(value) && value <= limit && value >= -limit - 1) return value;
    return this.wrongType(type, value, `number ${value}`);
  }

  private readList(item: TypeSchema, value: unknown, prior: unknown): unknown {
    if (!Array.isArray(value)) return this.wrongType({ kind: 'list', item }, value);
    const before = Array.isArray(prior) ? prior : undefined;
    const struct = this.struct;
    let out: unknown[] | undefined;
    for (let index = 0; index < value.length; index++) {
      const sent = value[index];
      if (before !== undefined && sent === before[index]) {
        this.skipped++;
        continue;
      }
      this.path.push(index);
      this.struct = struct;
      // A null in a list is a zero value in Go.
      const read = this.readValue(item, sent === null ? zeroOf(item) : sent, before?.[index]);
      this.path.pop();
      if (read === sent) continue;
      out ??= value.slice();
      out[index] = read;
    }
    return out ?? value;
  }

  private readMap(item: TypeSchema, value: unknown): unknown {
    if (!isFields(value)) return this.wrongType({ kind: 'map', item }, value);
    const struct = this.struct;
    let out: Record<string, unknown> | undefined;
    for (const key in value) {
      const sent = value[key];
      if (item.kind === 'string' && typeof sent === 'string') continue;
      this.struct = struct;
      const read = this.readValue(item, sent === null ? zeroOf(item) : sent, undefined);
      if (read === sent) continue;
      out ??= { ...value };
      out[key] = read;
    }
    return out ?? value;
  }

  /** Go notes the first wrong type and reads on. */
  private wrongType(type: TypeSchema, value: unknown, found = describe(value)): undefined {
    this.firstError ??= this.mismatch(type, found);
    return undefined;
  }

  private mismatch(type: TypeSchema, found: string, isPlain = false): string {
    const names = goPath(this.kind, this.path, this.version);
    const field = isPlain ? '' : (names[names.length - 1] ?? '');
    const target = names.length === 0 ? 'value' : `struct field ${this.struct}.${names.join('.')}`;
    return `json: cannot unmarshal ${found} into Go ${target} of type ${goType(type, this.struct, field)}`;
  }

  private pathText(): string {
    let text = '';
    for (const part of this.path) text += typeof part === 'number' ? `[${part}]` : text === '' ? part : `.${part}`;
    return text;
  }
}

/**
 * Structs that were found to need no change, by reference: every Pod of a ReplicaSet brings the same containers
 * and volumes. Safe because nothing in an API object is ever changed in place.
 */
const inStoredForm = new WeakMap<object, Layout>();
const REMEMBERED: ReadonlySet<string> = new Set(['Affinity', 'Container', 'PodSpec', 'PodTemplateSpec', 'Volume']);

interface Layout {
  readonly name: string;
  readonly isRemembered: boolean;
  readonly fields: ReadonlyMap<string, Field>;
  /** Fields that a stored object shows even if they were not sent. */
  readonly always: readonly Field[];
}

interface Field {
  readonly name: string;
  readonly schema: FieldSchema;
  readonly isText: boolean;
  readonly isAlways: boolean;
  /** The last value, and what came of it. The next object often has the same: a time, a number, a shared list. */
  lastSent: unknown;
  lastKept: unknown;
}

const layoutsIn = perVersion(() => new Map<string, Layout>());

function newLayout(struct: string, version: string | undefined): Layout {
  const fields = new Map<string, Field>();
  for (const [name, schema] of schemaOf(struct, version).fields) {
    const isAlways = schema.presence === 'always' || schema.presence === 'null';
    fields.set(name, {
      name,
      schema,
      isText: schema.type.kind === 'string' && !schema.isDisabled,
      isAlways,
      lastSent: NOTHING,
      lastKept: undefined,
    });
  }
  const always = [...fields.values()].filter(({ isAlways }) => isAlways);
  const layout = { name: struct, isRemembered: REMEMBERED.has(struct), fields, always };
  layoutsIn(version).set(struct, layout);
  return layout;
}

function isEmptyValue(field: FieldSchema, value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (field.presence === 'pointer') return false;
  switch (field.type.kind) {
    case 'string':
    case 'bytes':
      return value === '';
    case 'int32':
    case 'int64':
      return value === 0;
    case 'boolean':
      return value === false;
    case 'list':
      return (value as unknown[]).length === 0;
    case 'map':
      for (const _key in value as object) return false;
      return true;
    default:
      return false;
  }
}

/** What a stored object shows of an empty field; undefined: nothing. */
function emptyOf(field: FieldSchema, version: string | undefined): unknown {
  if (field.presence === 'null') return null;
  return field.presence === 'always' ? emptyValue(field.type, version) : undefined;
}

/** What a stored object shows of a struct that holds nothing: `{ replicas: 0 }` for a ReplicaSetStatus. Shared, frozen. */
export function emptyObject(struct: string): Record<string, unknown> {
  return emptyValue({ kind: 'struct', struct }) as Record<string, unknown>;
}

const emptyStructsIn = perVersion(() => new Map<string, Record<string, unknown>>());

/** Empty structs are made once and shared: nothing in an API object is ever changed. */
function emptyValue(type: TypeSchema, version?: string): unknown {
  if (type.kind !== 'struct') return zeroOf(type);
  let empty = emptyStructsIn(version).get(type.struct);
  if (empty === undefined) {
    empty = {};
    const { always } = layoutsIn(version).get(type.struct) ?? newLayout(type.struct, version);
    for (const field of always) empty[field.name] = emptyOf(field.schema, version);
    emptyStructsIn(version).set(type.struct, Object.freeze(empty));
  }
  return empty;
}

function zeroOf(type: TypeSchema): unknown {
  switch (type.kind) {
    case 'int32':
    case 'int64':
    case 'double':
    case 'intOrString':
      return 0;
    case 'boolean':
      return false;
    case 'list':
      return [];
    case 'map':
    case 'struct':
      return {};
    case 'quantity':
      return '0';
    default:
      return '';
  }
}
