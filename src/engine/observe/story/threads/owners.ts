import type { Deployment } from '../../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../../model/api/object.ts';
import { deepEqual } from '../../../api/share.ts';
import type { Happening, What } from '../../happenings/happening.ts';
import { speakerAt } from '../../narrate/speakers.ts';
import { nameIn } from '../lists.ts';
import { isWorkload, type StoryContext } from '../scene.ts';
import type { Thread } from './thread.ts';

type Change = 'released' | 'adopted' | 'orphaned';

const WRITES: ReadonlySet<What> = new Set([
  'object-made',
  'object-changed',
  'set-made',
  'set-scaled',
  'endpoints-listed',
]);

/** How controllers answer what was done by hand to the objects that they own. */
export const OWNERS: readonly Thread[] = [
  ...(['released', 'adopted', 'orphaned'] as const).map(
    (change): Thread => ({
      takes: (happening, scene) =>
        changeOf(happening) === change && !scene.isClustersOwn(happening.key ?? '', happening.object),
      fact(all) {
        const [first] = all;
        const { kind } = first.object as KubernetesObject;
        const list = all.filter(({ object }) => object?.kind === kind);
        return { say: 'owner-changed', who: whoOf(first), change, kind, names: list.map(nameIn) };
      },
    }),
  ),
  {
    takes: (happening, scene) => undoneBy(happening, scene) !== undefined,
    fact(list) {
      const [first] = list;
      const { before, object } = first;
      const { kind } = object as KubernetesObject;
      const owner = controllerOf(object as KubernetesObject);
      const { replicas } = (object as Deployment).spec ?? {};
      return {
        say: 'change-undone',
        who: whoOf(first),
        kind,
        names: list.filter((one) => one.object?.kind === kind && one.actor === first.actor).map(nameIn),
        wasDeleted: before === undefined,
        ...(first.what === 'set-scaled' && { replicas }),
        // A Node only stands in as the owner of a mirror pod.
        ...(owner && owner.kind !== 'Node' && { owner: `${owner.kind} ${owner.name}` }),
      };
    },
  },
];

const whoOf = ({ actor, by }: Happening): string => actor ?? speakerAt(by);

function changeOf({ what, key = '', actor, object }: Happening): Change | undefined {
  if (what !== 'owner-changed' || !isWorkload(key)) return undefined;
  if (object && controllerOf(object)) return 'adopted';
  return actor === 'generic-garbage-collector' ? 'orphaned' : 'released';
}

/** The write of a person that this one takes back. */
function undoneBy({ what, key, before, object }: Happening, { written }: StoryContext): Happening | undefined {
  if (object === undefined || !WRITES.has(what)) return undefined;
  return written.findLast((write) => {
    const original = write.before;
    if (original?.kind !== object.kind) return false;
    if (before !== undefined) return write.key === key && isRevert(before, object, original, write.object);
    const owner = controllerOf(object)?.uid;
    // A controller that generates names gives the new object another one.
    const isSuccessor = object.metadata.generateName !== undefined && owner === controllerOf(original)?.uid;
    const isDeleted = write.object === undefined || write.object.metadata.deletionTimestamp !== undefined;
    return isDeleted && (write.key === key || isSuccessor);
  });
}

const contentOf = (object: KubernetesObject | undefined): object => ({ ...object, metadata: {}, status: {} });

function isRevert(
  before: KubernetesObject,
  after: KubernetesObject,
  original: KubernetesObject,
  changed: KubernetesObject | undefined,
): boolean {
  const isSame = (one: KubernetesObject | undefined, other: KubernetesObject): boolean =>
    deepEqual(contentOf(one), contentOf(other));
  return isSame(changed, before) && isSame(after, original) && !isSame(before, after);
}
