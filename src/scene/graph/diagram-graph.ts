import type { Deployment } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { isAddOn } from '../../model/apps/add-ons.ts';
import { appMapOf, isPeoples, workloadsIn } from '../../model/apps/app-map.ts';
import { listedIn } from '../../model/apps/calls.ts';
import { pastJobsIn } from '../../model/apps/past-jobs.ts';
import { releaseOf } from '../../model/helm/helm-release.ts';
import { LEFT_OUT } from '../../model/import/left-out.ts';
import { groupBy } from '../../model/lists.ts';
import { isCustomRoute } from '../../model/network/route-rules.ts';
import { isSystemKey, keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import { storeOf } from '../../model/objects/object-store.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { listed } from '../../words/lists.ts';
import { customResourcesIn, EXTRA, isMonitoring } from '../kit/custom-resources.ts';
import { connected } from './layout/connected.ts';
import { mermaidOf } from './mermaid.ts';
import { addArrows, uncalledIn } from './reading/arrows.ts';
import { GraphBuilder } from './reading/builder.ts';
import type { Graph, Part, Row } from './reading/parts.ts';
import { titleOf } from './reading/title.ts';
import { fewOf, workloadPart } from './reading/workloads.ts';
import { merged, nested, withFewerArrows } from './simplifying/fewer-arrows.ts';
import { withPublishedOnCards } from './simplifying/published.ts';
import { withShardsAsOne } from './simplifying/shards.ts';
import { isSetting, withoutCommonImage, withoutRepeats } from './simplifying/shared.ts';
import { WORDS } from './text.ts';

const MOST_LISTED = 5;

const isOfCluster = (one: KubernetesObject): boolean => isSystemKey(keyIn(one)) || isAddOn(one);

/** Dapr's Components are settings of the sidecars, whose calls are drawn. */
const isExtra = (one: KubernetesObject): boolean =>
  EXTRA.test(one.kind) || isMonitoring(one) || one.apiVersion.startsWith('dapr.io/');

export function graphOf(state: ClusterState, hasSettings = true): Graph {
  const store = storeOf(state);
  const all = workloadsIn(store).filter(({ metadata }) => !metadata.annotations?.['helm.sh/hook']?.includes('test'));
  const map = appMapOf(store, all.every(isOfCluster) ? all : all.filter((one) => !isOfCluster(one)));
  const customs = customResourcesIn(state).filter((one) => isPeoples(one) && !isCustomRoute(one));
  const graph = new GraphBuilder(store, map, customs);
  const past = pastJobsIn(store);
  for (const job of past) graph.add(workloadPart(store, job, [], map));
  const notes = addArrows(graph);
  if (!hasSettings)
    for (const { rows } of graph.parts.values()) rows.splice(0, rows.length, ...rows.filter((row) => !isSetting(row)));
  const left = customs.filter((one) => !graph.parts.has(keyIn(one)));
  const extras = new Set(left.flatMap((one) => (isExtra(one) && all.length > 0 ? one.kind : [])));
  if (extras.size > 0) notes.push(WORDS.also(listed([...extras])));
  const off = map.workloads.filter((one) => isTurnedOff(one, customs)).map((one) => graph.part(keyIn(one)));
  const whole = {
    parts: [...graph.parts.values(), ...customParts(left.filter(({ kind }) => !extras.has(kind)))],
    arrows: [...graph.arrows.values()].filter(({ from }) => !off.includes(from)),
  };
  const uncalled = uncalledIn(whole);
  const islands = connected(
    whole.parts,
    whole.arrows.map(({ from, to }) => [from, to] as const),
  ).filter((set) => set.some(({ type, role = 'front' }) => type === 'workload' && role === 'front'));
  const isInferred = map.calls.some(({ source }) => source.in !== 'annotation');
  if (isInferred || uncalled.length > 0 || islands.length > 1) notes.push(WORDS.incomplete);
  const gaps = [...new Set(all.flatMap((one) => listedIn(one, LEFT_OUT)))];
  if (gaps.length > 0)
    notes.push(WORDS.notImported(listed(gaps.slice(0, MOST_LISTED)), Math.max(0, gaps.length - MOST_LISTED)));
  const plain = withoutRepeats(withoutCommonImage(withShardsAsOne(merged(withPublishedOnCards(whole)))));
  return {
    ...plain,
    ...withFewerArrows(nested(plain)),
    title: titleOf([...map.workloads, ...past]),

    notes: [...(plain.notes ?? []), ...notes],
    uncalled,
    mermaid: mermaidOf({ ...whole, notes }),
    followsPolicies: map.guesses.length > 0,
  };
}

/** A chart may install an optional part with no replicas. It calls nothing, unless KEDA starts it. */
const isTurnedOff = (one: KubernetesObject, customs: readonly KubernetesObject[]): boolean =>
  (one as Deployment).spec?.replicas === 0 &&
  releaseOf(one.metadata) !== undefined &&
  !customs.some(({ kind }) => kind === 'ScaledObject');

/** One part for each kind in a namespace. */
function customParts(customs: readonly KubernetesObject[]): Part[] {
  const groups = groupBy(customs, ({ kind, metadata }) => keyOf(kind, metadata.namespace, ''));
  return [...groups].map(([id, all]) => {
    const { kind: name, namespace } = splitKey(id);
    const kind = WORDS.custom;
    const rows = all.map(({ metadata }): Row => ({ sign: 'text', name: metadata.name }));
    return { id, type: 'custom', name, kind, namespace: namespace || undefined, rows: fewOf(rows, MOST_LISTED) };
  });
}
