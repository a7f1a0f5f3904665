/** Finds out what a chart's values do, by rendering it again with some of them changed. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { type Fields, fieldsAt, listAt, valueAt } from '../../model/api/unvalidated.ts';
import type { ChartField, ChartValues } from '../../model/drill/survey.ts';
import { rulesOf } from '../../model/network/route-rules.ts';
import { workDone } from '../../model/work.ts';
import { podSpecOf, selectsPodsOf } from './needs.ts';

export interface ChartOptions {
  readonly workloads: readonly {
    readonly workload: KubernetesObject;
    readonly values: ChartValues;
    /** What its value for `policy` renders. Absent if that also relabels pods, so that the policies cannot be tried alone. */
    readonly policies?: Objects;
  }[];
  /** The Ingresses that are turned off. */
  readonly routes: readonly KubernetesObject[];
}

export const NO_OPTIONS: ChartOptions = { workloads: [], routes: [] };

type Objects = readonly KubernetesObject[];

export interface RenderedChart {
  readonly defaults: Fields;
  readonly objects: Objects;
  /** The work of one rendering. */
  readonly cost: number;
  /** The settings are as for `--set`. Undefined if the chart refuses them. */
  renderWith(settings: readonly string[]): Objects | undefined;
}

/** What is not found with so many is left unsaid. */
const MOST_RENDERINGS = 14;
/** The entrances matter most, so the search for them may take this much more work. */
const EXTRA_FOR_ROUTES = 3_000_000;

interface Marker {
  readonly field: ChartField;
  readonly key: RegExp;
  /** Of two values that exclude each other, only the one in use is marked. */
  isUsed?(value: unknown): boolean;
  /** What follows the value's path in a setting that carries a number. */
  mark(number: number): string;
  read(workload: KubernetesObject, all: Objects): unknown;
}

const inContainer = (workload: KubernetesObject, ...path: string[]): unknown =>
  valueAt(listAt(podSpecOf(workload), 'containers')[0], ...path);

/** Each such value gets a number of its own, so one rendering shows which workload it reaches. */
const MARKERS: readonly Marker[] = [
  {
    field: 'replicas',
    key: /(^|\.)(replicas?|replicas?_?Count)$/i,
    mark: (number) => `=${number}`,
    read: (one) => valueAt(one, 'spec', 'replicas'),
  },
  {
    field: 'requests',
    key: /(^|\.)resources$/,
    mark: (number) => `.requests.cpu=${number}m`,
    read: (one) => inContainer(one, 'resources', 'requests', 'cpu'),
  },
  {
    field: 'spread',
    key: /(^|\.)topologySpreadConstraints$/,
    mark: (number) => `[0].maxSkew=${number}`,
    read: (one) => listAt(podSpecOf(one), 'topologySpreadConstraints')[0]?.maxSkew,
  },
  {
    field: 'pre-stop',
    key: /lifecycle(Hooks)?$/i,
    mark: (number) => `.preStop.sleep.seconds=${number}`,
    read: (one) => inContainer(one, 'lifecycle', 'preStop', 'sleep', 'seconds'),
  },
  {
    field: 'budget-rule',
    key: /(pdb|budget)\w*\.(minAvailable|maxUnavailable)$/i,
    isUsed: (value) => value !== '' && value !== null,
    mark: (number) => `=${number}`,
    read(workload, all) {
      const budget = all.find(
        (one) => one.kind === 'PodDisruptionBudget' && selectsPodsOf(valueAt(one, 'spec', 'selector'), workload),
      );
      return valueAt(budget, 'spec', 'minAvailable') ?? valueAt(budget, 'spec', 'maxUnavailable');
    },
  },
];

interface Switch {
  readonly field: ChartField;
  readonly key: RegExp;
  /** How many of the things that it turns on a workload has. */
  count(workload: KubernetesObject, all: Objects): number;
}

const selecting = (kind: string, selector: string, workload: KubernetesObject, all: Objects): Objects =>
  all.filter((one) => one.kind === kind && selectsPodsOf(valueAt(one, 'spec', selector), workload));

const policiesOf = (workload: KubernetesObject, all: Objects): Objects =>
  selecting('NetworkPolicy', 'podSelector', workload, all);

const podLabelsOf = (workload: KubernetesObject | undefined): string =>
  JSON.stringify(valueAt(workload, 'spec', 'template', 'metadata', 'labels'));

const SWITCHES: readonly Switch[] = [
  {
    field: 'storage',
    key: /(persist\w*|pvc|storage)(\.data)?\.enabled?$/i,
    count: (one) =>
      listAt(one, 'spec', 'volumeClaimTemplates').length +
      listAt(podSpecOf(one), 'volumes').filter((volume) => volume.persistentVolumeClaim).length,
  },
  {
    field: 'policy',
    key: /networkPolic(y|ies)\.(enabled?|create)$/i,
    count: (one, all) => policiesOf(one, all).length,
  },
  {
    field: 'budget',
    key: /(pdb|disruptionBudget)\.(enabled?|create)$/i,
    count: (one, all) => selecting('PodDisruptionBudget', 'selector', one, all).length,
  },
];

