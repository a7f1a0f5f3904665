import { isReady } from '../../../model/api/conditions.ts';
import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import { whyPodWaits } from '../../../model/pods/why-pod-waits.ts';
import type { Obstacle } from '../../../words/beat-facts.ts';
import type { App, StoryContext } from './scene.ts';

/** Why an app lacks ready pods, as its pods' statuses and events say; undefined when they give no reason. */
export function obstacleOf(app: App, scene: StoryContext): Obstacle | undefined {
  const unready = scene.podsOf(app).filter((pod) => !isReady(pod));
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

/** The diagnosis of a pod, as a step words it. */
export function obstacleOfPod(pod: Pod, scene: StoryContext): Obstacle | undefined {
  const wait = whyPodWaits(pod, scene.surroundings);
  switch (wait?.because) {
    case 'resource-claim-missing':
      return { because: 'missing', kind: 'ResourceClaim', name: wait.claim };
    case 'claim-missing':
      return wait.isEnding
        ? { because: 'unbound' }
        : { because: 'missing', kind: 'PersistentVolumeClaim', name: wait.claim };
    case 'claim-unbound':
      return { because: 'unbound' };
    case 'unschedulable':
      return wait.short ? { because: 'resource', name: wait.short } : { because: 'no-node', message: wait.message };
    case 'mount':
      return missingIn(wait.message) ?? { because: 'mount', message: wait.message };
    case 'image':
      return { because: wait.isInvalid ? 'image-name' : 'image', name: wait.image };
    case 'cannot-start':
      return missingIn(wait.message) ?? { because: 'cannot-start', name: wait.container, message: wait.message };
    case 'exits':
      return wait.reason === 'OOMKilled'
        ? { because: 'memory', name: wait.container }
        : { because: 'exit', name: wait.container, exitCode: wait.exitCode };
    case 'init':
      return { because: 'init', name: wait.container };
    case 'unready':
      return { because: 'probe', name: wait.container };
    // These have steps of their own.
    case 'no-scheduler':
    case 'gated':
    case 'preempting':
    case 'setup':
    case 'node-not-ready':
    case undefined:
      return undefined;
  }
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
