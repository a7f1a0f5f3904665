/** Spells out a figure's short forms, so that the schema of lessons can check the rest. */
import type { Complaint } from '../lessons/check.ts';
import { typeOf } from '../lessons/schema/forms.ts';
import { COUNTERS, conditionOf, counterOf } from './phrases.ts';
import { TEXT } from './text.ts';

export type Fields = Record<string, unknown>;

export interface SpelledOut {
  readonly fields: Fields;
  /** Where each caption stands in the text. */
  readonly captionPaths: readonly string[];
  readonly complaints: readonly Complaint[];
}

const isFields = (value: unknown): value is Fields => typeOf(value) === 'object';
const listed = (value: unknown): unknown[] => (Array.isArray(value) ? value : [value]);

type Speller = (value: unknown, path: string) => unknown;

/** The same fields, with those that are there changed by their spellers. */
function each(value: unknown, path: string, spellers: Readonly<Record<string, Speller>>): unknown {
  if (!isFields(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      inner !== null && Object.hasOwn(spellers, key) ? spellers[key]?.(inner, `${path}[${key}]`) : inner,
    ]),
  );
}

export function spellOut(written: Fields, namespace: string): SpelledOut {
  const complaints: Complaint[] = [];
  const captionPaths: string[] = [];
  const wrong = (path: string, what: string, placeholder: unknown): unknown => {
    complaints.push([path, what]);
    return placeholder;
  };
  const condition: Speller = (value, path) => {
    if (Array.isArray(value)) return value.map((one, i) => condition(one, `${path}[${i}]`));
    if (typeof value !== 'string') return value;
    return conditionOf(value, namespace) ?? wrong(path, TEXT.phrase(value.slice(0, 60)), { pods: 'all' });
  };
  const steps: Speller = (value, path) =>
    listed(value).map((step, i) => each(step, `${path}[${i}]`, { wait: condition }));
  const when: Speller = (value, path) => (value === 'start' || value === 'end' ? value : condition(value, path));
  const captions: Speller = (value, path) => {
    if (typeof value === 'string') return captions({ start: value }, path);
    const entries = Object.entries(Object(value));
    captionPaths.push(...entries.map(([key]) => `${path}[${key}]`));
    if (Array.isArray(value)) return value.map((one, i) => each(one, `${path}[${i}]`, { when }));
    return isFields(value) ? entries.map(([key, say]) => ({ when: when(key, `${path}[${key}]`), say })) : value;
  };
  const traffic: Speller = (value, path) => {
    if (typeof value === 'object') return value;
    const perSecond = Number(/^([\d.]+)( ?\/ ?s)?$/.exec(`${value}`)?.[1]);
    return perSecond >= 0.1 && perSecond <= 100 ? { perSecond } : wrong(path, TEXT.rate(`${value}`.slice(0, 60)), {});
  };
  const counter: Speller = (value, path) =>
    typeof value !== 'string'
      ? value
      : (counterOf(value, namespace) ??
        wrong(
          path,
          TEXT.counter(
            value.slice(0, 60),
            Object.keys(COUNTERS)
              .map((one) => `"${one}"`)
              .join(', '),
          ),
          counterOf('pods', namespace),
        ));
  const fields = each(written, '', {
    ...{ manifest: listed, height: listed, prepare: steps, run: steps, until: condition, captions, traffic, counter },
    show: (value) => (typeof value === 'string' ? value.split(/[\s,]+/) : value),
    switch: (value, path) => each(value, path, { prepare: steps }),
    button: (value, path) => each(value, path, { run: steps }),
    task: (value, path) => each(value, path, { until: condition, solution: steps }),
  }) as Fields;
  return { fields, captionPaths, complaints };
}
