/** The short forms of a figure's controls. Each kind may be written once or as a list, and becomes a list. */

import { type Fields, isFields } from '../../model/api/unvalidated.ts';
import { FILE_NAME } from '../files.ts';
import { each, listed, type Speller } from '../spellers.ts';

interface Spellers {
  readonly names: Speller;
  readonly steps: Speller;
  /** For actions among which sentences may stand. It takes the path of their list. */
  told(list: string): Speller;
}

export type ControlKey = 'button' | 'switch' | 'slider';

/** `switch: [preStop, readinessProbe]` is one switch for two fields. */
const isSeveral = (written: unknown): written is unknown[] => Array.isArray(written) && written.some(isFields);

export const pathOfControl = (key: ControlKey, written: unknown, index: number): string =>
  isSeveral(written) ? `${key}[${index}]` : key;

/** The path in the text for a path in the lists. */
export const writtenPath = (fields: Fields, path: string): string =>
  path.replace(/^\[(button|switch|slider)\]\[(\d+)\]/, (_, key: ControlKey, index: string) =>
    pathOfControl(key, fields[key], Number(index)),
  );

/** `switch: preStop, readinessProbe` or `switch: ./policies.yaml`. */
function switchOf(names: readonly string[]): Fields {
  const manifest = names.filter((name) => FILE_NAME.test(name));
  const field = names.filter((name) => !manifest.includes(name));
  const label = names.map((name) => name.replace(/.*\//, '').replace(FILE_NAME, '')).join(' and ');
  return { label: label.slice(0, 40), ...(field.length > 0 && { field }), ...(manifest.length > 0 && { manifest }) };
}

/** The YAML of Kubernetes reads the keys `on` and `off` as booleans. */
const withPositions = ({ true: on, false: off, ...rest }: Fields): Fields => ({
  ...rest,
  ...(on !== undefined && { on }),
  ...(off !== undefined && { off }),
});

const RATE = /\$value(?= ?\/ ?s\b)/;

/** Whether an action, as it is written, sends requests at the rate of its slider. */
export const setsRate = (step: unknown): boolean => isFields(step) && listed(step.users).some(hasRate);

const hasRate = (flow: unknown): boolean => (isFields(flow) ? flow.perSecond === '$value' : RATE.test(`${flow}`));

/** The schema wants a rate to be a number. `controlsIn` puts the variable back. */
function withSomeRate(step: unknown): unknown {
  if (!isFields(step) || !setsRate(step)) return step;
  const atSomeRate = (flow: unknown): unknown =>
    isFields(flow) ? { ...flow, perSecond: 1 } : `${flow}`.replace(RATE, '1');
  return { ...step, users: Array.isArray(step.users) ? step.users.map(atSomeRate) : atSomeRate(step.users) };
}

export function controlSpellers({ names, steps, told }: Spellers): Record<ControlKey, Speller> {
  const all =
    (key: ControlKey, spell: Speller): Speller =>
    (written) =>
      (isSeveral(written) ? written : [written]).map((one, i) => spell(one, pathOfControl(key, written, i)));
  return {
    button: all('button', (value, path) => each(value, path, { run: told(`${path}.run`) })),
    slider: all('slider', (value, path) =>
      each(value, path, { run: (run, at) => told(`${path}.run`)(listed(run).map(withSomeRate), at) }),
    ),
    switch: all('switch', (value, path) => {
      const written = isFields(value) ? withPositions(value) : switchOf(listed(names(value, path)).map(String));
      const own = each(written, path, {
        field: names,
        manifest: listed,
        prepare: steps,
        on: told(`${path}.on`),
        off: told(`${path}.off`),
      }) as Fields;
      const { label } = switchOf([own.field ?? [], own.manifest ?? []].flat().map(String));
      return { ...(label !== '' && { label }), ...own };
    }),
  };
}
