/** Why the scheduler finds no node: the pod asks for what no node has, or the nodes that would do are unavailable. */
import type {
  Node,
  NodeSelectorTerm,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Taint,
} from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { bytes, cpuMillis, quantityOf } from '../../../model/api/quantity.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import { isForLackOfRoom, type Refusals } from '../../../model/machines/node-refusals.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import { requestsOf } from '../../../model/pods/resource-requests.ts';
import { claimKeyIn } from '../../../model/pods/why-pod-waits.ts';
import type { FindingFact, NodeRefusal } from '../../../words/facts.ts';
import { isTolerated, matchesRequiredNodeAffinity, matchesTerm, placementOf } from '../../scheduling/placement.ts';
import { type Cause, labelsText, nameOf, reachedThrough, titleOf, withDetails } from './cause.ts';
import { whyNodeFails } from './components.ts';
import type { Patient } from './container-run.ts';
import type { Examination } from './examination.ts';
import { keptApartOn, whichRuleRefuses } from './placement-rules.ts';
import { changingPods, inTurn, uncordoning, untainting } from './repairs.ts';

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const MOST_NAMED = 3;
const MEBIBYTE = 2 ** 20;

type Unschedulable = Refusals & { readonly message: string };
type Resource = 'cpu' | 'memory';

export function whyUnschedulable(exam: Examination, pod: Pod, workload: KubernetesObject, said: Unschedulable): Cause {
  const subject = keyIn(workload);
  const app = titleOf(subject);
  const all = exam.list<Node>('Node');
  const placement = placementOf(pod.spec);
  const selected = all.filter((node) => matchesRequiredNodeAffinity(placement, node));
  if (selected.length === 0 && all.length > 0) return whyNoneIsSelected(pod, workload, all);
  // The control plane's taint explains nothing, unless there is no other node that the pod may want.
  const ordinary = selected.filter((node) => !obstaclesOn(node, pod).some(({ key }) => key === CONTROL_PLANE));
  const wanted = ordinary.length > 0 ? ordinary : selected;
  const roomy = wanted.filter((node) => RESOURCES.every((one) => requestOf(pod, one) <= allocatableOf(node, one)));
  const excess = RESOURCES.find((one) => wanted.every((node) => requestOf(pod, one) > allocatableOf(node, one)));
  if (excess !== undefined && wanted.length > 0) {
    const most = Math.max(...wanted.map((node) => allocatableOf(node, excess)));
    return { subject, fact: { say: 'request-too-large', app, ...amounts(pod, excess, most) } };
  }
  const { claim, terms } = pinOf(exam, pod) ?? {};
  const reachesVolume = (node: Node): boolean => terms?.some((term) => matchesTerm(term, node)) ?? true;
  if (claim && terms && !all.some(reachesVolume))
    return { subject: claim, fact: { say: 'volume-without-node', claim: nameOf(claim), terms: termsText(terms) } };
  const nodes = roomy.filter(reachesVolume);
  const patient = { exam, pod, workload };
  // The volume matters only if it rules out a node that would do otherwise.
  const pinned = claim && terms && nodes.length < roomy.length ? [pinningOf(claim, terms, nodes)] : [];
  const rule = whichRuleRefuses(patient, said.message, nodes);
  const crowded = lackOfRoom(
    patient,
    said,
    nodes.filter((node) => isOpen(node, pod)),
  );
  const unavailable = whyUnavailable(exam, pod, app, nodes);
  if (unavailable) {
    // These say why the other nodes do not help. The scheduler names only its first objection to each of them.
    const others = roomy.filter((node) => isOpen(node, pod));
    const confinement = rule?.fact ?? keptApartOn(patient, others) ?? confinementOf(pod, app, said.message);
    const cause = withDetails(unavailable, ...pinned, ...[crowded ?? [], confinement ?? []].flat());
    return claim && pinned.length > 0 ? reachedThrough(cause, claim) : cause;
  }
  if (crowded?.say === 'no-room') return { subject, fact: crowded, details: pinned };
  if (rule) return withDetails(rule, ...pinned);
  const refusals = withoutTaintsOf(said.refusals, ordinary.length > 0 ? reservedAmong(all, pod) : 0);
  return { subject, fact: { say: 'fits-nowhere', app, refusals } };
}

