import type { Caption } from '../../../../model/cluster.ts';
import { isInEveryNamespace, isSystemKey } from '../../../../model/objects/keys.ts';

/** A caption tells what has just happened, which after so much virtual time it no longer has. */
const FRESH_MS = 30_000;

/**
 * The newest caption up to now, unless it is old. The view of a node has none about another node, and one that
 * `hidesSystem` has none about the system's objects.
 */
export function newestOf(
  captions: readonly Caption[],
  now: number,
  view = '',
  hidesSystem = false,
): Caption | undefined {
  const [kind, own] = view.split('/');
  const newest = captions.findLast(({ fact, objects: [subject] }) => {
    // Components meet conflicts all the time, and simply try again.
    if (fact.say === 'write-refused' && fact.who !== 'kubectl') return false;
    if (hidesSystem && (subject === undefined || isSystemKey(subject) || isInEveryNamespace(subject))) return false;
    const { who = '', node = /^kubelet@(.*)/.exec(who)?.[1] ?? own } = fact as { who?: string; node?: string };
    return kind !== 'node' || node === own;
  });
  return newest !== undefined && now - newest.at <= FRESH_MS ? newest : undefined;
}

const imageOf = ({ fact }: Caption): unknown => ('image' in fact ? fact.image : undefined);

/** Whether a caption belongs to the past of this moment, and no later one is about any of its objects or its image. */
export function stillHolds(caption: Caption, captions: readonly Caption[]): boolean {
  const place = captions.lastIndexOf(caption);
  const image = imageOf(caption);
  const isOvertaken = (later: Caption): boolean =>
    later.objects.some((key) => caption.objects.includes(key)) || (image !== undefined && imageOf(later) === image);
  return place >= 0 && !captions.slice(place + 1).some(isOvertaken);
}
