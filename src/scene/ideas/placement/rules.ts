/** What a pod demands of a node, what the nodes have, and the scheduler's verdicts in plain words. */
import type { Node, PodSpec, Taint } from '../../../model/api/generated/types.ts';
import type { NodeDecision } from '../../../model/views/scheduler.ts';
import { type App, templateOf } from '../../apps.ts';
import { filterOn, hasWaitingPod, nodesFor, type Scheduling, schedulingOf } from '../kit/scheduling.ts';
import type { Sheet } from '../kit/sheet.ts';
import { appSubject } from '../kit/subjects.ts';
import { TEXT } from './text.ts';

export const HOSTNAME = 'kubernetes.io/hostname';

/** The one rule that is drawn beside the pod. `key` is the label of nodes that it reads. */
export type Rule =
  | { readonly is: 'selector'; readonly key: string; readonly value: string | undefined }
  | { readonly is: 'affinity'; readonly key: string; readonly text: string }
  | { readonly is: 'apart' | 'spread' | 'together'; readonly key: string }
  | { readonly is: 'none'; readonly key?: undefined };

export interface Placement extends Scheduling {
  readonly spec: PodSpec | undefined;
  readonly rule: Rule;
  readonly nodes: readonly Node[];
  readonly allNodes: number;
}

const specOf = (app: App): PodSpec | undefined => templateOf(app.object)?.spec ?? app.sample[0]?.spec;

export function placementOf(sheet: Sheet): Placement | undefined {
  const app = appSubject(sheet, TEXT.lack, (one) => {
    const hasRule = ruleOf(specOf(one), []).is !== 'none';
    return (one.object.kind === 'DaemonSet' ? 0.1 : 1) + 2 * Number(hasRule) + 4 * Number(hasWaitingPod(one));
  });
  if (app === undefined) return undefined;
  const scheduling = schedulingOf(sheet, app);
  const { shown, all } = nodesFor(sheet, scheduling, sheet.by(4, 3));
  const nodes = shown.flatMap((name) => sheet.state.object<Node>(`Node//${name}`) ?? []);
  if (nodes.length === 0) {
    sheet.lacks(TEXT.noNodes);
    return undefined;
  }
  return { ...scheduling, spec: specOf(app), rule: ruleOf(specOf(app), nodes), nodes, allNodes: all };
}

