/** Spells out a figure's short forms, so that the schema of lessons can check the rest. */

import { type Fields, isFields } from '../model/api/unvalidated.ts';
import type { Complaint } from '../runs/schema/check.ts';
import { longFormOf } from '../runs/schema/short-actions.ts';
import { controlSpellers } from './controls/spelling.ts';
import { flowsIn, OWN_TARGET } from './flows.ts';
import { COUNTERS, conditionOf, counterOf } from './phrases.ts';
import { each, listed, type Speller } from './spellers.ts';
import { TEXT } from './text.ts';

export interface SpelledOut {
  readonly fields: Fields;
  /** Where each caption stands in the text. */
  readonly captionPaths: readonly string[];
  readonly complaints: readonly Complaint[];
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
    if (isFields(value)) {
      const inner = ['any', 'not'].filter((key) => key in value);
      return { ...value, ...Object.fromEntries(inner.map((key) => [key, condition(value[key], `${path}.${key}`)])) };
    }
    if (typeof value !== 'string') return value;
    return conditionOf(value, namespace) ?? wrong(path, TEXT.phrase(value.slice(0, 60)), { pods: 'all' });
  };
  const flows = (value: unknown, path: string): unknown[] =>
    (value === 'none' ? [] : listed(value)).flatMap((one, i) => {
      if (typeof one === 'object') return [one];
      const at = Array.isArray(value) ? `${path}[${i}]` : path;
      return flowsIn(`${one}`) ?? [wrong(at, TEXT.flow(`${one}`.slice(0, 60)), {})];
    });
  // The schema of lessons wants a target.
  const users: Speller = (value, path) => {
    const [flow, other] = value === 'stop' ? [value] : flows(value, path);
    if (other !== undefined) wrong(path, TEXT.oneFlow, {});
    return isFields(flow) ? { to: OWN_TARGET, ...flow } : flow;
  };
  const steps: Speller = (value, path) =>
    (value === 'none' ? [] : listed(value)).map((step, i) =>
      each(longFormOf(step, namespace), `${path}[${i}]`, { wait: condition, users }),
    );
  // A sentence among the actions becomes a caption, and an action that does nothing keeps its place.
  const said: [path: string, caption: unknown][] = [];
  const told =
    (list: string): Speller =>
    (value, path) =>
      (steps(value, path) as unknown[]).map((step, i) => {
        if (!isFields(step) || !('say' in step)) return step;
        const caption = each(step, `${path}[${i}]`, { look: names }) as Fields;
        said.push([`${list}[${i}]`, { ...caption, when: list === 'run' && i === 0 ? 'start' : 'run' }]);
        return { write: {} };
      });
  const names: Speller = (value) => (typeof value === 'string' ? value.split(/\s*,\s*/) : value);
  const when: Speller = (value, path) =>
    value === 'start' || value === 'throughout' || value === 'end' ? value : condition(value, path);
  const captions: Speller = (value, path) => {
    if (typeof value === 'string') return captions({ throughout: value }, path);
    const entries = Object.entries(Object(value));
    captionPaths.push(...entries.map(([key]) => `${path}[${key}]`));
    if (Array.isArray(value)) return value.map((one, i) => each(one, `${path}[${i}]`, { when, look: names }));
    if (!isFields(value)) return value;
    return entries.map(([key, said]) => {
      const [, phrase = key, position] = /^(?!output )(.+?),? (on|off)$/.exec(key) ?? [];
      const own = isFields(said) ? (each(said, `${path}[${key}]`, { look: names }) as Fields) : { say: said };
      return { when: when(phrase, `${path}[${key}]`), ...(position && { switch: position === 'on' }), ...own };
    });
  };
  const counter: Speller = (value, path) => {
    if (typeof value !== 'string') return value;
    const known = Object.keys(COUNTERS).map((one) => `"${one}"`);
    const what = TEXT.counter(value.slice(0, 60), known.join(', '));
    return counterOf(value, namespace) ?? wrong(path, what, counterOf('pods', namespace));
  };
  const fields = each(written, '', {
    manifest: listed,
    height: listed,
    prepare: steps,
    run: told('run'),
    until: condition,
    captions,
    counter,
    users: flows,
    traffic: flows,
    look: names,
    hide: names,
    layers: (value, path) => (value === 'none' ? [] : names(value, path)),
    install: (value, path) => (value === 'none' ? [] : names(value, path)),
    choices: (value) =>
      isFields(value) ? Object.fromEntries(Object.entries(value).map(([key, one]) => [key, `${one}`])) : value,
    fields: (value, path) =>
      isFields(value) ? Object.fromEntries(Object.entries(value).map(([key, one]) => [key, names(one, path)])) : value,
    show: (value) => (typeof value === 'string' ? value.split(/[\s,]+/) : value),
    ...controlSpellers({ names, steps, told }),
    task: (value, path) => each(value, path, { until: condition, solution: steps }),
  }) as Fields;
  if (said.length > 0 && Array.isArray(fields.captions ?? [])) {
    fields.captions = [...((fields.captions ?? []) as unknown[]), ...said.map(([, caption]) => caption)];
    captionPaths.push(...said.map(([path]) => path));
  }
  return { fields, captionPaths, complaints };
}
