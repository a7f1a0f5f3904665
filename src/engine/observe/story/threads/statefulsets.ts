import { conditionOf } from '../../../../model/api/conditions.ts';
import type { Node, Pod, StatefulSet } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { firstOrdinal, isWanted, ordinalOf } from '../../../api/ordinals.ts';
import type { Happening } from '../../happenings/happening.ts';
import type { StoryContext } from '../scene.ts';
import { isChangeOf, isNewlyApplied, ownerKey } from './taking.ts';
import type { Thread } from './thread.ts';

/** Larger sets are told as any app is: the first pod, and then all others in one beat. */
const MOST_NAMED = 5;
const CONTROLLER = 'statefulset-controller';

/** The set of a pod, and the pod's place in it. */
function placeOf(happening: Happening, scene: StoryContext): { set: StatefulSet; ordinal: number } | undefined {
  const key = ownerKey(happening, 'StatefulSet');
  const set = key === undefined ? undefined : (scene.find(key) as StatefulSet | undefined);
  return set && { set, ordinal: ordinalOf(set, (happening.object ?? happening.before) as KubernetesObject) ?? 0 };
}

function isNamed(happening: Happening, scene: StoryContext): boolean {
  const set = placeOf(happening, scene)?.set;
  return set !== undefined && Math.max(set.spec.replicas ?? 1, set.status?.replicas ?? 0) <= MOST_NAMED;
}

const namesIn = (list: readonly Happening[]): string[] => list.map(({ object }) => object?.metadata.name ?? '');
const isOrdered = ({ spec }: StatefulSet): boolean => spec.podManagementPolicy !== 'Parallel';

function isWhole({ metadata, spec, status }: StatefulSet): boolean {
  return (
    status?.observedGeneration === metadata.generation &&
    [status?.replicas, status?.readyReplicas, status?.updatedReplicas].every((count) => count === spec.replicas)
  );
}

/** What only a StatefulSet has to say: names, and their order. */
export const STATEFUL_SETS: readonly Thread[] = [
  {
    takes: (happening) => isNewlyApplied(happening, 'StatefulSet'),
    fact([{ object }]) {
      const set = object as StatefulSet;
      return {
        say: 'members-wanted',
        app: set.metadata.name,
        copies: set.spec.replicas ?? 1,
        isOrdered: isOrdered(set),
      };
    },
  },
  {
    // A pod's end is told with its successor, or with its deletion.
    takes: (happening, scene) =>
      (happening.what === 'pod-made' || happening.what === 'pod-gone') && isNamed(happening, scene),
    fact(list, scene) {
      const made = list.filter(({ what }) => what === 'pod-made');
      const { set, ordinal = 0 } = (made[0] && placeOf(made[0], scene)) ?? {};
      if (set === undefined) return undefined;
      const after = isOrdered(set) && ordinal > firstOrdinal(set) && `${set.metadata.name}-${ordinal - 1}`;
      return {
        say: 'members-made',
        pods: namesIn(made),
        ...(after && { after }),
        isAgain: made.length < list.length || made.every(({ key }) => scene.written.some((one) => one.key === key)),
        hasClaims: set.spec.volumeClaimTemplates !== undefined,
      };
    },
    gapMs: 150,
  },
  {
    takes: (happening, scene) =>
      happening.what === 'pod-ending' &&
      happening.actor === CONTROLLER &&
      (happening.object as Pod).status?.phase === 'Running' &&
      isNamed(happening, scene),
    fact(list, scene) {
      const { set, ordinal = 0 } = placeOf(list[0], scene) ?? {};
      const keepsClaims =
        set?.spec.volumeClaimTemplates !== undefined &&
        set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Retain';
      return set && { say: 'members-leave', pods: namesIn(list), isUpdate: isWanted(set, ordinal), keepsClaims };
    },
    gapMs: 150,
  },
  {
    takes(happening, scene) {
      if (happening.what !== 'pod-ending' || !ownerKey(happening, 'StatefulSet')) return false;
      const node = scene.find(`Node//${(happening.object as Pod).spec.nodeName}`) as Node | undefined;
      return node !== undefined && conditionOf(node, 'Ready')?.status === 'Unknown';
    },
    fact: (list) => ({ say: 'members-stranded', pods: namesIn(list) }),
  },
  // What follows from it says that a pod is ready: the next one, or the whole set.
  { takes: (happening, scene) => happening.what === 'pod-ready' && isNamed(happening, scene), fact: () => undefined },
  {
    takes: (happening) => isChangeOf(happening, 'StatefulSet') && happening.actor === CONTROLLER,
    fact(list) {
      const set = list.at(-1)?.object as StatefulSet;
      return isWhole(set)
        ? { say: 'members-ready', app: set.metadata.name, copies: set.spec.replicas ?? 1 }
        : undefined;
    },
  },
];
