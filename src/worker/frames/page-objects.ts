import type { Frame } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { MOST_EVENTS } from '../../model/runs/sizes.ts';

type Change = Frame['objects'][number];

const isEvent = (key: string): boolean => key.startsWith('Event/');
const revisionOf = ([, object]: Change): number => Number(object?.metadata.resourceVersion);

/**
 * Remembers which objects of a large cluster the page has. Copying all of them there takes seconds, so after a jump in
 * time it gets only those that differ, and it has only the newest Events.
 */
export class PageObjects {
  private readonly sent = new Map<string, KubernetesObject>();
  /** Oldest first. */
  private readonly events = new Set<string>();

  /** The frame, without the objects that the page has or does not need. */
  reduce(frame: Frame): Frame {
    const keepsObjects = frame.full && this.sent.size > 0;
    const changes = new Map(frame.full ? this.differences(frame.objects) : frame.objects);
    for (const [key, object] of changes) {
      if (!isEvent(key)) continue;
      if (!this.events.delete(key) && object === null) changes.delete(key);
      if (object !== null) this.events.add(key);
    }
    for (const key of this.events) {
      if (this.events.size <= MOST_EVENTS) break;
      this.events.delete(key);
      changes.set(key, null);
    }
    for (const [key, object] of changes) {
      if (object === null) this.sent.delete(key);
      else this.sent.set(key, object);
    }
    return { ...frame, objects: [...changes], ...(keepsObjects && { keepsObjects }) };
  }

  private differences(objects: readonly Change[]): Change[] {
    const events = objects.filter(([key]) => isEvent(key)).sort((a, b) => revisionOf(a) - revisionOf(b));
    const wanted = new Map([...objects.filter(([key]) => !isEvent(key)), ...events.slice(-MOST_EVENTS)]);
    const gone = [...this.sent.keys()].filter((key) => !wanted.has(key)).map((key): Change => [key, null]);
    return [...gone, ...[...wanted].filter(([key, object]) => this.sent.get(key) !== object)];
  }
}
