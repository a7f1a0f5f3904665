import protobuf, { type Reader } from 'protobufjs/minimal.js';
import { MESSAGES } from './generated/messages.ts';
import { Refusal } from './refusal.ts';

type Fields = Record<string, unknown>;

const MAGIC = 'k8s\0';
const MAX_DEPTH = 100;

const SCALARS: Readonly<Record<string, (reader: Reader) => unknown>> = {
  string: (reader) => reader.string(),
  bytes: (reader) => Buffer.from(reader.bytes()).toString('base64'),
  bool: (reader) => reader.bool(),
  double: (reader) => reader.double(),
  int32: (reader) => reader.int32(),
  int64: (reader) => protobuf.util.LongBits.from(reader.int64()).toNumber(),
};

const json = ({ raw }: Fields): unknown => (raw ? JSON.parse(Buffer.from(raw as string, 'base64').toString()) : null);
const time = (seconds: unknown, fraction: string): string | null =>
  seconds === undefined ? null : `${new Date(Number(seconds) * 1000).toISOString().slice(0, 19)}${fraction}Z`;

/** Types that have a JSON form of their own. Source: their MarshalJSON in apimachinery and apiextensions-apiserver */
const OWN_FORMS: Readonly<Record<string, (fields: Fields) => unknown>> = {
  Time: ({ seconds }) => time(seconds, ''),
  MicroTime: ({ seconds, nanos = 0 }) => time(seconds, `.${String(nanos).padStart(9, '0').slice(0, 6)}`),
  Quantity: ({ string }) => string,
  IntOrString: ({ type, intVal = 0, strVal = '' }) => (type === 1 ? strVal : intVal),
  RawExtension: json,
  FieldsV1: json,
  JSON: json,
  ExtraValue: ({ items = [] }) => items,
  JSONSchemaPropsOrArray: ({ schema, jSONSchemas }) => jSONSchemas ?? schema,
  JSONSchemaPropsOrBool: ({ schema, allows }) => schema ?? allows,
  JSONSchemaPropsOrStringArray: ({ schema, property }) => property ?? schema,
};

/**
 * A body in Kubernetes' protobuf envelope, as the JSON that the client would have sent instead; throws a `Refusal`.
 * Source: staging/src/k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go
 */
export function decodeProtobuf(bytes: Buffer): object {
  try {
    if (bytes.toString('latin1', 0, MAGIC.length) !== MAGIC) throw new Error('expected prefix [107 56 115 0]');
    const { apiVersion, kind, raw = '' } = readFields(bytes.subarray(MAGIC.length), MESSAGES['runtime.Unknown'], 0);
    const fields = MESSAGES[`${kind === 'DeleteOptions' ? 'meta.k8s.io/v1' : apiVersion}.${kind}`];
    if (fields === undefined)
      throw new Refusal(415, `${kind} of ${apiVersion} cannot be read as protobuf: send it as JSON`);
    return { apiVersion, kind, ...readFields(Buffer.from(raw as string, 'base64'), fields, 0) };
  } catch (error) {
    if (error instanceof Refusal) throw error;
    throw new Refusal(400, `provided data does not appear to be a protobuf message: ${(error as Error).message}`);
  }
}

function readFields(bytes: Uint8Array, table: (typeof MESSAGES)[string] | undefined, depth: number): Fields {
  if (depth > MAX_DEPTH) throw new Error(`it is nested more than ${MAX_DEPTH} deep`);
  const reader = protobuf.Reader.create(bytes);
  const fields: Fields = {};
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const [name, type = '', form] = table?.[tag >>> 3]?.split(' ') ?? [];
    if (name === undefined) reader.skipType(tag & 7);
    else if (form === 'map') {
      const { key = '', value = '' } = readFields(reader.bytes(), { 1: 'key string', 2: `value ${type}` }, depth + 1);
      fields[name] ??= {};
      Object.defineProperty(fields[name], key as string, {
        value,
        enumerable: true,
        configurable: true,
        writable: true,
      });
    } else put(fields, name, form, readValue(reader, type, depth));
  }
  return fields;
}

function readValue(reader: Reader, type: string, depth: number): unknown {
  const scalar = SCALARS[type];
  if (scalar !== undefined) return scalar(reader);
  const fields = readFields(reader.bytes(), MESSAGES[type], depth + 1);
  const ownForm = OWN_FORMS[type.slice(type.lastIndexOf('.') + 1)];
  return ownForm === undefined ? fields : ownForm(fields);
}

function put(fields: Fields, name: string, form: string | undefined, value: unknown): void {
  if (form === 'inline') Object.assign(fields, value);
  else if (form === 'list') {
    fields[name] ??= [];
    (fields[name] as unknown[]).push(value);
  } else if (value !== null && (form !== 'omitempty' || value)) fields[name] = value;
}

export const OPENAPI_V2 = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

/** An OpenAPI v2 document without schemas: clients that ask for it as protobuf take theirs from v3. */
export function openApiV2(): Uint8Array {
  const tag = (field: number): number => (field << 3) | 2;
  const document = protobuf.Writer.create().uint32(tag(1)).string('2.0');
  return document.uint32(tag(2)).fork().uint32(tag(1)).string('Kubernetes').ldelim().finish();
}
