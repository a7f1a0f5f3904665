import { isReady } from '../../../model/api/conditions.ts';
import type { Event, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import type { Happening } from '../happenings/happening.ts';
import { distinct } from './lists.ts';
import { type App, keyOf, SERVICE_NAME, type StoryContext } from './scene.ts';

/** Keys of the objects that a step is about: first those that changed, then those that its sentence names beside them. */
export function objectsOf(
  fact: BeatFact,
  happenings: readonly Happening[],
  scene: StoryContext,
  followed: readonly App[] = [],
): readonly string[] {
  const changed = distinct(
    happenings.flatMap((one) => changedBy(one, scene)),
    (key) => key,
  );
  const namespace = changed.map((key) => key.split('/')[1]).find(Boolean) ?? '';
  const related = happenings.flatMap((one) => relatedTo(one, scene));
  const counted = fact.say === 'apps-ready' ? followed.map(({ key }) => key) : [];
  return [...new Set([...changed, ...related, ...counted, ...namedIn(fact, namespace)])];
}

function changedBy({ what, key, object, host, detail }: Happening, scene: StoryContext): readonly string[] {
  if (object?.kind === 'Event') {
    const { kind, namespace = '', name } = (object as Event).involvedObject;
    return [`${kind}/${namespace}/${name}`];
  }
  if (key !== undefined) return [key];
  if (what === 'fault' || what === 'healed') return scene.find(`Node//${host}`) ? [`Node//${host}`] : [];
  if (what !== 'image-asked' || host === undefined) return [];
  // A kubelet asks for an image without saying for which pod.
  return scene.podsOn(host).flatMap((pod) => (!isReady(pod) && needsImage(pod, detail ?? '') ? keyOf(pod) : []));
}

/** The runtime knows images by their full names. */
export function needsImage({ spec }: Pod, fullName: string): boolean {
  const { initContainers = [], containers, volumes = [] } = spec;
  const images = [...initContainers, ...containers].map(({ image }) => image);
  return [...images, ...volumes.map(({ image }) => image?.reference)].some((one) => one && fullName.includes(one));
}

/** A pod's owner and its app, the node that it has just been given, and an EndpointSlice's Service. */
function relatedTo({ what, key = '', before, object = before }: Happening, scene: StoryContext): readonly string[] {
  const [kind, namespace] = key.split('/');
  if (kind === 'EndpointSlice') return [`Service/${namespace}/${object?.metadata.labels?.[SERVICE_NAME]}`];
  if (kind !== 'Pod' && kind !== 'ReplicaSet') return [];
  const owner = object && controllerOf(object);
  return [
    ...(owner === undefined || owner.kind === 'Node' ? [] : [`${owner.kind}/${namespace}/${owner.name}`]),
    scene.appOf(key, object).key,
    ...(what === 'pod-placed' ? [`Node//${(object as Pod).spec.nodeName}`] : []),
  ];
}

/** What is named without having changed. A missing object is among them, so that a picture can show the gap. */
export function namedIn(fact: BeatFact, namespace: string): readonly string[] {
  const { kind, name } = ('obstacle' in fact && fact.obstacle) || {};
  return [
    ...(kind === undefined ? [] : [`${kind}/${namespace}/${name}`]),
    ...('budget' in fact ? [`PodDisruptionBudget/${namespace}/${fact.budget}`] : []),
    ...('oldSet' in fact ? [`ReplicaSet/${namespace}/${fact.oldSet}`] : []),
    ...('node' in fact && fact.node !== undefined ? [`Node//${fact.node}`] : []),
  ];
}
