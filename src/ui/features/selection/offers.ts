import type {
  ControllerRevision,
  CronJob,
  Deployment,
  Job,
  Pod,
  ReplicaSet,
} from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { endOf } from '../../../model/api/workload-status.ts';
import type { MachineView, ObjectRef } from '../../../model/cluster.ts';
import metricsServer from '../../../model/install-files/metrics-server.yaml?raw';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { nodeHolding } from '../../../model/pods/why-pod-waits.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { patchLine, targetOf } from '../../../model/protocol/command-line.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { sh } from '../../../model/text/shell-word.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { apiTime } from '../../../scene/kit/api-time.ts';
import { LABELS } from '../actions/labels.ts';
import type { Offer } from './choice.ts';
import { largestFit } from './largest-fit.ts';
import { workloadOf } from './subject.ts';
import { OFFERS as T } from './text.ts';

/** What can be done with an object as it is now. Its menu and its details both show these. */
export function offersFor(key: string, mirror: Mirror): readonly Offer[] {
  const object = mirror.object(key);
  if (object === undefined) return [];
  const ref = refOf(key, object);
  switch (object.kind) {
    case 'Deployment':
      return [restart(ref, mirror.now), ...undo(ref, object as Deployment, mirror), remove(ref, T.deletesPods)];
    case 'Job':
    case 'CronJob':
      return [...suspension(ref, object as Job | CronJob), removalOf(ref, object)];
    case 'HorizontalPodAutoscaler':
      return [...(mirror.object(METRICS_API) ? [] : [installMetricsServer()]), removalOf(ref, object)];
    case 'Node':
      return nodeOffers(ref, object, mirror);
    case 'Pod':
      if (nodeHolding(object as Pod, storeOf(mirror))) return [forcedRemoval(ref)];
      return [...askForLess(object as Pod, mirror), remove(ref, isMade(object) ? T.nextPod : T.noNextPod)];
  }
  if (!traitsOf(object.kind).hasRollouts) return [removalOf(ref, object)];
  return [restart(ref, mirror.now), ...undoRevision(ref, object, mirror), remove(ref, T.deletesPods)];
}

function removalOf(ref: ObjectRef, object: KubernetesObject): Offer {
  const { pods, isScaled } = traitsOf(object.kind);
  if (isScaled || pods === 'to-completion') return remove(ref, T.deletesPods);
  return remove(ref, isMade(object) ? T.madeAgain : undefined);
}

const forcedRemoval = (ref: ObjectRef): Offer => ({
  id: 'force',
  label: T.force,
  effect: T.forces,
  isDanger: true,
  acts: [{ act: 'delete', ref, gracePeriodSeconds: 0 }],
});

function suspension(ref: ObjectRef, job: Job | CronJob): Offer[] {
  if (job.kind === 'Job' && endOf(job)) return [];
  const suspend = !job.spec.suspend;
  const patch = { spec: { suspend } };
  const line = patchLine(ref, 'strategic', patch);
  const [label, effect] = suspend ? [T.suspend, T.suspends[job.kind]] : [T.resume, T.resumes];
  return [{ id: 'suspend', label, effect, acts: [{ act: 'patch', ref, type: 'strategic', patch, line }] }];
}

const METRICS_API = 'APIService//v1beta1.metrics.k8s.io';

const installMetricsServer = (): Offer => ({
  id: 'install',
  label: T.install,
  effect: T.installs,
  acts: [{ act: 'apply', text: metricsServer, title: 'metrics-server.yaml' }],
});

export function refOf(key: string, object: KubernetesObject): ObjectRef {
  const { kind, namespace, name } = splitKey(key);
  return { apiVersion: object.apiVersion, kind, ...(namespace !== '' && { namespace }), name };
}

function remove(ref: ObjectRef, effect?: string): Offer {
  const label = ref.kind === 'Pod' ? T.deletePod : T.delete;
  return { id: 'delete', label, effect, isDanger: true, acts: [{ act: 'delete', ref }] };
}

/** As kubectl does it: a note in the template makes all of its pods old. */
function restart(ref: ObjectRef, now: number): Offer {
  const annotations = { 'kubectl.kubernetes.io/restartedAt': apiTime(now) };
  const patch = { spec: { template: { metadata: { annotations } } } };
  const line = sh`kubectl rollout restart ${targetOf(ref)}`;
  const act: Act = { act: 'patch', ref, type: 'strategic', patch, line };
  return { id: 'restart', label: T.restart, effect: T.restarts, acts: [act] };
}

const REVISION = 'deployment.kubernetes.io/revision';
const HASH = 'pod-template-hash';

