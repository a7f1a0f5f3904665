import type { Node, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Answer, type Delta, EVENT_TAG, namespacedKey, receive, startInformers } from '../../api/client/index.ts';
import { part } from '../../kernel/parts.ts';
import type { BaseBody, Body, Message, Step } from '../../kernel/types.ts';
import { claimAnswered } from './claims.ts';
import { checkDisk } from './disk-pressure.ts';
import { diskMounted, lookForDisks } from './disks.ts';
import { diskMeasured, evictionDue, memoryNotified } from './eviction.ts';
import { pullProgress } from './image-pulls.ts';
import { after, isRestoring, type Kubelet, type Tag, update } from './kubelet.ts';
import { hasUsualLease, leaseAnswered, renewLease } from './lease.ts';
import { kubeletRequested, passDown, passUp } from './logs.ts';
import {
  nodeChanged,
  nodeObserved,
  nodeStatusAnswered,
  registerNode,
  registrationAnswered,
  reportNode,
  sendNodeStatus,
} from './node-status.ts';
import { objectsAreKnown } from './pod-objects.ts';
import { probeDue } from './probes.ts';
import { deletionAnswered } from './remove-worker.ts';
import { containerOf } from './resources.ts';
import { forgetNewerVersion } from './restored-objects.ts';
import { cleanUp, containerEvent, runtimeAnswered, runtimeGone } from './runtime-answers.ts';
import { connectRuntime, runtimeStatus } from './runtime-link.ts';
import { resumeProbes } from './shortcuts/probes.ts';
import { postStartEnded } from './start-container.ts';
import { type KubeletState, RENEW_MS } from './state.ts';
import {
  checkManifests,
  ensureMirror,
  isMirror,
  MIRROR_RETRY_MS,
  mirrorAnswered,
  mirrorGone,
  mirrorObserved,
} from './static-pods.ts';
import { publishBatch, statusAnswered } from './status-manager.ts';
import { preStopEnded, takeTurn } from './termination.ts';
import { usageRequested } from './usage.ts';
import { objectChanged, refreshVolumes } from './volumes.ts';
import { syncSoon } from './work.ts';
import { addPod, admitFoundPods, deletePod, podWork, relist, updatePod, workerTimer } from './worker.ts';

/** The directory of static pods has changed, and this is what it has now. */
interface ManifestsChanged extends BaseBody {
  readonly type: 'manifestsChanged';
  readonly manifests: readonly Pod[];
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    kubelet: ManifestsChanged;
  }
}

declare module '../../os/node/administration.ts' {
  interface Administration {
    /** Starts and ends static pods, and replaces their mirrors, until they match the manifests. */
    syncStaticPods(k: Kubelet): void;
  }
}

/**
 * The kubelet: registers its node, keeps its lease, and runs the pods that are bound to it through the container
 * runtime. Source: pkg/kubelet/kubelet.go
 */
export const step: Step<KubeletState, Body> = (state, message, env) => {
  const { body } = message;
  const k: Kubelet = { state, env, out: [], work: podWork, cause: message.id, withoutRootCa: undefined };
  if (isFromRuntime(message)) {
    fromRuntime(k, message);
    return k.out;
  }
  const received = receive(state.client, message, env);
  if (received) {
    k.out.push(...received.effects);
    // The pods of a copy had their tokens already, while nothing publishes the ConfigMap until it has been restored.
    if (!isRestoring(k) && (body.type === 'watchEvents' || body.type === 'apiResponse'))
      k.withoutRootCa = body.withoutRootCa;
    for (const delta of received.deltas) observe(k, delta);
    for (const answer of received.answers) answered(k, answer);
    if (body.type === 'apiResponse') afterList(k);
    return k.out;
  }
  switch (body.type) {
    case 'start':
      state.startedAt = env.now;
      state.startedWallAt = env.wallNow;
      // Higher than all ids of an earlier kubelet: an answer to it means nothing to this one.
      state.lastCall = env.messageId;
      connectRuntime(k);
      k.out.push(...startInformers(state.client, env));
      registerNode(k);
      if (!hasUsualLease(k)) after(k, 'disk', RENEW_MS, true);
      break;
    case 'timer':
      fire(k, body.key);
      break;
    case 'manifestsChanged':
      state.config = { ...state.config, manifests: body.manifests, isAdministered: true };
      part('administration').syncStaticPods(k);
      break;
    case 'streamInput':
      passUp(k, message.from, body);
      break;
    case 'listUsage':
      usageRequested(k, message);
      break;
    case 'kubeletRequest':
      kubeletRequested(k, message.from, body);
      break;
  }
  return k.out;
};

function isFromRuntime({ from, body }: Message): boolean {
  if (body.type === 'timer' || body.type === 'start') return false;
  return from.startsWith('containerd@') || ('peer' in body && body.peer.startsWith('containerd@'));
}

function fromRuntime(k: Kubelet, { body, sentAt }: Message): void {
  switch (body.type) {
    case 'connectionRefused':
    case 'connectionLost':
      runtimeGone(k);
      resumeProbes(k, undefined, sentAt);
      break;
    case 'resumeProbes':
      resumeProbes(k, body.podUid, body.until ?? sentAt);
      break;
    case 'streamData':
      passDown(k, body);
      break;
    case 'containerEvent':
      containerEvent(k, body);
      break;
    case 'diskMounted':
      diskMounted(k, body);
      break;
    case 'pullProgress':
      pullProgress(k, body);
      break;
    case 'diskUsage':
      diskMeasured(k, body);
      break;
    case 'memoryNotification':
      memoryNotified(k, body);
      break;
    case 'runtimeStatusResponse':
      if (body.requestId === 0) runtimeStatus(k, body);
      else runtimeAnswered(k, body);
      break;
    default:
      runtimeAnswered(k, body);
  }
}

