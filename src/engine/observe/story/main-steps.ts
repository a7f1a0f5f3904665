import { isReady } from '../../../model/api/conditions.ts';
import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import { isSameTemplate } from '../../components/controllers/deployment/revisions.ts';
import { componentOf } from '../../kernel/types.ts';
import type { Happening, What } from '../happenings/happening.ts';
import type { Grouper } from './group.ts';
import { isScaledBack, revisionOf } from './replicas.ts';
import { isWorkload, SERVICE_NAME, type StoryContext } from './scene.ts';
import type { Topic } from './topic.ts';

/** By what happened; what is missing here is part of what is told anyway. */
const TOPICS: Readonly<Partial<Record<What, Topic>>> = {
  'pod-made': 'made',
  'pod-placed': 'placed',
  'pod-waits': 'unplaced',
  'pod-ready': 'ready',
  'pod-unready': 'unready',
  'pod-done': 'done',
  'pod-ending': 'leaving',
  'pod-gone': 'gone',
  'image-fails': 'image',
  'address-given': 'containers',
  'container-started': 'containers',
  'probe-fails': 'probe',
  'container-restarted': 'crashed',
  'container-ended': 'crashed',
  'container-waits': 'crashing',
  'node-joined': 'joined',
  'node-silent': 'silent',
  'node-ready': 'back',
  'node-unready': 'unwell',
  'etcd-led': 'etcd-led',
  'cut-off': 'cut-off',
  refused: 'refused',
  fault: 'outside',
  healed: 'outside',
  planned: 'outside',
  users: 'outside',
};

/** What the story of a public address leaves out of how its pods come to answer. */
const ON_THE_WAY: ReadonlySet<What> = new Set(['image-asked', 'address-given', 'container-started', 'rules-written']);

/** Parts whose end everybody feels. */
const LEADING: ReadonlySet<string> = new Set(['apiserver', 'etcd', 'scheduler', 'controller-manager']);

/** What of the main steps something belongs to; undefined when it is not worth a word there. */
export function mainTopic(happening: Happening, scene: StoryContext, grouper: Grouper<Topic>): Topic | undefined {
  const { what, key = '', actor, by } = happening;
  if (ON_THE_WAY.has(what) && scene.isOfAddress) return undefined;
  if (startsInVain(happening, scene)) return undefined;
  switch (what) {
    case 'desired-state-stored':
      // As one change, the two would cancel out, and what controllers did in between would have no cause.
      if (isScaledBack(happening, scene)) grouper.close(['workload-applied']);
      return key.startsWith('Service/') ? 'service' : isWorkload(key) ? 'workload-applied' : 'objects';
    case 'endpoints-listed':
    case 'rules-written':
      return listTopic(happening, scene, grouper);
    case 'leader-chosen':
      // Each component waits for a Lease of its own, so each leads from another moment on.
      grouper.close(['leader']);
      return 'leader';
    case 'process-ended':
      // What a fault has ended is said with the fault, even if that was in an earlier story.
      return LEADING.has(componentOf(by)) && !scene.isBroken(by) && !scene.keepsCrashing(by) ? 'ended' : undefined;
    case 'process-started':
      // A machine that boots is told with its power.
      if (componentOf(by) === 'machine') return undefined;
      return LEADING.has(componentOf(by)) || scene.isBroken(by) ? 'started' : undefined;
  }
  if (scene.isClustersOwn(key, happening.object ?? happening.before)) return undefined;
  switch (what) {
    case 'pod-made':
      // The next round of a rollout can begin within milliseconds of a container's start.
      if (grouper.latestOf(['made', 'containers', 'ready']) === 'ready')
        grouper.close(['made', 'placed', 'containers']);
      return 'made';
    case 'image-asked':
      return scene.images.kindOf([happening]) === 'own' ? 'fetching' : 'containers';
    case 'set-made':
    case 'set-scaled':
      if (what === 'set-made' && isFirstSet(happening, scene)) return 'sets';
      return beginsRollout(happening) && !grouper.isOpen('sets') ? 'sets' : undefined;
    case 'object-ending':
    case 'object-gone':
      return actor === 'namespace-controller' && isWorkload(key) ? 'others' : undefined;
    case 'pod-ending':
      return actor === 'node-controller' ? 'given-up' : 'leaving';
    case 'pod-gone':
      return grouper.isOpen('leaving') ? 'leaving' : 'gone';
    case 'pod-unready':
      // What was told to end is ready no more: that is no news.
      if (happening.object?.metadata.deletionTimestamp !== undefined) return 'leaving';
      return hasEnded(happening) ? 'crashed' : 'unready';
    case 'pod-done':
      return happening.object?.metadata.deletionTimestamp === undefined ? 'done' : undefined;
    default:
      return TOPICS[what];
  }
}

/** What an answer says beyond the main steps, so that the story has to show it too. */
export function answeredTopic(happening: Happening, scene: StoryContext): Topic | undefined {
  if (goesWithOwner(happening, scene)) return 'others';
  return isGoneForGood(happening, scene) ? 'gone' : undefined;
}

