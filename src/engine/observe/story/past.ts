import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Write } from '../happenings/happening.ts';
import { keyOf } from '../message-types/type.ts';
import type { HiddenWrites } from './effects.ts';

/**
 * The objects of one kind at any moment of a story. The copy of the cluster has to run ahead of a step to know that it is
 * complete, but the step's sentence must count what the reader sees when the step ends.
 */
export class PastObjects {
  private readonly initial: readonly KubernetesObject[];
  private readonly revision: number;
  private readonly writes = new Map<string, Write[]>();

  constructor(initial: readonly KubernetesObject[], revision: number) {
    this.initial = initial;
    this.revision = revision;
  }

  record(write: Write): void {
    if (write.revision > this.revision) this.writes.set(write.key, [...(this.writes.get(write.key) ?? []), write]);
  }

  at(time: number, hidden: HiddenWrites | undefined): readonly KubernetesObject[] {
    const changed = new Map<string, KubernetesObject | undefined>();
    for (const [key, writes] of this.writes) {
      const firstHidden = hidden?.get(key)?.revision ?? Number.POSITIVE_INFINITY;
      const write = writes.findLast(({ at, revision }) => at <= time && revision < firstHidden);
      if (write !== undefined) changed.set(key, write.after);
    }
    const unchanged = this.initial.filter((object) => !changed.has(keyOf(object)));
    return [...unchanged, ...[...changed.values()].filter((object) => object !== undefined)];
  }
}