/** Only rules that can rule a node out count. Without any, a label that somebody has given the nodes is offered. */
function ruleOf(spec: PodSpec | undefined, nodes: readonly Node[]): Rule {
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  const [apart] = podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  if (apart) return { is: 'apart', key: apart.topologyKey };
  const spread = spec?.topologySpreadConstraints?.find(
    ({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule',
  );
  if (spread) return { is: 'spread', key: spread.topologyKey };
  const [together] = podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  if (together) return { is: 'together', key: together.topologyKey };
  const selector = Object.entries(spec?.nodeSelector ?? {});
  const isUnmet = ([key, value]: readonly [string, string]): boolean =>
    nodes.some(({ metadata }) => metadata.labels?.[key] !== value);
  const [key, value] = selector.find(isUnmet) ?? selector[0] ?? [];
  if (key !== undefined) return { is: 'selector', key, value };
  const term =
    nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms[0]?.matchExpressions?.[0];
  if (term) return { is: 'affinity', key: term.key, text: `${term.key} ${term.operator} ${term.values ?? ''}`.trim() };
  const own = nodes.flatMap(({ metadata }) => Object.keys(metadata.labels ?? {})).find((one) => !one.includes('.io/'));
  return own === undefined ? { is: 'none' } : { is: 'selector', key: own, value: undefined };
}

/** A taint that keeps pods out. One that somebody has set comes before those that Kubernetes sets. */
export function taintOf({ spec }: Node): Taint | undefined {
  const hard = spec.taints?.filter(({ effect }) => effect !== 'PreferNoSchedule') ?? [];
  return hard.find(({ key }) => !key.startsWith('node.kubernetes.io/')) ?? hard[0];
}

export interface Verdict {
  readonly is: 'chosen' | 'allowed' | 'refused' | 'unknown';
  readonly words: string;
  /** The scheduler's own words. */
  readonly reasons?: string;
  /** What has decided, where several nodes were left and the scheduler has compared them. */
  readonly why?: string;
}

export function verdictOn(placement: Placement, { metadata: { name, labels } }: Node): Verdict {
  const scored = placement.decision?.nodes.find(({ node }) => node === name);
  const parts = Object.entries(scored?.scores ?? {}).map(([plugin, { weighted }]) => `${plugin}: ${weighted}`);
  const rating =
    scored?.total === undefined
      ? {}
      : { why: whyOf(placement, scored), reasons: `${TEXT.score(scored.total)} (${parts.join(', ')})` };
  const { rule } = placement;
  const lacksLabel = rule.is === 'selector' && rule.value !== undefined && labels?.[rule.key] !== rule.value;
  // Labels can change after the decision, which is never made again.
  if (placement.pod?.spec.nodeName === name)
    return lacksLabel ? { is: 'chosen', words: TEXT.checkedOnce } : { is: 'chosen', words: TEXT.chosen, ...rating };
  const filter = filterOn(placement, name);
  if (filter === undefined) return { is: 'unknown', words: '' };
  if (filter.ok && lacksLabel) return { is: 'unknown', words: '' };
  if (filter.ok)
    return { is: 'allowed', words: isTied(placement, scored?.total) ? TEXT.tied : TEXT.allowed, ...rating };
  const reasons = filter.reasons.join(', ');
  const hasGotLabel =
    rule.is === 'selector' && !lacksLabel && filter.plugin === 'NodeAffinity' && isOnlyDemand(placement);
  if (hasGotLabel) return { is: 'allowed', words: TEXT.labelledLate, why: TEXT.forNext };
  // The scheduler stops at the taint, but a toleration alone would not open this node.
  const isBoth = lacksLabel && filter.plugin === 'TaintToleration';
  const words = isBoth ? TEXT.refusals.taintAndLabel : refusalWords(filter.plugin, reasons, rule.key === HOSTNAME);
  return { is: 'refused', words, reasons };
}

const MERITS: Readonly<Record<string, string>> = {
  NodeResourcesFit: 'room',
  PodTopologySpread: 'spread',
  ImageLocality: 'image',
  NodeAffinity: 'preference',
  InterPodAffinity: 'preference',
  TaintToleration: 'preference',
};

/** The score in which the winner is furthest ahead: of this node, or for the winner itself of the second best. */
function whyOf({ decision }: Placement, own: NodeDecision): string | undefined {
  const winner = decision?.nodes.find(({ node }) => node === decision.node);
  const [second] = (decision?.nodes ?? [])
    .filter((one) => one !== winner)
    .sort((a, b) => (b.total ?? 0) - (a.total ?? 0));
  const loser = own === winner ? second : own;
  if (winner === undefined || loser?.total === undefined) return undefined;
  if (loser.total === winner.total) return own === winner ? TEXT.byLot : undefined;
  const lead = (plugin: string): number =>
    (winner.scores?.[plugin]?.weighted ?? 0) - (loser.scores?.[plugin]?.weighted ?? 0);
  const [plugin = ''] = Object.keys(MERITS)
    .filter((one) => lead(one) > 0)
    .sort((a, b) => lead(b) - lead(a));
  return (own === winner ? TEXT.ahead : TEXT.behind)(MERITS[plugin] ?? 'other');
}

const isOnlyDemand = ({ spec }: Placement): boolean =>
  Object.keys(spec?.nodeSelector ?? {}).length === 1 && spec?.affinity?.nodeAffinity === undefined;

const isTied = ({ decision }: Placement, total: number | undefined): boolean =>
  total !== undefined && decision?.nodes.find(({ node }) => node === decision.node)?.total === total;

function refusalWords(plugin: string, reasons: string, isByNode: boolean): string {
  const { refusals } = TEXT;
  if (plugin.includes('Volume')) return refusals.volume;
  switch (plugin) {
    case 'NodeAffinity':
      return refusals.label;
    case 'TaintToleration':
      return refusals.taint;
    case 'NodeUnschedulable':
      return refusals.cordoned;
    case 'NodeResourcesFit':
      return refusals.full;
    case 'NodePorts':
      return refusals.port;
    case 'InterPodAffinity':
      return reasons.includes('anti-affinity') ? refusals.apart : refusals.together;
    case 'PodTopologySpread':
      return reasons.includes('missing') ? refusals.label : isByNode ? refusals.crowded : refusals.crowdedZone;
    default:
      return refusals.other;
  }
}
