import type { DaemonSet, Deployment, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import { isSameTemplate } from '../../components/controllers/deployment/revisions.ts';
import type { Happening } from '../happenings/happening.ts';
import { appOf, appsOf } from './lists.ts';
import { type App, keyOf, type StoryContext } from './scene.ts';

/** The name of what controls a pod. */
export const setOf = (pod: KubernetesObject | undefined): string | undefined => pod && controllerOf(pod)?.name;

export const revisionOf = (set: KubernetesObject | undefined): number =>
  Number(set?.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);

/** Names of a Deployment's ReplicaSets, the newest revision first. */
export function replicaSetsOf(app: App, scene: StoryContext): readonly string[] {
  const sets = scene.all('ReplicaSet', app.key.split('/')[1]).filter((set) => setOf(set) === app.name);
  return sets.sort((a, b) => revisionOf(b) - revisionOf(a)).map(({ metadata }) => metadata.name);
}

export const isNewest = (set: string | undefined, app: App, scene: StoryContext): boolean =>
  set !== undefined && replicaSetsOf(app, scene)[0] === set;

/** Whether a write gives a workload the template of an earlier revision, which is all that `rollout undo` does. */
export function isRollback(was: Deployment | DaemonSet, is: Deployment | DaemonSet, scene: StoryContext): boolean {
  const template = is.spec?.template;
  if (isSameTemplate(was.spec?.template, template)) return false;
  return scene.earlierRevisions.some((revision) => {
    const kept = ('data' in revision ? revision.data : revision) as Partial<Deployment> | undefined;
    return controllerOf(revision)?.uid === is.metadata.uid && isSameTemplate(kept?.spec?.template, template);
  });
}

/**
 * The replicas that the ReplicaSet controller was acting on when it created or deleted these pods, if that value has been
 * overruled by then: the pods have moved away from the new value, towards the one before it.
 */
export function overruledReplicas(list: readonly Happening[], scene: StoryContext): { overruled?: number } {
  const { what, at, object } = list.at(-1) as Happening;
  const set = setOf(object);
  if (!list.every((one) => one.actor === 'replicaset-controller' && setOf(one.object) === set)) return {};
  const app = appOf(list, scene);
  const keys = [app.key, `ReplicaSet/${object?.metadata.namespace}/${set}`];
  const scaling = scene.scalings.findLast((one) => one.at <= at && keys.includes(one.key));
  if (scaling === undefined) return {};
  const { from, to } = scaling;
  const pods = scene.podsOf(app).filter((pod) => setOf(pod) === set && pod.status?.phase !== 'Failed').length;
  const isOverruled = what === 'pod-made' ? to < pods && pods <= from : from <= pods && pods < to;
  return isOverruled ? { overruled: from } : {};
}

/** Whether it scales a workload in the opposite direction to the last time. */
export function isScaledBack({ key, at }: Happening, scene: StoryContext): boolean {
  const [last, previous] = scene.scalings.filter((one) => one.key === key).reverse();
  return last?.at === at && previous !== undefined && last.to > last.from !== previous.to > previous.from;
}

/** What is said of pods that controllers have created. */
export function podsMade(list: readonly Happening[], scene: StoryContext): BeatFact {
  const apps = appsOf(list, scene);
  if (apps.length > 1) return { say: 'apps-pods-made', apps: apps.length, pods: list.length };
  const app = appOf(list, scene);
  // Scaling during a rollout adds pods to the old ReplicaSet too.
  const [newest] = replicaSetsOf(app, scene);
  const ofNewest = list.filter(({ object }) => newest !== undefined && setOf(object) === newest);
  const first = (ofNewest[0] ?? list[0])?.object as Pod;
  const set = setOf(first) ?? app.name;
  const all = scene.podsOf(app);
  const old = all.filter((pod) => setOf(pod) !== set);
  if (old.length > 0 && isNewest(set, app, scene)) {
    const oldSet = setOf(old[0]) ?? '';
    const stay = old.filter((pod) => setOf(pod) === oldSet).length;
    return { say: 'rollout-pods-made', app: app.name, set, pods: ofNewest.length, oldSet, old: stay };
  }
  const made = new Set(list.map(({ key }) => key));
  const others = all.filter((pod) => setOf(pod) === set && !made.has(keyOf(pod)));
  return {
    say: 'pods-made',
    maker: controllerOf(first)?.kind.replace(/Controller$/, '') ?? 'ReplicaSet',
    app: app.name,
    set,
    pods: list.length,
    had: others.filter(({ status }) => status?.phase !== 'Failed').length,
    placed: all.filter((pod) => made.has(keyOf(pod)) && pod.spec.nodeName).length,
    ...overruledReplicas(list, scene),
  };
}

/** That a Deployment has replaced these pods, and only pods of its newest ReplicaSet are left. */
export function rolloutDone(ended: readonly Happening[], scene: StoryContext): BeatFact | undefined {
  const [app, ...others] = appsOf(ended, scene);
  if (app === undefined || others.length > 0) return undefined;
  const [set, ...older] = replicaSetsOf(app, scene);
  const oldSet = setOf(ended[0]?.object ?? ended[0]?.before) ?? '';
  if (set === undefined || !older.includes(oldSet)) return undefined;
  if (scene.podsOf(app).some((pod) => setOf(pod) !== set)) return undefined;
  return { say: 'rollout-done', app: app.name, set, oldSet, ready: scene.readyPodsOf(app).length };
}
