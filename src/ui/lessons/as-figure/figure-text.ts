/** "Copy as a figure": the Markdown of a figure that leads to the picture on the screen. */

import { dump, loadAll } from 'js-yaml';
import type { ActionsOfRun } from '../../../lessons/format/calls.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { mapTexts, stringsIn, valuesOfField } from '../../../model/api/unvalidated.ts';
import { ADD_ONS } from '../../../model/figures/figure.ts';
import type { Finding, Step } from '../../../model/steps/steps.ts';
import type { UsersSpec } from '../../../model/views/users.ts';
import { manifestOf } from '../../../scene/figure/add-ons.ts';
import { commandOf } from '../../../scene/kit/sheet/acts.ts';

type Action = ActionsOfRun['actions'][number];

/** Acts that are so close have come from one click. */
const TOGETHER_MS = 500;
/** Of a longer pause between two actions, a figure keeps this much. */
const LONGEST_PAUSE_S = 60;
/** They belong to the page, and not to the picture. */
const OF_PAGE = /^(command|preparing|tried\/.*)$/;

const objectsIn = (text: string): Partial<KubernetesObject>[] => (loadAll(text) as object[]).filter(Boolean);
const identityOf = ({ kind, metadata }: Partial<KubernetesObject>): string =>
  `${kind} ${metadata?.namespace} ${metadata?.name}`;
const yamlOf = (value: unknown, flowLevel: number): string =>
  dump(JSON.parse(JSON.stringify(value)), { lineWidth: -1, flowLevel });

/** Without the add-ons, which a figure installs by name, and the commands that only look, unless the picture shows one. */
function ownOf(actions: readonly Action[], shownCommand?: string): { own: Action[]; install: string[] } {
  const usual = ADD_ONS.filter((name) => name !== 'ingress-nginx-on-worker');
  const addOns = new Map(usual.flatMap((name) => objectsIn(manifestOf(name)).map((one) => [identityOf(one), name])));
  const install = new Set<string>();
  const own = actions.flatMap((action): Action[] => {
    const { step } = action;
    if (typeof step === 'string') return action.leavesNoTrace && step !== shownCommand ? [] : [action];
    if ('act' in step) return [{ ...action, step: commandOf(step.act) ?? step }];
    if (!('apply' in step)) return [action];
    const all = objectsIn(step.apply);
    const objects = all.filter((one) => !addOns.has(identityOf(one)));
    if (objects.length === all.length) return [action];
    const installed = all.filter((object) => !objects.includes(object));
    for (const one of installed) install.add(addOns.get(identityOf(one)) as string);
    // The figure's users come in where those of the run did.
    const isOnWorker = valuesOfField(installed, 'kubernetes.io/hostname').includes('kind-worker');
    if (isOnWorker && install.delete('ingress-nginx')) install.add('ingress-nginx-on-worker');
    return objects.length === 0
      ? []
      : [{ ...action, step: { apply: objects.map((one) => yamlOf(one, -1)).join('---\n') } }];
  });
  return { own, install: [...install] };
}

const usersOf = ({ step }: Action): UsersSpec | 'stop' | undefined =>
  typeof step === 'object' && 'users' in step ? step.users : undefined;

/** With the pauses between them. */
const inTurn = (actions: readonly Action[]): Step[] =>
  actions.flatMap(({ at, step, hasFailed }, i) => {
    const pause = Math.min(LONGEST_PAUSE_S, Math.floor((at - (actions[i - 1]?.at ?? at)) / 1000));
    return [
      ...(pause > 0 ? [`sleep ${pause}`] : []),
      hasFailed && !`${step}`.includes('\n') ? `${step} || true` : step,
    ];
  });

/** A pod's generated name is another one in the figure, so any pod of the same workload takes its place. */
function withoutGeneratedNames(fields: object, pods: ActionsOfRun['pods']): [object, Record<string, Finding>] {
  const names: Record<string, Finding> = {};
  let rest = fields;
  for (const { name, namespace } of pods) {
    const app = name.replace(/(-[b-df-hj-np-tv-z2-9]{6,10})?-\w{5}$/, '');
    const variable = `pod${Object.keys(names).length + 1}`;
    // A sender of requests can be named by its workload.
    rest = mapTexts(rest, (text) => (text === `Pod/${namespace}/${name}` ? `${app}.${namespace}` : text));
    if (!stringsIn(rest).some((text) => text.includes(name))) continue;
    names[variable] = {
      pods: 'all',
      namespace,
      where: { 'metadata.name': { contains: `${app}-` } },
      take: 'metadata.name',
    };
    rest = mapTexts(rest, (text) => text.replaceAll(name, () => `$${variable}`));
  }
  return [rest, names];
}

/** What the reader has done last in the picture is what the figure runs, and all before that prepares it. */
export function figureText(run: ActionsOfRun, view: string, choices: Readonly<Record<string, string>>): string {
  const { own, install } = ownOf(run.actions, choices.command);
  const lastAt = choices.command === undefined ? Number.POSITIVE_INFINITY : (own.at(-1)?.at ?? 0) - TOGETHER_MS;
  const before = own.filter(({ at, hasFailed }) => at < lastAt && !hasFailed);
  const flows = new Map<string | undefined, UsersSpec>();
  for (const users of before.map(usersOf))
    if (users === 'stop') flows.clear();
    else if (users !== undefined && users.times === undefined)
      flows.set(users.name, { from: 'outside', name: 'users', ...users });
  const [first, ...others] = before.filter((one) => usersOf(one) === undefined);
  const manifest = typeof first?.step === 'object' && 'apply' in first.step ? first.step.apply : undefined;
  const last = own
    .filter(({ at }) => at >= lastAt)
    .map((one) => {
      const users = usersOf(one);
      return typeof users === 'object'
        ? { ...one, step: { users: { from: 'outside', name: 'users', ...users } } }
        : one;
    });
  const fields = {
    prepare: inTurn(manifest === undefined && first ? [first, ...others] : others),
    users: [...flows.values()],
    run: inTurn(last),
  };
  const [actions, names] = withoutGeneratedNames(fields, run.pods);
  const { seed, ...cluster } = run.cluster;
  const head = {
    view,
    cluster: seed === 1 ? cluster : run.cluster,
    install,
    choices: Object.fromEntries(Object.entries(choices).filter(([name]) => !OF_PAGE.test(name))),
  };
  const written = Object.entries({ ...head, let: names, ...actions, manifest }).flatMap(([key, value]) => {
    if (Object.keys(value ?? {}).length === 0) return [];
    const flowLevel = key === 'users' || key === 'let' ? 2 : 3;
    return yamlOf({ [key]: value }, key in head ? 1 : flowLevel);
  });
  const text = written.join('');
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}orrery\n${text}${fence}\n`;
}
