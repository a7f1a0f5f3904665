import type { ContainerStatus, Deployment, Event, Pod } from '../../../model/api/generated/types.ts';
import type { Obstacle } from '../../../words/beat-facts.ts';
import { condition, IMAGE_FAILURES, statusesOf } from '../narrate/statuses.ts';
import type { App, StoryContext } from './scene.ts';

/** Why an app lacks ready pods, as its pods' statuses and events say; undefined when they give no reason. */
export function obstacleOf(app: App, scene: StoryContext): Obstacle | undefined {
  const unready = scene.podsOf(app).filter((pod) => !isReady(pod) && pod.status?.phase !== 'Succeeded');
  for (const pod of unready) {
    const obstacle = obstacleOfPod(pod, scene);
    if (obstacle !== undefined) return obstacle;
  }
  const { conditions = [] } = (scene.find(app.key) as Deployment | undefined)?.status ?? {};
  const message = conditions.find(({ type }) => type === 'ReplicaFailure')?.message;
  if (message === undefined) return undefined;
  const quota = /exceeded quota: ([\w.-]+)/.exec(message)?.[1];
  return quota ? { because: 'quota', name: quota } : (missingIn(message) ?? { because: 'refused', message });
}

export const isReady = (pod: Pod): boolean => condition(pod, 'Ready')?.status === 'True';

export function obstacleOfPod(pod: Pod, scene: StoryContext): Obstacle | undefined {
  const scheduled = condition(pod, 'PodScheduled');
  if (scheduled?.reason === 'Unschedulable') return whyUnschedulable(scheduled.message ?? '');
  // A Job's failed pods are the Job's to tell.
  if (pod.status?.phase === 'Failed') return undefined;
  const statuses = statusesOf(pod);
  for (const status of statuses) {
    const obstacle = obstacleOfContainer(status);
    if (obstacle !== undefined) return obstacle;
  }
  if (statuses.every(({ state }) => state?.waiting !== undefined)) return failedMountOf(pod, scene);
  const init = pod.status?.initContainerStatuses?.find(({ state, ready }) => state?.running && !ready);
  if (init !== undefined) return { because: 'init', name: init.name };
  const probed = statuses.find(({ state, ready }) => state?.running && !ready);
  return probed && { because: 'probe', name: probed.name };
}

function whyUnschedulable(message: string): Obstacle {
  const resource = /Insufficient ([\w/-]+(?:\.[\w/-]+)*)/.exec(message)?.[1];
  if (resource !== undefined) return { because: 'resource', name: resource };
  if (/unbound immediate|available persistent volumes/.test(message)) return { because: 'unbound' };
  return missingIn(message) ?? { because: 'no-node', message };
}

function obstacleOfContainer(status: ContainerStatus): Obstacle | undefined {
  const { name, image, ready, state, lastState, restartCount } = status;
  const { reason = '', message = '' } = state?.waiting ?? {};
  if (IMAGE_FAILURES.has(reason)) return { because: 'image', name: image };
  if (reason.endsWith('Error')) return missingIn(message) ?? { because: 'cannot-start', name, message };
  const ended = state?.terminated ?? lastState?.terminated;
  if (ready || ended === undefined || (restartCount === 0 && reason !== 'CrashLoopBackOff')) return undefined;
  return ended.reason === 'OOMKilled'
    ? { because: 'memory', name }
    : { because: 'exit', name, exitCode: ended.exitCode };
}

/** A volume that cannot be mounted leaves no trace in the pod's status, only an event. */
function failedMountOf({ metadata }: Pod, scene: StoryContext): Obstacle | undefined {
  const { message } =
    (scene.all('Event', metadata.namespace) as readonly Event[]).find(
      ({ reason, involvedObject }) => reason === 'FailedMount' && involvedObject.uid === metadata.uid,
    ) ?? {};
  return message === undefined ? undefined : (missingIn(message) ?? { because: 'mount', message });
}

const KINDS: Readonly<Record<string, string>> = {
  secret: 'Secret',
  configmap: 'ConfigMap',
  serviceaccount: 'ServiceAccount',
  persistentvolumeclaim: 'PersistentVolumeClaim',
};

/** The object or key that a message of Kubernetes says is missing. */
function missingIn(message: string): Obstacle | undefined {
  const [, kind = '', name] = /(\w+) "([^"]+)" not found/.exec(message) ?? [];
  if (name !== undefined && kind in KINDS) return { because: 'missing', kind: KINDS[kind], name };
  const [, key, holder, holderName] = /couldn't find key (\S+) in (\w+) [^/]+\/(\S+)/.exec(message) ?? [];
  return key === undefined ? undefined : { because: 'missing-key', kind: holder, name: holderName, key };
}
