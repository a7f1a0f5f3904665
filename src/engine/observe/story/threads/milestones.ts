import type { Event, PersistentVolumeClaim } from '../../../../model/api/generated/types.ts';
import { requestOf } from '../../../api/volumes.ts';
import type { Happening, What } from '../../happenings/happening.ts';
import type { Milestone } from '../../narrate/milestones.ts';
import type { StoryContext } from '../scene.ts';
import type { Thread } from './thread.ts';

/** Each pod of a StatefulSet goes through these: the main steps tell them of the first. */
const ROUTINE: readonly Milestone['say'][] = [
  'claim-node-chosen',
  'volume-made',
  'claim-bound',
  'disk-attached',
  'pod-nominated',
  'room-taken',
];
const RARE: readonly Milestone['say'][] = [
  'claim-wanted',
  'claim-stuck',
  'claim-grown',
  'claim-lost',
  'claim-ending',
  'volume-retained',
  'volume-deleted',
  'disk-detached',
  'disk-held',
  'pod-lacks-storage',
  'pod-preempted',
  'pod-displaced',
  'kind-added',
  'kind-removed',
  'custom-stored',
  'api-availability',
];
const GAP_MS = 1100;

const firstTimes = new WeakMap<StoryContext, Map<string, number>>();

function milestoneIn(happening: Happening): Milestone | undefined {
  const { what, before, object } = happening;
  if (what === 'desired-state-stored' && !before && object?.kind === 'PersistentVolumeClaim')
    return { say: 'claim-wanted', claim: object.metadata.name, size: requestOf(object as PersistentVolumeClaim) ?? '' };
  return happening.milestone;
}

function isRepeated(say: string, { at }: Happening, scene: StoryContext): boolean {
  const times = firstTimes.get(scene) ?? new Map<string, number>();
  const first = times.get(say) ?? at;
  firstTimes.set(scene, times.set(say, first));
  return at - first > GAP_MS;
}

function threadOf(say: Milestone['say']): Thread {
  return {
    gapMs: GAP_MS,
    takes: (happening) => milestoneIn(happening)?.say === say,
    fact: (list) => ({ ...(milestoneIn(list[0]) as Milestone), more: new Set(list.map(({ key }) => key)).size - 1 }),
  };
}

function repeatsOf(say: Milestone['say']): Thread {
  const thread = threadOf(say);
  return {
    ...thread,
    isDetail: true,
    takes: (happening, scene) => thread.takes(happening, scene) && isRepeated(say, happening, scene),
  };
}

/** That a claim waits for a pod is worth a word only if none comes with it. */
const waiting: Thread = {
  ...threadOf('claim-waits'),
  fact(list, scene) {
    const fact = milestoneIn(list[0]);
    const claim =
      fact?.say === 'claim-waits' &&
      scene.find(`PersistentVolumeClaim/${list[0].object?.metadata.namespace}/${fact.claim}`);
    return claim && claim.metadata.resourceVersion === (list[0].object as Event).involvedObject.resourceVersion
      ? fact
      : undefined;
  },
};

const BOOKS = /^(PersistentVolume|PersistentVolumeClaim|VolumeAttachment|CustomResourceDefinition|APIService)\//;
const PROVISIONER = /\/local-path-(storage|provisioner-)/;

const PLAIN_WRITES: ReadonlySet<What> = new Set(['object-made', 'object-changed', 'object-ending', 'object-gone']);

/** The writes between the milestones, and the life of kind's provisioner and its helper pods. */
const quiet: Thread = {
  takes: ({ what, key = '', by }) =>
    PROVISIONER.test(key) ||
    (BOOKS.test(key) && PLAIN_WRITES.has(what)) ||
    /^(local-path|storage)-provisioner@/.test(by),
  fact: () => undefined,
};

/** What claims, volumes, preemption and custom resources have to say. */
export const MILESTONES: readonly Thread[] = [
  ...ROUTINE.map(repeatsOf),
  ...[...ROUTINE, ...RARE].map(threadOf),
  waiting,
  quiet,
];
