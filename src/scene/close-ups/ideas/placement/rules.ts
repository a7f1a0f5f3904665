import type { Node, PodSpec, Taint } from '../../../../model/api/generated/types.ts';
import { becauseOf, lackingResourceIn } from '../../../../model/machines/node-refusals.ts';
import type { NodeDecision } from '../../../../model/views/scheduler.ts';
import { type App, templateOf } from '../../../kit/apps.ts';
import { filterOn, hasWaitingPod, nodesFor, type Scheduling, schedulingOf } from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { momentsSince } from '../../../kit/sheet/slow-motion.ts';
import { appSubject, fittest } from '../../../kit/sheet/subjects.ts';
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
  /** How much of a decision that has just been made is shown yet. */
  readonly stage: 'new' | 'filter' | 'score' | 'done';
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
  const stage = stageOf(sheet, scheduling);
  return { ...scheduling, spec: specOf(app), rule: ruleOf(specOf(app), nodes), nodes, allNodes: all, stage };
}

function stageOf(sheet: Sheet, { pod, decision }: Scheduling): Placement['stage'] {
  const moments = momentsSince(
    sheet,
    decision?.attemptedAt ?? (pod?.status?.phase === 'Pending' ? sheet.state.now : undefined),
  );
  if (moments < 0.5) return 'new';
  if (moments < 1.6) return 'filter';
  return moments < 2.8 && decision?.nodes.some(({ total }) => total !== undefined) ? 'score' : 'done';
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
  /** Where several nodes were left, and the scheduler has compared them. */
  readonly points?: number;
}

export function verdictOn(placement: Placement, { metadata: { name, labels } }: Node): Verdict {
  const { rule, stage, decision } = placement;
  if (stage === 'new') return { is: 'unknown', words: '' };
  const scored = decision?.nodes.find(({ node }) => node === name);
  const parts = Object.entries(scored?.scores ?? {}).map(([plugin, { weighted }]) => `${plugin}: ${weighted}`);
  const rating =
    scored?.total === undefined || stage === 'filter'
      ? undefined
      : {
          points: contestOf(placement)?.points.get(name),
          reasons: `${TEXT.score(scored.total)} (${parts.join(', ')})`,
        };
  const isTied = rating !== undefined && decision?.nodes.some((one) => one !== scored && one.total === scored?.total);
  const lacksLabel = rule.is === 'selector' && rule.value !== undefined && labels?.[rule.key] !== rule.value;
  // Labels can change after the decision, which is never made again.
  if (placement.pod?.spec.nodeName === name && stage === 'done') {
    if (lacksLabel) return { is: 'chosen', words: TEXT.checkedOnce };
    return { is: 'chosen', words: isTied ? TEXT.byLot : rating ? TEXT.mostPoints : TEXT.chosen, ...rating };
  }
  const filter = filterOn(placement, name);
  if (filter === undefined) return { is: 'unknown', words: '' };
  if (filter.ok && lacksLabel) return { is: 'unknown', words: '' };
  if (filter.ok) return { is: 'allowed', words: TEXT.allowed, ...rating };
  const reasons = filter.reasons.join(', ');
  const hasGotLabel =
    rule.is === 'selector' && !lacksLabel && filter.plugin === 'NodeAffinity' && isOnlyDemand(placement);
  if (hasGotLabel) return { is: 'allowed', words: TEXT.labelledLate };
  // The scheduler stops at the taint, but a toleration alone would not open this node.
  const isBoth = lacksLabel && filter.plugin === 'TaintToleration';
  const words = isBoth ? TEXT.refusals.taintAndLabel : refusalWords(reasons, rule.key === HOSTNAME);
  return { is: 'refused', words, reasons };
}

const MERITS: Readonly<Record<string, Merit>> = {
  NodeResourcesFit: 'room',
  PodTopologySpread: 'spread',
  ImageLocality: 'image',
  NodeResourcesBalancedAllocation: 'balance',
  NodeAffinity: 'preferences',
  InterPodAffinity: 'preferences',
};

type Merit = keyof typeof TEXT.merits;

export interface Contest {
  /** What has made the difference. */
  readonly merit: Merit;
  /** The points that each scored node has got for it. */
  readonly points: ReadonlyMap<string, number>;
}

/** Of the plugins that rank the winner first, the one that gives it the widest lead. Without any, the totals count. */
export function contestOf({ decision }: Scheduling): Contest | undefined {
  const [best, ...others] = (decision?.nodes ?? [])
    .filter(({ total }) => total !== undefined)
    .sort((one, other) => (other.total ?? 0) - (one.total ?? 0));
  if (best === undefined) return undefined;
  const pointsOf = ({ scores, total = 0 }: NodeDecision, plugin?: string): number =>
    plugin === undefined ? total : (scores?.[plugin]?.weighted ?? 0);
  const leadIn = (plugin: string): number =>
    pointsOf(best, plugin) - Math.max(0, ...others.map((one) => pointsOf(one, plugin)));
  const isTied = others[0]?.total === best.total;
  const plugin = isTied ? undefined : fittest(Object.keys(MERITS), (one) => Math.max(0, leadIn(one)));
  return {
    merit: MERITS[plugin ?? ''] ?? 'total',
    points: new Map([best, ...others].map((one) => [one.node, pointsOf(one, plugin)])),
  };
}

const isOnlyDemand = ({ spec }: Placement): boolean =>
  Object.keys(spec?.nodeSelector ?? {}).length === 1 && spec?.affinity?.nodeAffinity === undefined;

function refusalWords(reasons: string, isByNode: boolean): string {
  const { refusals } = TEXT;
  if (lackingResourceIn(reasons) !== undefined) return refusals.full;
  switch (becauseOf(reasons)) {
    case 'volume':
    case 'claim':
      return refusals.volume;
    case 'affinity':
      return refusals.label;
    case 'taint':
      return refusals.taint;
    case 'cordoned':
      return refusals.cordoned;
    case 'pods':
      return refusals.full;
    case 'ports':
      return refusals.port;
    case 'apart':
      return reasons.includes('anti-affinity') ? refusals.apart : refusals.together;
    case 'spread':
      return reasons.includes('missing') ? refusals.label : isByNode ? refusals.crowded : refusals.crowdedZone;
    default:
      return refusals.other;
  }
}
