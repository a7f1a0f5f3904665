/** What Kubernetes waits for when a node is away: its heartbeats, the end of a toleration, or a pod in a rollout. */
import { isReady } from '../../../model/api/conditions.ts';
import type { DaemonSet, Deployment, Node, Pod, StatefulSet } from '../../../model/api/generated/types.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFacts } from '../../../words/facts.ts';
import { tolerationMs } from '../../components/controllers/taint-eviction/tolerations.ts';
import { evictingTaintsOf, toleratedMs } from '../happenings/evictions.ts';
import type { Write } from '../happenings/happening.ts';
import { uidOf } from './look.ts';
import { type App, clauseOf, disruptionOf, isLive, nodeOf, type Phase, revisionOf } from './phase.ts';

/** Nodes that are heard again before the node controller has given up on them. */
export function briefAbsencesOf(phase: Phase): Clause[] {
  const { from, to, recording } = phase;
  if (recording.looks.some((look) => look.lacking('controllers'))) return [];
  const wasMissed = (node: Node): boolean =>
    phase.writes.some(({ key, change }) => key === keyIn(node) && change === 'node-silent');
  return from.list<Node>('Node').flatMap((node): Clause | [] => {
    const { name } = node.metadata;
    if (!isReady(node) || from.heard.has(name) || !to.heard.has(name) || wasMissed(node)) return [];
    const start = phase.noted('process-started').findLast(({ by }) => by === `kubelet@${name}`);
    const at = (start ?? phase.step).at;
    return clauseOf({ say: 'absence-unnoticed', node: name }, 'decisive', [{ at }], [keyIn(node)]);
  });
}

/** Why the taint eviction controller has deleted a pod: it does not tolerate a taint, or only for a while. */
export function evictionReasonOf(phase: Phase, { object: pod, delivered }: Write<Pod>): AnswerFacts['pods-lost']['by'] {
  const key = keyOf('Node', '', nodeOf(pod));
  const write = phase.writes.findLast((one) => one.key === key && one.delivered <= delivered);
  const node = (write?.object ?? phase.from.objects.get(key)) as Node | undefined;
  const taint = evictingTaintsOf(node).find((one) => tolerationMs(pod, [one]) === 0);
  if (taint !== undefined) return { taint: taint.key };
  return Number.isFinite(toleratedMs(pod, node)) ? 'toleration' : undefined;
}

/** The shortest time for which these pods may stay on the node. It is undefined if they may stay for ever. */
export function toleratedOn(node: Node, pods: readonly Pod[]): number | undefined {
  const shortest = Math.min(...pods.map((pod) => toleratedMs(pod, node)));
  return Number.isFinite(shortest) ? shortest : undefined;
}

/** A finished rollout has had a new pod that never became ready, because its node had gone. */
export function delayOfRollout(phase: Phase, app: App, revision: string): Clause[] {
  const hasBeenReady = (pod: Pod): boolean =>
    [...app.before, ...app.writes.map(({ object }) => object)].some((one) => uidOf(one) === uidOf(pod) && isReady(one));
  const eviction = app.writes.find(
    ({ object }) =>
      disruptionOf(object) === 'DeletionByTaintManager' && revisionOf(object) === revision && !hasBeenReady(object),
  );
  if (eviction === undefined || evictionReasonOf(phase, eviction) !== 'toleration') return [];
  const fact = { say: 'rollout-delayed', node: nodeOf(eviction.object) } as const;
  return [clauseOf(fact, 'decisive', [eviction], [app.key])];
}

/** A rollout goes no further, and its only unavailable pods are on nodes that are NotReady. */
export function heldRolloutOf(phase: Phase, app: App): Clause[] {
  const { to } = phase;
  const unavailable = app.after.filter((pod) => !isReady(pod) || !isLive(pod));
  const areAllAway = unavailable.every((pod) => nodeOf(pod) !== '' && !to.isNodeReady(nodeOf(pod)));
  const [pod] = unavailable;
  if (pod === undefined || !areAllAway || to.lacking('controllers') || !hasPodsToUpdate(app)) return [];
  const node = nodeOf(pod);
  const loss = phase.writes.find(({ object, presence }) => presence === 'lost' && object.metadata.name === node);
  const change = phase.writes.findLast(({ key, isByUser }) => isByUser && key === app.key);
  const at = Math.max(phase.step.at, loss?.at ?? 0, change?.at ?? 0);
  return [clauseOf({ say: 'rollout-held', count: 1, apps: [app.name], node }, 'decisive', [{ at }], [app.key])];
}

/** Whether a rolling update would replace one of the ready pods if it could. */
function hasPodsToUpdate({ object, after }: App): boolean {
  const ready = after.filter((pod) => isLive(pod) && isReady(pod));
  switch (object.kind) {
    case 'StatefulSet': {
      const { spec, status } = object as StatefulSet;
      const isWhole = spec.updateStrategy?.type !== 'OnDelete' && !spec.updateStrategy?.rollingUpdate?.partition;
      return isWhole && ready.some((pod) => revisionOf(pod) !== status?.updateRevision);
    }
    case 'DaemonSet': {
      const generation = object.metadata.annotations?.['deprecated.daemonset.template.generation'];
      const isOld = ({ metadata }: Pod): boolean => metadata.labels?.['pod-template-generation'] !== generation;
      return (object as DaemonSet).spec.updateStrategy?.type !== 'OnDelete' && ready.some(isOld);
    }
    case 'Deployment':
      return !(object as Deployment).spec.paused && new Set(after.filter(isLive).map(revisionOf)).size > 1;
    default:
      return false;
  }
}
