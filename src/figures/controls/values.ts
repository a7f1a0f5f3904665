/** What the values of its switches and sliders make of a figure. */
import type { KubernetesObject } from '../../model/api/object.ts';
import {
  type Controlled,
  type FigureSlider,
  type FigureSwitch,
  firstValueOf,
  isLive,
  isSlider,
  listOfValues,
  type Setting,
  settingsOf,
  type Values,
} from '../../model/figures/controls.ts';
import type { Figure } from '../../model/figures/figure.ts';
import { keyOf } from '../../model/objects/keys.ts';
import type { Files, Step } from '../../model/steps/steps.ts';
import { withDemo } from '../architecture.ts';
import { withUsualRun } from '../defaults.ts';
import { objectsIn, withField, without, withoutObjects, withUnitOf } from '../files.ts';

/** The figure as it begins with these values, which become the `start` of its settings. */
export function figureAt(written: Figure, values: Values | undefined = firstValueOf(written)): Figure {
  if (written.parts) return withDemo(written, values);
  const list = listOfValues(values);
  const { switches, sliders } = written;
  let figure: Figure = {
    ...written,
    switches: switches.map((toggle, i) => ({ ...toggle, start: list[i] === 1 })),
    sliders: sliders.map((slider, i) => ({ ...slider, start: list[switches.length + i] ?? slider.start })),
  };
  for (const setting of settingsOf(figure).filter((one) => !isLive(one)))
    figure = isSlider(setting) ? slid(figure, setting) : switched(figure, setting);
  return withUsualRun(figure);
}

/** Outside a slider's own actions, `$value` belongs to the first slider that has no other use, or else to the first. */
export function variablesOf({ sliders }: Controlled, { name, path }: FigureSlider): string[] {
  const owner = sliders.find((one) => !(one.name ?? one.field ?? one.run)) ?? sliders[0];
  return [...(name ? [name] : []), ...(owner?.path === path ? ['value'] : [])];
}

/** A unit may follow a variable, as in `$valueMi`, and a variable that stands alone becomes a number. */
export function withValue<Data>(data: Data, variables: readonly string[], value: number): Data {
  if (variables.length === 0) return data;
  const uses = new RegExp(`\\$(${variables.join('|')})(?![a-z]{3})`, 'g');
  const inText = (text: string): string => text.replace(uses, `${value}`);
  const filled = (part: unknown): unknown => {
    if (typeof part === 'string') return variables.some((name) => part === `$${name}`) ? value : inText(part);
    if (Array.isArray(part)) return part.map(filled);
    if (typeof part !== 'object' || part === null) return part;
    return Object.fromEntries(Object.entries(part).map(([key, inner]) => [inText(key), filled(inner)]));
  };
  return filled(data) as Data;
}

/** What a setting does to the running cluster when it gets this value, and where that is written. */
export function actionsAt(setting: Setting, value: number): { readonly path: string; readonly steps: readonly Step[] } {
  if (!isSlider(setting)) {
    const position = value === 1 ? 'on' : 'off';
    return { path: `${setting.path}.${position}`, steps: setting[position] ?? [] };
  }
  const steps = withValue(setting.run ?? [], ['value', setting.name ?? 'value'], value);
  return {
    path: `${setting.path}.run`,
    steps: steps.map((step) => (Object(step).users?.perSecond === 0 ? { users: 'stop' } : step)),
  };
}

/** The actions that make the first frame agree with a setting. A command may find that there is nothing to do. */
export function firstActions(setting: Setting): ReturnType<typeof actionsAt> {
  const { path, steps } = actionsAt(setting, Number(setting.start));
  const lenient = (step: Step): Step => {
    if (typeof step === 'string') return /[\n#]/.test(step.trim()) ? `${step.trim()}\ntrue` : `${step.trim()} || true`;
    return 'wait' in step ? { write: {} } : step;
  };
  return { path, steps: steps.map(lenient) };
}

const changed = ({ files }: Figure, change: (text: string, name: string) => string | undefined): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, change(text, name) ?? text]));

function slid(figure: Figure, slider: FigureSlider): Figure {
  const { field, rest, name, start: value } = slider;
  const set = (text: string, path: string | undefined, to: number): string =>
    (path && withField(text, path, (old) => withUnitOf(old, to))) ?? text;
  const files = changed(figure, (text) => set(set(text, field, value), rest, Math.max(0, 100 - value)));
  return {
    ...withValue({ ...figure, files }, variablesOf(figure, slider), value),
    text: figure.text,
    sliders: withValue(figure.sliders, name ? [name] : [], value),
  };
}

function switched(figure: Figure, { field = [], manifest: own = [], start: isOn }: FigureSwitch): Figure {
  const identity = ({ kind, metadata }: Partial<KubernetesObject>): string =>
    keyOf(`${kind}`, metadata?.namespace ?? 'default', `${metadata?.name}`);
  const replaced = own.flatMap((name) => objectsIn(figure.files[name] ?? '')).map(identity);
  const files = changed(figure, (text, name) => {
    if (!isOn) return field.reduce((rest, one) => without(rest, one) ?? rest, text);
    return figure.manifest.includes(name)
      ? withoutObjects(text, (object) => replaced.includes(identity(object)))
      : text;
  });
  const isThere = (name: string): boolean => files[name] !== '';
  return {
    ...figure,
    files,
    manifest: [...figure.manifest, ...(isOn ? own : [])].filter(isThere),
    run: figure.run?.map((step) =>
      typeof step === 'object' && 'apply' in step && !isThere(step.apply) ? { write: {} } : step,
    ),
  };
}
