/** Builds schemas, and finds the one that a value has to fit. */

/** The part of JSON Schema that lessons need. */
export interface Schema {
  readonly type?: 'object' | 'array' | 'string' | 'number' | 'integer' | 'boolean';
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
  /** Exactly one of these fields is there. */
  readonly oneOf?: readonly { readonly required: readonly [string] }[];
  /** Of different types. */
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly enum?: readonly (string | number)[];
  readonly examples?: readonly string[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly maxLength?: number;
  /** `sentence`: words for the reader, without markup. */
  readonly format?: 'sentence';
  /** `action`: a mistake in it is answered with the nearest valid action. */
  readonly title?: 'action';
  /** The field has been removed. It may hold anything and has no effect, and its description says what applies instead. */
  readonly deprecated?: true;
}

export type Fields = Readonly<Record<string, Schema>>;

export const text = (description: string): Schema => ({ type: 'string', description });
export const sentence = (description: string, maxLength = 400): Schema => ({
  ...text(description),
  format: 'sentence',
  maxLength,
});
export const choice = (description: string, values: readonly string[]): Schema => ({
  ...text(description),
  enum: values,
});
export const number = (description: string, minimum = 0, maximum = 1e9): Schema => ({
  type: 'number',
  description,
  minimum,
  maximum,
});
export const whole = (description: string, minimum: number, maximum: number): Schema => ({
  type: 'integer',
  description,
  minimum,
  maximum,
});
export const list = (description: string, items: Schema, minItems = 1, maxItems = 200): Schema => ({
  type: 'array',
  description,
  items,
  minItems,
  maxItems,
});
export const map = (description: string, of: Schema | true): Schema => ({
  type: 'object',
  description,
  additionalProperties: of,
});
export const removed = (description: string): Schema => ({ description, deprecated: true });
export const either = (description: string, ...anyOf: Schema[]): Schema => ({ description, anyOf });
export const oneOf = (names: readonly string[]): Schema => ({ oneOf: names.map((name) => ({ required: [name] })) });
export const fields = (description: string, properties: Fields, ...required: string[]): Schema => ({
  type: 'object',
  description,
  properties,
  required,
  additionalProperties: false,
});

export const range = (description: string): Schema =>
  either(description, number(description), {
    type: 'string',
    pattern: '^(\\d+\\.\\.\\d*|\\.\\.\\d+|\\$\\w+)$',
    examples: ['3', '3..5', '3..', '..5'],
  });

export const SCALARS: readonly Schema[] = [{ type: 'string' }, { type: 'number' }, { type: 'boolean' }];
export const scalar = (description: string): Schema => either(description, ...SCALARS);
export const scalars = (description: string): Schema =>
  either(description, ...SCALARS, list('All of these.', scalar('A value.')));
export const TEXT_OR_NUMBER: readonly Schema[] = [{ type: 'string' }, { type: 'number' }];
export const bound = (description: string): Schema => either(description, ...TEXT_OR_NUMBER);

export const FILE_NAME: Schema = { type: 'string', pattern: '^\\w[\\w.-]*$', examples: ['web.yaml'] };

/** The JSON type of a value that was read. */
export function typeOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return value === null ? 'null' : typeof value;
}

/** Of the forms that a schema allows, the one of that type. */
export const formOf = (schema: Schema, type: string): Schema | undefined =>
  (schema.anyOf ?? [schema]).find((form) => (form.type === 'integer' ? 'number' : form.type) === type);

/** Its fields, without those that have been removed. */
export const presentFieldsOf = ({ properties = {} }: Schema = {}): [string, Schema][] =>
  Object.entries(properties).filter(([, field]) => !field.deprecated);

/** The schema of a field; undefined where it is unknown, or anything may stand. */
export function fieldOf({ properties = {}, additionalProperties: others }: Schema, name: string): Schema | undefined {
  if (Object.hasOwn(properties, name)) return properties[name];
  return typeof others === 'object' ? others : undefined;
}
