import { isFields } from '../../../model/api/unvalidated.ts';
import { parseYaml } from '../../api/yaml.ts';
import { durationProblem, StartError } from './flags.ts';

export type Fields = Record<string, unknown>;

const NOT_AN_OBJECT = `couldn't get version/kind; json parse error: json: cannot unmarshal {} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;

const typeName = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;

/** The documents of a file, without the fields that are null. Throws a `StartError`. */
export function documentsIn(text: string): Fields[] {
  const { documents, error } = parseYaml(text);
  if (error) throw new StartError(`yaml: ${error.message.replace(/, column \d+/, '')}`);
  return documents.map(({ value }) => {
    if (!isFields(value)) throw new StartError(NOT_AN_OBJECT.replace('{}', typeName(value)));
    return JSON.parse(JSON.stringify(value, (_key, one) => one ?? undefined));
  });
}

/** A configuration file that has to be of one kind. `scheme` is where the program registers that kind. */
export function configurationIn(text: string, apiVersion: string, kind: string, scheme: string): Fields {
  const [fields = {}] = documentsIn(text);
  for (const [field, name] of [
    ['kind', 'Kind'],
    ['apiVersion', 'apiVersion'],
  ] as const)
    if (!fields[field]) throw new StartError(`Object '${name}' is missing in '${text.slice(0, 200)}'`);
  if (fields.kind !== kind || fields.apiVersion !== apiVersion)
    throw new StartError(
      `no kind "${fields.kind}" is registered for version "${fields.apiVersion}" in scheme "${scheme}"`,
    );
  return fields;
}

/** The type of a value: a Go type, a list of one type, or a struct. A struct with the field `*` is a map. */
export type Shape = Scalar | 'any' | readonly [Shape] | { readonly [field: string]: Shape };

type Scalar = 'string' | 'int32' | 'int64' | 'float64' | 'bool' | 'duration';

const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

/** Throws a `StartError` for a value of the wrong type, and gives the paths of the fields that the shape does not have. */
export function checkShape(value: unknown, shape: Shape, kind: string, path = ''): string[] {
  if (shape === 'any') return [];
  if (isList(shape) && Array.isArray(value)) return value.flatMap((item) => checkShape(item, shape[0], kind, path));
  if (typeof shape === 'object' && !isList(shape) && isFields(value))
    return Object.entries(value).flatMap(([name, one]) => {
      const inner = path === '' ? name : `${path}.${name}`;
      if (shape['*']) return checkShape(one, shape['*'], kind, path);
      return Object.hasOwn(shape, name) ? checkShape(one, shape[name] as Shape, kind, inner) : inner;
    });
  if (typeof shape === 'string' && isOfType(value, shape)) return [];
  const wanted = goType(shape);
  throw new StartError(
    `json: cannot unmarshal ${typeName(value)} into Go struct field ${kind}.${path} of type ${wanted}`,
  );
}

function isOfType(value: unknown, type: Scalar): boolean {
  if (type === 'int32') return Number.isInteger(value) && Math.abs(value as number) < 2 ** 31;
  if (type === 'int64') return Number.isInteger(value);
  if (type === 'float64') return typeof value === 'number';
  if (type !== 'duration') return type === typeName(value);
  if (typeof value !== 'string') return false;
  const problem = durationProblem(value);
  if (problem) throw new StartError(problem);
  return true;
}

function goType(shape: Shape): string {
  if (typeof shape === 'string') return shape === 'duration' ? 'string' : shape;
  if (isList(shape)) return `[]${goType(shape[0])}`;
  return shape['*'] ? `map[string]${goType(shape['*'])}` : 'struct';
}

/** Fields of any type, from their names with blanks between them. */
export const anyFields = (names: string): Record<string, Shape> =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, 'any']));
