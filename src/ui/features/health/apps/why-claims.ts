import type { Event, PersistentVolumeClaim, Pod } from '../../../../model/api/generated/types.ts';
import { splitKey } from '../../../../model/keys.ts';
import type { Mirror } from '../../../session/mirror.ts';
import { claimKeyIn } from '../../../session/volumes.ts';
import type { AppFact } from './line.ts';

/** Which of its claims keeps a pod from getting a node; undefined while they are bound or just on their way. */
export function whyClaims(pod: Pod, mirror: Mirror): AppFact | undefined {
  for (const key of pod.spec.volumes?.flatMap((volume) => claimKeyIn(pod, volume) ?? []) ?? []) {
    const claim = mirror.object<PersistentVolumeClaim>(key);
    const { name } = splitKey(key);
    if (!claim || claim.metadata.deletionTimestamp)
      return { say: 'claim-missing', claim: name, isEnding: claim !== undefined };
    const message = complaintAbout(claim, mirror);
    if (message) return { say: 'claim-unbound', claim: name, message };
  }
  return undefined;
}

/** A provisioner that has not answered after so many reminders is not there. */
const REMINDERS = 3;

/** What the events of a claim that is not bound say against it; a warning says the most. */
export function complaintAbout({ metadata, status }: PersistentVolumeClaim, mirror: Mirror): string | undefined {
  if (status?.phase === 'Bound') return undefined;
  const events = mirror
    .keysOfKind('Event')
    .flatMap((key) => mirror.object<Event>(key) ?? [])
    .filter(({ involvedObject }) => involvedObject.uid === metadata.uid);
  const isIgnored = ({ reason, count = 0 }: Event): boolean =>
    reason === 'FailedBinding' || (reason === 'ExternalProvisioning' && count >= REMINDERS);
  return (events.findLast(({ type }) => type === 'Warning') ?? events.findLast(isIgnored))?.message;
}
