import { keysAtEnd } from '../../model/text/yaml-keys.ts';
import { fieldOf, formOf, presentFieldsOf, type Schema } from '../../runs/schema/forms.ts';
import { LESSON_SCHEMA } from './schema/lesson.ts';

export interface Offer {
  readonly label: string;
  /** What is written, when it is more than the label. */
  readonly apply?: string;
  readonly info?: string;
}

/** The fields or values that may stand at the end of a lesson's text, which need not be whole YAML. */
export function offersAfter(text: string): readonly Offer[] {
  const { keys, isValue } = keysAtEnd(text);
  const schema = keys.reduce<Schema | undefined>((outer, key) => {
    const fields = formWithin(outer, 'object');
    return fields && fieldOf(fields, key);
  }, LESSON_SCHEMA);
  const words = formWithin(schema, 'string');
  const values = (words?.enum ?? words?.examples ?? []).map((value) => ({ label: String(value) }));
  if (isValue) return values;
  const fields = presentFieldsOf(formWithin(schema, 'object'));
  return [...fields.map(([label, { description }]) => ({ label, apply: `${label}: `, info: description })), ...values];
}

/** Lists are looked through: an entry has the place of its list. */
const formWithin = (schema: Schema | undefined, type: string): Schema | undefined =>
  schema && (formOf(schema, type) ?? formWithin(formOf(schema, 'array')?.items, type));