/** Back to the template before this one, which its ReplicaSet still has. */
function undo(ref: ObjectRef, deployment: Deployment, mirror: Mirror): readonly Offer[] {
  const revisionOf = ({ metadata }: KubernetesObject): number => Number(metadata.annotations?.[REVISION] ?? 0);
  const current = revisionOf(deployment);
  const [before] = mirror
    .ownedBy(deployment.metadata.uid ?? '')
    .flatMap((key) => (splitKey(key).kind === 'ReplicaSet' ? [mirror.object<ReplicaSet>(key) as ReplicaSet] : []))
    .filter((set) => revisionOf(set) < current)
    .sort((a, b) => revisionOf(b) - revisionOf(a));
  const template = before?.spec?.template;
  if (template === undefined) return [];
  const { [HASH]: _, ...labels } = template.metadata?.labels ?? {};
  const value = { ...template, metadata: { ...template.metadata, labels } };
  const line = sh`kubectl rollout undo ${targetOf(ref)}`;
  const patch = [{ op: 'replace', path: '/spec/template', value }];
  const images = template.spec?.containers.map(({ image }) => image).join(', ') ?? '';
  const acts: Act[] = [{ act: 'patch', ref, type: 'json', patch, line }];
  return [{ id: 'undo', label: T.undo, effect: T.goesBackTo(images), acts }];
}

/** A StatefulSet and a DaemonSet keep each of their templates as a patch in a ControllerRevision. */
function undoRevision(ref: ObjectRef, { metadata }: KubernetesObject, mirror: Mirror): readonly Offer[] {
  const keys = mirror.ownedBy(metadata.uid ?? '').filter((key) => splitKey(key).kind === 'ControllerRevision');
  const [, before] = objectsOf<ControllerRevision>(mirror, keys).sort((a, b) => b.revision - a.revision);
  const patch = before?.data as Deployment | undefined;
  if (patch === undefined) return [];
  const line = sh`kubectl rollout undo ${targetOf(ref)}`;
  const images = patch.spec.template.spec?.containers.map(({ image }) => image).join(', ') ?? '';
  const acts: Act[] = [{ act: 'patch', ref, type: 'strategic', patch, line }];
  return [{ id: 'undo', label: T.undo, effect: T.goesBackTo(images), acts }];
}

/** Where no node has enough processor left for a pod, its Deployment can ask for what there is. */
function askForLess(pod: Pod, mirror: Mirror): readonly Offer[] {
  const [container, another] = pod.spec?.containers ?? [];
  const deployment = workloadOf(pod, mirror);
  const cpu = another === undefined ? largestFit(pod, mirror) : undefined;
  if (cpu === undefined || container === undefined || deployment?.kind !== 'Deployment') return [];
  const ref = refOf(keyIn(deployment), deployment);
  const line = sh`kubectl set resources ${targetOf(ref)} --requests=cpu=${cpu}`;
  const resources = { requests: { cpu } };
  const patch = { spec: { template: { spec: { containers: [{ name: container.name, resources }] } } } };
  const acts: Act[] = [{ act: 'patch', ref, type: 'strategic', patch, line }];
  return [{ id: 'less', label: T.askForLess, effect: T.wouldFit(cpu), acts }];
}

function nodeOffers(ref: ObjectRef, object: KubernetesObject, mirror: Mirror): readonly Offer[] {
  const node = ref.name;
  const isClosed = (object as { readonly spec?: { readonly unschedulable?: boolean } }).spec?.unschedulable === true;
  const pods = mirror.podsOnNode(node).flatMap((key) => {
    const pod = mirror.object<Pod>(key);
    return pod !== undefined && leavesWithDrain(pod) ? [refOf(key, pod)] : [];
  });
  const acts: Act[] = [{ act: 'cordon', node, unschedulable: !isClosed }];
  const cordon: Offer = isClosed
    ? { id: 'uncordon', label: T.uncordon, effect: T.opens, acts }
    : { id: 'cordon', label: T.cordon, effect: T.closes, acts };
  if (isClosed && pods.length === 0) return [cordon];
  return [
    cordon,
    { id: 'drain', label: T.drain, effect: T.podsLeave(pods.length), acts: [{ act: 'drain', node, pods }] },
  ];
}

/** Deletes a Node. A worker's also adds and removes machines. */
export function machineOffers(node: KubernetesObject, { name, role }: MachineView): Offer[] {
  const deletion = remove(refOf(keyIn(node), node));
  if (role !== 'worker') return [deletion];
  return [
    { id: 'add-machine', label: LABELS['add-machine'], acts: [{ act: 'machine', command: { do: 'add' } }] },
    { id: 'add-bare', label: LABELS['add-bare-machine'], acts: [{ act: 'machine', command: { do: 'addBare' } }] },
    { id: 'remove', label: LABELS['remove-machine'], acts: [{ act: 'machine', command: { do: 'remove', name } }] },
    deletion,
  ];
}

/** A drain leaves alone what a DaemonSet would make again at once, and what runs from a file of the node itself. */
function leavesWithDrain({ metadata }: Pod): boolean {
  const isStatic = metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  const isDaemon = metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet') === true;
  return !isStatic && !isDaemon && metadata.deletionTimestamp === undefined;
}

const isMade = ({ metadata }: KubernetesObject): boolean =>
  metadata.ownerReferences?.some(({ controller }) => controller === true) === true;
