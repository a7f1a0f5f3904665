import { EMBEDDED, INT_OR_STRING, itemsOf, type Schema, valuesOf } from '../custom/schema.ts';

/** What is known about a value before an expression runs. */
export interface CelType {
  /** `int`, `list`, `object`; `dyn` where it is not known. */
  readonly name: string;
  /** The items of a list, the values of a map, or the value of an optional. */
  readonly inner?: CelType;
  readonly key?: CelType;
  readonly fields?: ReadonlyMap<string, CelType>;
  /** Of a type from a schema: the most items or bytes that it can have, and the length of its shortest JSON. */
  readonly most?: number;
  readonly shortest?: number;
}

export const DYN: CelType = { name: 'dyn' };
/** The types that the mutations of an admission policy can initialize. */
export const PATCH_TYPE = /^(JSONPatch|Object(\.\w+)*)$/;
export const REQUEST_BYTES = 3 * 1024 * 1024;
/** What a request can hold between two brackets or quotes. */
const ROOM = REQUEST_BYTES - 2;

const SCALARS = new Map<string, CelType>(
  Object.entries({
    boolean: { name: 'bool', shortest: 4 },
    integer: { name: 'int', shortest: 1 },
    number: { name: 'double', shortest: 1 },
    'string date': { name: 'timestamp', most: 12, shortest: 12 },
    'string date-time': { name: 'timestamp', most: 32, shortest: 21 },
    'string duration': { name: 'duration', most: 32, shortest: 3 },
  }),
);

const TEXT: Schema = { type: 'string' };
/** What a rule sees of the fields that every object has. */
const OF_RESOURCES = {
  apiVersion: TEXT,
  kind: TEXT,
  metadata: { type: 'object', properties: { name: TEXT, generateName: TEXT } },
};

const RESERVED =
  /^(true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/;

/** The names by which CEL knows a property. */
export function celNames(name: string): string[] {
  const escaped = name.replaceAll('__', '__underscores__').replaceAll('.', '__dot__');
  return RESERVED.test(name)
    ? [name, `__${name}__`]
    : [escaped.replaceAll('-', '__dash__').replaceAll('/', '__slash__')];
}

/** Source: staging/src/k8s.io/apiserver/pkg/cel/common/schemas.go (SchemaDeclType) */
export function celTypeOf(schema: Schema, isResource = schema[EMBEDDED] === true): CelType {
  const { type = '', format, maxLength, maxItems, maxProperties } = schema;
  const mostBytes = maxLength === undefined ? undefined : maxLength * 4;
  if (schema[INT_OR_STRING]) return { name: 'dyn', most: mostBytes ?? ROOM, shortest: 1 };
  const innerSchema = itemsOf(schema) ?? valuesOf(schema);
  if (innerSchema) {
    const inner = celTypeOf(innerSchema);
    const fitting = (between: number): number => Math.floor(ROOM / ((inner.shortest ?? 1) + between));
    return type === 'array'
      ? { name: 'list', inner, most: maxItems ?? fitting(1), shortest: 2 }
      : { name: 'map', inner, key: { name: 'string' }, most: maxProperties ?? fitting(6), shortest: 2 };
  }
  if (type === 'object') return objectTypeOf(schema, isResource);
  const scalar = SCALARS.get(type) ?? SCALARS.get(`${type} ${format}`);
  if (type !== 'string' || scalar) return scalar ?? DYN;
  if (format === 'byte') return { name: 'bytes', most: maxLength ?? ROOM, shortest: 2 };
  const longest = schema.enum?.length ? Math.max(...schema.enum.map((one) => String(one).length)) : ROOM;
  return { name: 'string', most: mostBytes ?? longest, shortest: 2 };
}

function objectTypeOf({ properties = {}, required = [] }: Schema, isResource: boolean): CelType {
  const named = properties.metadata?.properties;
  const hasAll = properties.kind && properties.apiVersion && named?.name && named.generateName;
  const fields = new Map<string, CelType>();
  let shortest = 2;
  for (const [name, field] of Object.entries(isResource && !hasAll ? { ...properties, ...OF_RESOURCES } : properties)) {
    const type = celTypeOf(field as Schema);
    // What has no type is hidden from rules.
    if (type === DYN || type.inner === DYN) continue;
    for (const alias of celNames(name)) fields.set(alias, type);
    if (required.includes(name) && (field as Schema).default === undefined && type.shortest)
      shortest += name.length + type.shortest + 4;
  }
  return { name: 'object', fields, shortest };
}

const LONG_NAMES: Readonly<Record<string, string>> = {
  IP: 'net.IP',
  CIDR: 'net.CIDR',
  URL: 'kubernetes.URL',
  Format: 'kubernetes.NamedFormat',
  Quantity: 'kubernetes.Quantity',
  Semver: 'kubernetes.Semver',
};

/** As CEL's messages write it. */
export function typeText({ name, inner, key }: CelType): string {
  if (name === 'map') return `map(${typeText(key ?? DYN)}, ${typeText(inner ?? DYN)})`;
  return inner || name === 'list' ? `${name}(${typeText(inner ?? DYN)})` : (LONG_NAMES[name] ?? name);
}
