import { EMBEDDED, INT_OR_STRING, itemsOf, type Schema, valuesOf } from './schema.ts';

/** What is known about a value before an expression runs. */
export interface CelType {
  /** `int`, `list`, `object`; `dyn` where it is not known. */
  readonly name: string;
  /** The items of a list, or the values of a map. */
  readonly inner?: CelType;
  readonly fields?: ReadonlyMap<string, CelType>;
}

export const DYN: CelType = { name: 'dyn' };
const STRING: CelType = { name: 'string' };
const SCALARS = new Map(Object.entries({ boolean: 'bool', integer: 'int', number: 'double', string: 'string' }));
const FORMATS = new Map(
  Object.entries({ byte: 'bytes', date: 'timestamp', 'date-time': 'timestamp', duration: 'duration' }),
);

/** What a rule sees of the fields that every object has. */
const OF_RESOURCES: readonly [string, CelType][] = [
  ['apiVersion', STRING],
  ['kind', STRING],
  ['metadata', { name: 'object', fields: new Map(Object.entries({ name: STRING, generateName: STRING })) }],
];

/** The names by which CEL knows a property. */
export function celNames(name: string): string[] {
  const escaped = name.replaceAll('__', '__underscores__').replaceAll('.', '__dot__');
  return [escaped.replaceAll('-', '__dash__').replaceAll('/', '__slash__'), `__${name}__`];
}

/** Source: staging/src/k8s.io/apiserver/pkg/cel/common/schemas.go (SchemaDeclType) */
export function celTypeOf(schema: Schema, isResource = schema[EMBEDDED] === true): CelType {
  const { type = '', format = '', properties = {} } = schema;
  const inner = itemsOf(schema) ?? valuesOf(schema);
  if (schema[INT_OR_STRING]) return DYN;
  if (inner) return { name: type === 'array' ? 'list' : 'map', inner: celTypeOf(inner) };
  if (type !== 'object') return { name: (type === 'string' && FORMATS.get(format)) || (SCALARS.get(type) ?? 'dyn') };
  const own = Object.entries(properties).flatMap(([name, field]) => {
    const fieldType = celTypeOf(field);
    return celNames(name).map((alias) => [alias, fieldType] as const);
  });
  return { name: 'object', fields: new Map([...own, ...(isResource ? OF_RESOURCES : [])]) };
}

/** As CEL's messages write it. */
export function typeText({ name, inner = DYN }: CelType): string {
  if (name === 'list') return `list(${typeText(inner)})`;
  return name === 'map' ? `map(string, ${typeText(inner)})` : name;
}