const INGRESS = /ingress(es)?(\.\w+)?\.(enabled?|create)$/i;

/** Deeper values belong to the configuration of the app itself. */
const DEEPEST = 5;

export const entriesOf = (values: Fields, above: readonly string[] = []): (readonly [path: string, value: unknown])[] =>
  Object.entries(above.length < DEEPEST ? values : {})
    .filter(([key]) => /^[\w-]+$/.test(key))
    .flatMap(([key, value]) => [
      [[...above, key].join('.'), value] as const,
      ...entriesOf(fieldsAt(value), [...above, key]),
    ]);

const isWorkload = ({ kind }: KubernetesObject): boolean => /^(Deployment|StatefulSet|DaemonSet)$/.test(kind);

/** With persistence, a Deployment may become a StatefulSet. */
const twinIn = (all: Objects, { metadata }: KubernetesObject): KubernetesObject | undefined =>
  all.find((one) => isWorkload(one) && one.metadata.name === metadata.name);

const halvesOf = <T>(all: readonly T[]): T[][] =>
  all.length > 1 ? [all.slice(0, all.length >> 1), all.slice(all.length >> 1)] : [];

/** It stops before the count of work reaches `until`. */
export function optionsOf({ defaults, objects, cost, renderWith }: RenderedChart, until: number): ChartOptions {
  const entries = entriesOf(defaults);
  const turnedOff = (key: RegExp): string[] =>
    entries.flatMap(([path, value]) => (value === false && key.test(path) ? path : []));
  let left = MOST_RENDERINGS;
  let limit = until + EXTRA_FOR_ROUTES;
  const render = (settings: readonly string[]): Objects | undefined =>
    settings.length > 0 && left-- > 0 && workDone() + cost <= limit ? renderWith(settings) : undefined;
  /** One setting that the chart refuses must not hide the others. */
  const renderSome = (settings: readonly string[], splits = 2): Objects[] => {
    const all = render(settings);
    return all ? [all] : halvesOf(splits > 0 ? settings : []).flatMap((half) => renderSome(half, splits - 1));
  };
  const on = (path: string): string => `${path}=true`;
  const isIngress = ({ kind }: KubernetesObject): boolean => kind === 'Ingress';
  const ingresses = objects.some(isIngress) ? [] : turnedOff(INGRESS);
  const routesWith = (settings: readonly string[]): Objects => renderSome(settings, 1).flat().filter(isIngress);
  const plain = routesWith(ingresses.map(on));
  // An Ingress that has a rule for each of its hosts leads nowhere until it gets one.
  const hosts = entries.flatMap(([path, value]) =>
    Array.isArray(value) && value.length === 0 && ingresses.some((one) => path === one.replace(/\w+$/, 'hosts'))
      ? `${path}[0]=app.example.com`
      : [],
  );
  const needsHost = hosts.length > 0 && plain.every((one) => rulesOf(one).length === 0);
  const routes = needsHost ? (render([...ingresses.map(on), ...hosts]) ?? []).filter(isIngress) : plain;
  limit = until;

  const workloads = objects
    .filter(isWorkload)
    .map((workload) => ({ workload, values: {} as Partial<Record<ChartField, string>> }));
  // The numbers are odd, because some charts refuse an even number of members.
  const marks = MARKERS.flatMap((marker) =>
    entries
      .filter(([path, value]) => marker.key.test(path) && marker.isUsed?.(value) !== false)
      .map(([path], i) => ({ marker, path, number: 11 + 2 * i })),
  );
  for (const marked of renderSome(marks.map(({ marker, path, number }) => path + marker.mark(number))))
    for (const { workload, values } of workloads)
      for (const { marker, path, number } of marks) {
        const has = (all: Objects): boolean =>
          Number.parseInt(String(marker.read(twinIn(all, workload) ?? workload, all)), 10) === number;
        if (has(marked) && !has(objects)) values[marker.field] = path;
      }

  const rendered = new Map<string | undefined, Objects>();
  /** Halves the switches until it is known which one has the effect. */
  const trace = (kind: Switch, paths: readonly string[]): void => {
    const all = render(paths.map(on));
    const changed = workloads.filter(
      ({ workload }) => all && kind.count(twinIn(all, workload) ?? workload, all) > kind.count(workload, objects),
    );
    if (paths.length === 1 && all) rendered.set(paths[0], all);
    if (paths.length === 1) for (const { values } of changed) values[kind.field] ??= paths[0];
    else if (!all || changed.length > 0) for (const half of halvesOf(paths)) trace(kind, half);
  };
  for (const kind of SWITCHES) trace(kind, turnedOff(kind.key));
  const withPolicies = (one: (typeof workloads)[number]): ChartOptions['workloads'][number] => {
    const all = rendered.get(one.values.policy);
    const keepsLabels =
      all && workloads.every(({ workload }) => podLabelsOf(twinIn(all, workload)) === podLabelsOf(workload));
    return keepsLabels ? { ...one, policies: policiesOf(one.workload, all) } : one;
  };
  return { routes, workloads: workloads.filter(({ values }) => Object.keys(values).length > 0).map(withPolicies) };
}
