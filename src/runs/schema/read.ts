/** What the readers of lessons, figures and labs share: from a YAML text and its schema to a value, or to mistakes by line. */
import { readYaml } from '../../engine/api/read-yaml.ts';
import { lineOfField, type YamlDocument } from '../../engine/api/yaml.ts';
import { completed, FaultError } from '../../engine/inputs/faults/catalogue.ts';
import { checkOptions } from '../../engine/setup/options.ts';
import type { Fault } from '../../model/state/faults.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import type { TextMistake } from '../../model/text/mistake.ts';
import { VERSION } from './actions.ts';
import { type Complaint, complaintsOf } from './check.ts';
import { fieldOf, formOf, type Schema, typeOf } from './forms.ts';
import { longFormOf } from './short-actions.ts';
import { TEXT } from './text.ts';

const MOST_MISTAKES = 12;

export interface Mistake {
  /** From 1. */
  readonly line: number;
  /** Where, what, and what would be right. */
  readonly message: string;
  /** The same without the line. */
  readonly what: string;
}

/** Reads a file that describes a cluster, such as a lab's settings. `name` stands for the file in a message. */
export function readAgainst<Value extends { readonly cluster?: ClusterOptions }>(
  text: string,
  schema: Schema,
  name: string,
): { readonly value: Value } | { readonly mistakes: readonly Mistake[] } {
  const read = documentsIn(text);
  if ('mistakes' in read) return read;
  const given = read.documents[0]?.value ?? null;
  const ofForm = [...complaintsOf(given, schema, '', name)];
  const value = (ofForm.length > 0 ? {} : spelledOut(given, schema)) as Value;
  const mistakes = mistakesIn({ value, line: 1, text }, [...ofForm, ...ofCluster(value.cluster)]);
  return mistakes.length === 0 ? { value } : { mistakes };
}

export function documentsIn(
  text: string,
): { readonly documents: readonly YamlDocument[] } | { readonly mistakes: readonly Mistake[] } {
  const { documents, mistake } = readYaml(text);
  return mistake === undefined ? { documents } : { mistakes: [notYaml(mistake)] };
}

/** The line of a text in which a field such as `stops[2].until` stands. */
export const lineIn = (text: string, path: string): number => lineOfField({ value: null, line: 1, text }, path);

export const mistakeAt = (line: number, what: string): Mistake => ({ line, message: TEXT.at(line, what), what });

const notYaml = ({ line, cause, isCertain }: TextMistake): Mistake =>
  mistakeAt(line, TEXT.notYaml(cause, isCertain === true));

export const mistakesIn = (document: YamlDocument, complaints: readonly Complaint[]): Mistake[] =>
  complaints.slice(0, MOST_MISTAKES).map(([path, what]) => mistakeAt(lineOfField(document, path), what));

/** A valid value, with the long form of each action in it, and each version as a text. */
export function spelledOut(value: unknown, schema: Schema | undefined): unknown {
  if (schema?.title === 'action') return longFormOf(value);
  if (schema === VERSION) return String(value);
  const form = schema && formOf(schema, typeOf(value));
  if (form?.items) return (value as unknown[]).map((item) => spelledOut(item, form.items));
  if (form?.properties === undefined) return value;
  return Object.fromEntries(
    Object.entries(value as object).map(([name, field]) => [name, spelledOut(field, fieldOf(form, name))]),
  );
}

export function* ofCluster(cluster: ClusterOptions = {}): Generator<Complaint> {
  try {
    checkOptions(cluster);
  } catch (error) {
    yield ['cluster', `${(error as Error).message}.`];
  }
}

/** What the engine would refuse a fault for in any cluster. */
export function ofFault(fault: Fault): string | undefined {
  try {
    completed(fault);
    return undefined;
  } catch (error) {
    if (error instanceof FaultError) return `${error.message}.`;
    throw error;
  }
}