const isOpen = (node: Node, pod: Pod): boolean => !node.spec.unschedulable && obstaclesOn(node, pod).length === 0;

function pinningOf(claim: string, terms: readonly NodeSelectorTerm[], [only, second]: readonly Node[]): FindingFact {
  if (only && !second) return { say: 'volume-pinned', claim: nameOf(claim), node: only.metadata.name };
  return { say: 'volume-confined', claim: nameOf(claim), terms: termsText(terms) };
}

/** Undefined if one of these nodes may have room for the pod. */
function lackOfRoom({ exam, pod, workload }: Patient, said: Refusals, nodes: readonly Node[]): FindingFact | undefined {
  if (nodes.length === 0) return undefined;
  const app = titleOf(keyIn(workload));
  const short = RESOURCES.find((one) => one === said.short);
  if (short === undefined) {
    const refusals = said.refusals.filter(isForLackOfRoom);
    return refusals.length > 0 ? { say: 'fits-nowhere', app, refusals } : undefined;
  }
  const most = Math.max(0, ...freeOn(exam, nodes, short));
  return most < requestOf(pod, short) ? { say: 'no-room', app, ...amounts(pod, short, most) } : undefined;
}

const RESOURCES: readonly Resource[] = ['cpu', 'memory'];

const requestOf = (pod: Pod, resource: Resource): number =>
  resource === 'cpu' ? requestsOf(pod).cpuMillis : requestsOf(pod).memoryBytes;

const allocatableOf = ({ status }: Node, resource: Resource): number =>
  resource === 'cpu' ? cpuMillis(status?.allocatable?.cpu) : bytes(status?.allocatable?.memory);

function amounts(pod: Pod, resource: Resource, most: number): { resource: string; request: string; most: string } {
  const request = requestOf(pod, resource);
  if (resource === 'cpu') return { resource, request: cpuText(request), most: cpuText(most) };
  return {
    resource,
    request: quantityOf(request, request % MEBIBYTE === 0 ? 'BinarySI' : 'DecimalSI'),
    most: quantityOf(most - (most % MEBIBYTE), 'BinarySI'),
  };
}

const cpuText = (millis: number): string => (millis % 1000 === 0 ? String(millis / 1000) : `${millis}m`);

function freeOn(exam: Examination, nodes: readonly Node[], resource: Resource): number[] {
  const free = new Map(nodes.map((node) => [node.metadata.name, allocatableOf(node, resource)]));
  for (const pod of exam.list<Pod>('Pod')) {
    const left = free.get(pod.spec.nodeName ?? '');
    const hasEnded = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
    if (left !== undefined && !hasEnded) free.set(pod.spec.nodeName ?? '', left - requestOf(pod, resource));
  }
  return [...free.values()];
}

function whyNoneIsSelected({ spec }: Pod, workload: KubernetesObject, nodes: readonly Node[]): Cause {
  const subject = keyIn(workload);
  const app = titleOf(subject);
  const { nodeSelector = {} } = spec;
  if (!nodes.some(({ metadata }) => matchesAll(nodeSelector, metadata.labels))) {
    const fact = { say: 'no-node-selected', app, selector: labelsText(nodeSelector) } as const;
    return { subject, fact, repairs: changingPods(workload, { nodeSelector: null }) };
  }
  return { subject, fact: { say: 'no-node-affine', app, terms: termsText(placementOf(spec).requiredTerms ?? []) } };
}

