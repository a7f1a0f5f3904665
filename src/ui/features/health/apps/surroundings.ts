import type { Event, Node, Pod } from '../../../../model/api/generated/types.ts';
import type { Elected } from '../../../../words/facts.ts';
import type { Mirror } from '../../../session/mirror.ts';
import { conditionOf } from './conditions.ts';
import type { AppFact } from './line.ts';
import { whyClaims } from './why-claims.ts';

/** What has to be known around a pod to say why it waits. */
export interface Surroundings {
  /** Whether a node reports. */
  isHeard(node: string): boolean;
  /** Whether nobody gives pods a place, or makes any. */
  isStopped(what: Elected): boolean;
  /** What the kubelet says of the volumes of a pod that it cannot start. */
  complaintAbout(pod: Pod): string | undefined;
  /** What is wrong with the claims of a pod that has no node. */
  troubleOfClaims(pod: Pod): AppFact | undefined;
}

export function surroundingsIn(mirror: Mirror): Surroundings {
  let complaints: ReadonlyMap<string, string> | undefined;
  return {
    isHeard: (name) =>
      conditionOf(mirror.object<Node>(`Node//${name}`)?.status?.conditions, 'Ready')?.status === 'True',
    isStopped: (what) => mirror.health.some(({ id, state }) => id === what && state === 'stopped'),
    troubleOfClaims: (pod) => whyClaims(pod, mirror),
    complaintAbout: ({ metadata, status }) => {
      if (status?.containerStatuses?.some(({ state }) => state?.waiting?.reason !== 'ContainerCreating'))
        return undefined;
      complaints ??= mountComplaints(mirror);
      return complaints.get(metadata.uid ?? '');
    },
  };
}

/** The newest of each pod, by its uid. */
function mountComplaints(mirror: Mirror): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const key of mirror.keysOfKind('Event')) {
    const event = mirror.object<Event>(key);
    if (event?.reason === 'SuccessfulAttachVolume') found.delete(event.involvedObject.uid ?? '');
    if (event?.reason !== 'FailedMount' && event?.reason !== 'FailedAttachVolume') continue;
    // `MountVolume.SetUp failed for volume "v" : configmap "nope" not found`
    found.set(
      event.involvedObject.uid ?? '',
      (event.message ?? '').replace(/^MountVolume\.\S+ failed for volume "[^"]*" : /, ''),
    );
  }
  return found;
}
