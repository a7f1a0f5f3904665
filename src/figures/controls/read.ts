/** From controls that have passed the schema to those of a `Figure`, and what no schema can say of them. */

import type { Fields } from '../../model/api/unvalidated.ts';
import {
  type Controlled,
  type FigureButton,
  type FigureSlider,
  type FigureSwitch,
  isPlayable,
} from '../../model/figures/controls.ts';
import type { Figure } from '../../model/figures/figure.ts';
import type { Parsed } from '../../model/figures/parsed.ts';
import { namespaceFlagOf } from '../../model/protocol/command-line.ts';
import { type Step, variablesIn } from '../../model/steps/steps.ts';
import { sh } from '../../model/text/shell-word.ts';
import type { Complaint } from '../../runs/schema/check.ts';
import { without } from '../files.ts';
import { listed } from '../spellers.ts';
import { TEXT } from '../text.ts';
import { pathOfControl, setsRate } from './spelling.ts';
import { variablesOf } from './values.ts';

type Written<Control, Optional extends keyof Control> = Omit<Control, 'path' | Optional> &
  Partial<Pick<Control, Optional>>;

export interface WrittenControls {
  readonly button?: readonly (Written<FigureButton, 'run'> & { readonly exec?: string })[];
  readonly switch?: readonly Written<FigureSwitch, 'start'>[];
  readonly slider?: readonly Written<FigureSlider, 'start'>[];
  readonly interactive?: boolean;
}

interface Context {
  /** The figure before its short forms were spelled out. */
  readonly fields: Fields;
  readonly namespace: string;
  /** These give files the names that they have on the laptop. */
  steps(list?: readonly Step[]): Step[];
  manifests(list?: readonly string[]): string[];
}

function execIn(namespace: string, command: string): string {
  const start = sh`kubectl exec $pod ${namespaceFlagOf(namespace)}`;
  return `${start} -- ${/[|&;<>*]/.test(command) ? sh`sh -c ${command}` : command}`;
}

function withRates(run: readonly Step[], slider: unknown): Step[] {
  const written = listed((slider as Fields).run);
  return run.map((step, i) =>
    setsRate(written[i]) ? { users: { ...Object(step).users, perSecond: '$value' } } : step,
  );
}

export function controlsIn(written: WrittenControls, { fields, namespace, steps, manifests }: Context): Controlled {
  const { button: buttons = [], switch: switches = [], slider: sliders = [], interactive } = written;
  return {
    interactive,
    buttons: buttons.map(({ label, run, exec = '' }, i) => ({
      label,
      path: pathOfControl('button', fields.button, i),
      run: run ? steps(run) : [execIn(namespace, exec)],
    })),
    switches: switches.map((toggle, i) => ({
      ...toggle,
      path: pathOfControl('switch', fields.switch, i),
      start: toggle.start ?? true,
      manifest: toggle.manifest && manifests(toggle.manifest),
      prepare: toggle.prepare && steps(toggle.prepare),
      on: toggle.on && steps(toggle.on),
      off: toggle.off && steps(toggle.off),
    })),
    sliders: sliders.map((slider, i) => ({
      ...slider,
      path: pathOfControl('slider', fields.slider, i),
      start: slider.start ?? slider.from,
      run: slider.run && withRates(steps(slider.run), listed(fields.slider)[i]),
    })),
  };
}

export function* ofControls(figure: Figure, manifests: Parsed): Generator<Complaint> {
  const { switches, sliders, captions, run, until, task } = figure;
  for (const toggle of switches) yield* ofSwitch(figure, toggle);
  for (const slider of sliders) yield* ofSlider(figure, slider, manifests);
  for (const { path, when, switch: position } of captions) {
    if (position !== undefined && switches.length === 0) yield [path, TEXT.noSwitch];
    if (when === 'end' && isPlayable(figure) && !run?.length && !until && !task) yield [path, TEXT.controls.noEnd];
  }
}

function* ofSwitch(figure: Figure, { path, field, manifest, prepare, on, off }: FigureSwitch): Generator<Complaint> {
  const restarts = field ?? manifest ?? prepare;
  if (restarts && (on ?? off)) yield [path, TEXT.controls.bothKinds];
  else if ((on === undefined) !== (off === undefined)) yield [path, TEXT.controls.onAndOff];
  else if (!restarts && !on) yield [path, TEXT.idleSwitch];
  yield* ofFields(figure, path, field ?? []);
}

function* ofSlider(figure: Figure, slider: FigureSlider, manifests: Parsed): Generator<Complaint> {
  const { path, name, field, rest, from, to, start, run } = slider;
  const others = figure.sliders.slice(0, figure.sliders.indexOf(slider)).map((one) => one.name);
  const taken = ['pod', 'node', 'service', 'entry', 'target', 'value', ...Object.keys(figure.let), ...others];
  if (name !== undefined && taken.includes(name)) yield [`${path}.name`, TEXT.controls.nameTaken(name)];
  if (run && (field ?? rest)) yield [path, TEXT.controls.bothKinds];
  yield* ofFields(figure, path, [field ?? [], rest ?? []].flat());
  if (!(from < to && start >= from && start <= to)) yield [path, TEXT.sliderRange];
  const variables = [...variablesOf(figure, slider), ...(run ? ['value'] : [])];
  const uses = variablesIn(run ?? [{ ...figure, text: '', files: {} }, manifests.documents]);
  if (!field && !variables.some((variable) => uses.some((use) => use.startsWith(variable))))
    yield [path, variables.includes('value') ? TEXT.unusedSlider : TEXT.controls.needsName];
}

function* ofFields({ files }: Figure, path: string, fields: readonly string[]): Generator<Complaint> {
  for (const field of fields)
    if (Object.values(files).every((manifest) => without(manifest, field) === undefined))
      yield [`${path}.field`, TEXT.noField(field)];
}