function confinementOf({ spec }: Pod, app: string, message: string): FindingFact | undefined {
  if (!message.includes('node affinity/selector')) return undefined;
  const terms = placementOf(spec).requiredTerms;
  if (terms) return { say: 'confined-by', app, field: 'nodeAffinity', value: termsText(terms) };
  return { say: 'confined-by', app, field: 'nodeSelector', value: labelsText(spec.nodeSelector ?? {}) };
}

const termsText = (terms: readonly NodeSelectorTerm[]): string =>
  terms
    .flatMap(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields])
    .map(({ key, operator, values }) => `${key} ${operator}${values ? ` (${values.join(', ')})` : ''}`)
    .join('; ');

/** A claim whose volume only some nodes can reach. */
function pinOf(exam: Examination, pod: Pod): { claim: string; terms: readonly NodeSelectorTerm[] } | undefined {
  for (const claim of pod.spec.volumes?.flatMap((volume) => claimKeyIn(pod, volume) ?? []) ?? []) {
    const name = exam.object<PersistentVolumeClaim>(claim)?.spec?.volumeName;
    const volume = name ? exam.object<PersistentVolume>(keyOf('PersistentVolume', '', name)) : undefined;
    const terms = volume?.spec?.nodeAffinity?.required?.nodeSelectorTerms;
    if (terms) return { claim, terms };
  }
  return undefined;
}

const obstaclesOn = ({ spec }: Node, pod: Pod): Taint[] =>
  spec.taints?.filter((one) => one.effect !== 'PreferNoSchedule' && !isTolerated(one, pod.spec.tolerations ?? [])) ??
  [];

/** Of nodes that the pod would fit, those that are down come first, then the cordoned and the tainted ones. */
function whyUnavailable(exam: Examination, pod: Pod, app: string, nodes: readonly Node[]): Cause | undefined {
  const closed = nodes.filter((node) => !isOpen(node, pod));
  for (const { metadata } of closed) {
    const cause = whyNodeFails(exam, metadata.name);
    if (cause !== undefined) return cause;
  }
  const cordoned = closed.filter(({ spec }) => spec.unschedulable);
  if (cordoned[0] !== undefined)
    return {
      subject: keyIn(cordoned[0]),
      group: 'cordoned nodes',
      fact: { say: 'nodes-cordoned', app, ...named(cordoned) },
      repairs: [inTurn(cordoned.map(uncordoning))],
      isInfrastructure: true,
    };
  const [first] = closed;
  const taint = first && obstaclesOn(first, pod)[0];
  // A taint on some nodes is usually meant to keep pods away. It is the cause only if it leaves none.
  if (first === undefined || taint === undefined || closed.length < nodes.length) return undefined;
  const tainted = closed.filter((node) => obstaclesOn(node, pod).some(({ key }) => key === taint.key));
  const text = `${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}`;
  const isKubernetes = taint.key.includes('kubernetes.io/');
  return {
    subject: keyIn(first),
    group: `taint ${text}`,
    fact: { say: 'nodes-tainted', app, taint: text, ...named(tainted) },
    repairs: isKubernetes ? [] : [inTurn(tainted.map((node) => untainting(node, taint)))],
    isInfrastructure: true,
  };
}

function named(nodes: readonly Node[]): { nodes: string; count: number } {
  const names = nodes.slice(0, MOST_NAMED).map(({ metadata }) => metadata.name);
  return { nodes: names.join(', ') + (nodes.length > MOST_NAMED ? ', …' : ''), count: nodes.length };
}

/** A cordoned node is refused before its taints are looked at. */
const reservedAmong = (nodes: readonly Node[], pod: Pod): number =>
  nodes.filter((node) => !node.spec.unschedulable && obstaclesOn(node, pod).some(({ key }) => key === CONTROL_PLANE))
    .length;

function withoutTaintsOf(refusals: readonly NodeRefusal[], reserved: number): readonly NodeRefusal[] {
  const others = refusals
    .map((one) => (one.because === 'taint' ? { ...one, nodes: one.nodes - reserved } : one))
    .filter(({ nodes }) => nodes > 0);
  return others.length > 0 ? others : refusals;
}