function observe(k: Kubelet, { informer, type, object, old }: Delta): void {
  if (old && Number(object.metadata.resourceVersion) < Number(old.metadata.resourceVersion))
    forgetNewerVersion(k, object);
  switch (informer) {
    case 'pods':
      observePod(k, type, object as unknown as Pod);
      break;
    case 'node':
      if (type === 'delete') k.state.kept.delete('node');
      else nodeObserved(k, object as unknown as Node, old as unknown as Node | undefined);
      lookForDisks(k);
      break;
    case 'services':
      k.state.serviceEnv.delete(object.metadata.namespace ?? '');
      if (object.metadata.namespace === 'default' && object.metadata.name === 'kubernetes') k.state.serviceEnv.clear();
      break;
    default:
      objectChanged(k, informer);
  }
}

function observePod(k: Kubelet, type: Delta['type'], pod: Pod): void {
  if (isMirror(pod)) {
    if (type === 'delete') mirrorGone(k, pod);
    else mirrorObserved(k, pod);
    return;
  }
  const worker = k.state.pods.get(pod.metadata.uid as string);
  if (type === 'delete') {
    if (worker) deletePod(k, worker);
  } else if (worker) {
    updatePod(k, worker, pod);
  } else {
    // The same name again: what is left of the one before has to end.
    for (const other of k.state.pods.by('key', namespacedKey(pod.metadata.namespace as string, pod.metadata.name))) {
      if (!other.isStatic) deletePod(k, other);
    }
    addPod(k, pod, false);
  }
}

function answered(k: Kubelet, answer: Answer): void {
  if (answer.tag === EVENT_TAG) return;
  const { to, uid, version = 0 } = answer.tag as Tag;
  const stored = answer.body as KubernetesObject;
  if (answer.status === 200 && version > Number(stored.metadata?.resourceVersion)) forgetNewerVersion(k, stored);
  switch (to) {
    case 'status':
      statusAnswered(k, uid, answer);
      break;
    case 'delete':
      deletionAnswered(k, uid, answer);
      break;
    case 'mirror':
      mirrorAnswered(k, uid, answer);
      break;
    case 'node':
      registrationAnswered(k, uid, answer);
      break;
    case 'node-status':
      nodeStatusAnswered(k, answer);
      break;
    case 'lease':
      leaseAnswered(k, uid, answer);
      break;
    case 'claim':
      claimAnswered(k, uid, answer);
      break;
    case 'mirror-delete':
      if (answer.status !== 200) checkManifests(k, MIRROR_RETRY_MS);
      break;
  }
}

/** An informer may have got its first list: pods that waited for a ConfigMap go on, and what is too much goes. */
function afterList(k: Kubelet): void {
  const { state } = k;
  admitFoundPods(k);
  if (state.waiting.size > 0) {
    for (const uid of [...state.waiting.keys()]) {
      const worker = state.pods.get(uid);
      if (worker && !objectsAreKnown(k, worker)) continue;
      state.waiting.delete(uid);
      if (worker?.task?.at !== 'objects') continue;
      update(k, worker, { task: null, endedAt: -1 });
      syncSoon(k, uid);
    }
  }
  if (k.state.cleaned || !k.state.client.informers.pods?.synced) return;
  k.state.cleaned = true;
  cleanUp(k);
  for (const worker of [...state.pods.values()]) if (worker.isStatic) ensureMirror(k, worker);
}

const PROBE = 'probe/';

function fire(k: Kubelet, key: string): void {
  if (key === 'relist') relist(k);
  else if (key.startsWith(PROBE)) probeDue(k, key.slice(PROBE.length));
  else fireRare(k, key);
}

function fireRare(k: Kubelet, key: string): void {
  const { state } = k;
  const [name = '', uid = '', container = ''] = key.split('/');
  const worker = uid === '' ? undefined : state.pods.get(uid);
  switch (name) {
    case 'relist':
      if (worker?.stage === 'sync') syncSoon(k, update(k, worker, { endedAt: -1 }).uid);
      break;
    case 'retry':
    case 'mount':
    case 'deadline':
      workerTimer(k, name, uid);
      break;
    case 'volume':
      if (worker?.stage === 'sync') refreshVolumes(k, worker);
      break;
    case 'post-start': {
      const spec = worker && containerOf(worker.pod, container);
      if (worker?.task?.at === 'post-start' && spec) postStartEnded(k, worker, spec, undefined);
      break;
    }
    case 'pre-stop':
      if (worker?.task?.at === 'killing') preStopEnded(k, worker, container, undefined);
      break;
    case 'turn':
      takeTurn(k, uid, container);
      break;
    case 'manifests':
      part('administration').syncStaticPods(k);
      break;
    case 'lease':
      renewLease(k);
      if (hasUsualLease(k)) checkDisk(k);
      break;
    case 'disk':
      after(k, 'disk', RENEW_MS, true);
      checkDisk(k);
      break;
    case 'register':
      registerNode(k);
      break;
    case 'node-report':
      reportNode(k);
      break;
    case 'node-status':
    case 'node-images':
      sendNodeStatus(k);
      break;
    case 'runtime':
      if (!k.state.node.runtimeReady) connectRuntime(k);
      break;
    case 'runtime-down':
    case 'pleg':
      if (!k.state.node.runtimeReady) nodeChanged(k);
      break;
    case 'status-batch':
      publishBatch(k);
      break;
    case 'eviction':
      evictionDue(k);
      break;
  }
}
