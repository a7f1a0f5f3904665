/** A figure is the short form of a lesson. This is the long one. */
import type { KubernetesObject } from '../model/api/object.ts';
import type { Figure, FigureSwitch } from '../model/figures/figure.ts';
import type { Files, Finding, Lesson, Step, Stop } from '../model/lessons/lesson.ts';
import { keyOf } from '../model/objects/keys.ts';
import type { UsersSpec } from '../model/views/users.ts';
import { manifestOf } from '../scene/figure/add-ons.ts';
import { withUsualRun } from './defaults.ts';
import { objectsIn, withField, without, withoutObjects, withUnitOf } from './files.ts';
import { completed } from './flows.ts';

/** The figure as it is for one value of its switch or slider. */
export function figureAt(figure: Figure, value: number | undefined): Figure {
  const { switch: toggle, slider } = figure;
  if (toggle !== undefined) return withUsualRun(switched(figure, toggle, value === 1));
  if (slider === undefined) return withUsualRun(figure);
  const set = (text: string, field: string | undefined, to: number): string =>
    (field && withField(text, field, (old) => withUnitOf(old, to))) ?? text;
  const files = changed(figure, (text) =>
    set(set(text, slider.field, value ?? 0), slider.rest, Math.max(0, 100 - (value ?? 0))),
  );
  const withValue = JSON.stringify({ ...figure, files }).replace(/"\$value"|\$value/g, `${value}`);
  return withUsualRun({ ...JSON.parse(withValue), text: figure.text });
}

const changed = ({ files }: Figure, change: (text: string, name: string) => string | undefined): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, change(text, name) ?? text]));

function switched(figure: Figure, toggle: FigureSwitch, isOn: boolean): Figure {
  const { field = [], manifest: own = [] } = toggle;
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
  const captions = figure.captions.filter(({ when, switch: position }, _, all) => {
    if (when === 'run') return position !== !isOn;
    if (position !== undefined) return position === isOn;
    return !all.some((other) => other.switch === isOn && JSON.stringify(other.when) === JSON.stringify(when));
  });
  return {
    ...{ ...figure, files, captions, manifest: [...figure.manifest, ...(isOn ? own : [])].filter(isThere) },
    run: figure.run?.map((step) =>
      typeof step === 'object' && 'apply' in step && !isThere(step.apply) ? { write: {} } : step,
    ),
    switch: { ...toggle, prepare: isOn ? toggle.prepare : undefined },
  };
}

export const faultsOf = ({
  prepare,
  run = [],
  button,
}: Figure): { readonly kind: string; readonly target?: unknown }[] =>
  [...prepare, ...run, ...(button?.run ?? [])].flatMap((step) =>
    typeof step === 'object' && 'break' in step ? step.break : [],
  );

/** Users who came in by a machine that the figure breaks would lose all their requests, whatever the pods do. */
function sparedBy(figure: Figure): Finding['where'] {
  const { workers, zones = [] } = figure.cluster;
  const targets = faultsOf(figure).map(({ target }) => `${target}`);
  const spared = zones.filter((zone) => !targets.includes(zone));
  if (workers === 0) return undefined;
  if (targets.some((target) => /^[\w-]*control-plane/.test(target))) return { 'metadata.name': { contains: 'worker' } };
  return spared.length > 0 && spared[0] !== zones[0]
    ? { 'metadata.labels.topology.kubernetes.io/zone': { oneOf: spared } }
    : undefined;
}

/** `$pod`, `$node` and `$service` need no `let`. `$entry` is the node from which the users reach a Service. */
function usualNames(figure: Figure): Record<string, Finding> {
  const { namespace, show } = figure;
  const shown = show.map((part) => /^(?:service|svc)\/(.+)/.exec(part)?.[1]).find(Boolean);
  const take = 'metadata.name';
  return {
    pod: { pods: 'all', namespace, take },
    node: { pods: 'all', namespace, take: 'spec.nodeName' },
    service: { objects: 'Service', namespace, where: { [take]: shown ?? { not: 'kubernetes' } }, take },
    entry: { objects: 'Node', where: sparedBy(figure), take },
  };
}

/** With all that their flows of requests leave unsaid. */
export const withFlows = (figure: Figure, steps: readonly Step[] = []): Step[] =>
  steps.map((step) =>
    typeof step === 'object' && 'users' in step && step.users !== 'stop'
      ? { users: completed(figure, step.users) }
      : step,
  );

const namesFor = (figure: Figure, ...parts: unknown[]): Stop['let'] =>
  Object.fromEntries(
    Object.entries({ ...usualNames(figure), ...figure.let }).filter(([name]) =>
      new RegExp(`\\$${name}\\b`).test(JSON.stringify(parts)),
    ),
  );

function prepared(figure: Figure, name: string, steps: readonly Step[] = []): Stop[] {
  const prepare = withFlows(figure, steps);
  return steps.length === 0
    ? []
    : [
        { name, let: namesFor(figure, prepare) },
        { name, prepare },
      ];
}

/** The stops that start these users. */
export const stopsForUsers = (figure: Figure, users: Figure['users'] = []): Stop[] =>
  prepared(
    { ...figure, users },
    'users',
    users.map((one) => ({ users: one as UsersSpec })),
  );

/**
 * The name of each stop is the key of the figure that it comes from. All but `run` come before the first frame, and
 * that has one stop for each of its acts.
 */
export function lessonOf(figure: Figure): Lesson {
  const { title, cluster, files, manifest, install, prepare, until, counter, captions, button, task, view } = figure;
  const applying = (texts: readonly string[]): Step[] => texts.map((apply) => ({ apply }));
  const [run, ...moves] = [figure.run, button?.run, task?.solution].map((steps) => withFlows(figure, steps));
  const stops = [
    ...prepared(figure, 'install', applying(install.map(manifestOf))),
    ...prepared(figure, 'manifest', applying(manifest)),
    ...prepared(figure, 'prepare', prepare),
    ...prepared(figure, 'switch.prepare', figure.switch?.prepare),
    ...stopsForUsers(figure, figure.users),
    { name: 'let', let: namesFor(figure, run, moves, until, counter, captions, task, view, figure.look) },
    ...stopsOf(run ?? [], 'run'),
  ];
  return { lesson: 1, title, cluster, files, stops };
}

export const isBeforeFirstFrame = ({ name }: Stop): boolean => !name.startsWith('run[');

/** One stop for each act, because a stop of a lesson cannot wait between two of its acts. */
export const stopsOf = (steps: readonly Step[], path: string): Stop[] =>
  steps.map((step, i) => ({
    name: `${path}[${i}]`,
    ...(typeof step === 'object' && 'wait' in step ? { until: step.wait } : { do: [step] }),
  }));