/** Whether it is the end of a pod that a person has deleted, and that nothing replaces. */
const isGoneForGood = ({ what, key, before }: Happening, scene: StoryContext): boolean =>
  what === 'pod-gone' &&
  before !== undefined &&
  controllerOf(before) === undefined &&
  scene.written.some((write) => write.key === key && write.object?.metadata.deletionTimestamp !== undefined);

/** Whether the garbage collector deletes it, because a person has deleted its owner. Pods have steps of their own. */
function goesWithOwner({ actor, before, object }: Happening, scene: StoryContext): boolean {
  if (actor !== 'generic-garbage-collector' || before === undefined || before.kind === 'Pod' || object) return false;
  const owner = controllerOf(before)?.uid;
  return owner !== undefined && scene.written.some((write) => write.before?.metadata.uid === owner);
}

/** Whether a kubelet goes on starting a pod that is already being deleted. */
function startsInVain({ what, key = '', host, object }: Happening, scene: StoryContext): boolean {
  const isDeleted = (pod: KubernetesObject | undefined): boolean => pod?.metadata.deletionTimestamp !== undefined;
  if (what === 'pod-ready') return isDeleted(object);
  if (what === 'container-started') return isDeleted(scene.find(key));
  if (what !== 'image-asked') return false;
  // A kubelet asks for an image without saying for which pod.
  const starting = (scene.all('Pod') as Pod[]).filter((pod) => pod.spec.nodeName === host && !isReady(pod));
  return starting.length > 0 && starting.every(isDeleted);
}

/** Whether it is the first ReplicaSet of a Deployment that is new in this story. */
const isFirstSet = ({ key = '', object }: Happening, scene: StoryContext): boolean =>
  revisionOf(object) === 1 && scene.newDeployments.has(scene.appOf(key, object).key);

/** Whether the Deployment controller answers a change of the pod template with it. */
function beginsRollout({ answers }: Happening): boolean {
  const [was, is] = [answers?.before, answers?.object] as (Deployment | undefined)[];
  return was?.kind === 'Deployment' && is !== undefined && !isSameTemplate(was.spec.template, is.spec.template);
}

/** Whether a pod is not ready because a container of it has ended. */
const hasEnded = ({ object }: Happening): boolean =>
  statusesOf(object as Pod).some(({ state, ready }) => !ready && (state?.terminated ?? state?.waiting) !== undefined);

/** What leaves a Service with fewer pods. */
const FEWER: readonly Topic[] = ['leaving', 'unready', 'crashed'];

/**
 * Lists and rules follow from pods that come and go, and are no steps then. They are where they decide the outcome: for a new
 * address, for pods that stay but are not ready, and after a change of labels or a selector.
 */
function listTopic(happening: Happening, scene: StoryContext, grouper: Grouper<Topic>): Topic | undefined {
  const { what, ready = 0, wasReady = 0 } = happening;
  const isNew = scene.isNewService(happening);
  if (isNew && what === 'endpoints-listed' && happening.before === undefined && grouper.isOpen('service'))
    return 'service';
  // That a rule turns everybody away until then follows from a list with nobody on it.
  if (isNew && ready === 0 && wasReady === 0) return undefined;
  if (isNew && what === 'rules-written' && ready > 0) return 'rules';
  if (isNew && ready > wasReady && scene.newDeployments.size > 0 && !scene.isOfAddress) return 'listed';
  const latest = grouper.latestOf(['listed', 'ready', ...FEWER]);
  const isMore = ready > wasReady;
  // The cluster's own pods have had no step.
  const isOwn = scene.isClustersOwn(happening.key ?? '');
  const followsUnready = !isOwn && !isMore && grouper.latestOf(FEWER) === 'unready';
  if (what === 'endpoints-listed' && happening.actor === 'endpointslice-controller') {
    const { object } = happening.answers ?? {};
    const isAnswer = !isNew && object !== undefined && object.metadata.deletionTimestamp === undefined;
    if (isAnswer || followsUnready) return 'listed';
  }
  if (what === 'rules-written' && latest === 'listed') {
    // kube-proxy may hear of a corrected Service before its endpoints, and first write the old rule once more.
    const decides = hasRegainedEndpoints(happening, grouper) ? ready > 0 : ready === 0 || grouper.isOpen('unready');
    return !isOwn && decides ? 'rules' : undefined;
  }
  if (what === 'rules-written' && happening.wasReady === undefined) return latest === 'unready' ? undefined : latest;
  return isMore ? 'ready' : grouper.latestOf(['leaving', 'crashed']);
}

/** Whether the Service of a rule had no ready endpoints, and has just been given some. */
function hasRegainedEndpoints({ key }: Happening, grouper: Grouper<Topic>): boolean {
  const serviceOf = ({ object }: Happening): string =>
    `Service/${object?.metadata.namespace}/${object?.metadata.labels?.[SERVICE_NAME]}`;
  const lists = grouper.incomplete.flatMap(({ topic, list }) => (topic === 'listed' ? list : []));
  const own = lists.filter((one) => one.what === 'endpoints-listed' && serviceOf(one) === key);
  return own[0]?.wasReady === 0 && Boolean(own.at(-1)?.ready);
}
