import { hasCondition } from '../../model/api/conditions.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { isSystemNamespace } from '../../model/objects/keys.ts';
import type { PodCount } from '../../model/state/cluster-state.ts';

/** With more samples than this, every second one is dropped. */
const MOST_SAMPLES = 600;
const NONE = { ready: 0, unready: 0, starting: 0, pending: 0 };

/** Counts the user's pods as they change, and keeps the counts of the moments that frames have shown. */
export class PodCounter {
  #count = { ...NONE };
  #samples: PodCount[] = [];
  #everyMs = 1_000;

  add(pod: Pod | null | undefined, by: 1 | -1): void {
    if (!pod || pod.metadata.deletionTimestamp || isSystemNamespace(pod.metadata.namespace ?? '')) return;
    const phase = pod.status?.phase;
    if (phase === 'Running') this.#count[hasCondition(pod, 'Ready') ? 'ready' : 'unready'] += by;
    else if (phase === 'Pending') this.#count[pod.spec.nodeName ? 'starting' : 'pending'] += by;
  }

  forgetPods(): void {
    this.#count = { ...NONE };
  }

  /** Drops the samples from that time on, for another branch or another run. */
  cut(at: number): void {
    this.#samples = this.#samples.filter((sample) => sample.at < at);
    if (this.#samples.length === 0) this.#everyMs = 1_000;
  }

  sample(at: number): void {
    if (at - (this.#samples.at(-1)?.at ?? -Infinity) < this.#everyMs) return;
    if (this.#samples.push({ at, ...this.#count }) < MOST_SAMPLES) return;
    this.#samples = this.#samples.filter((_, i) => i % 2 === 0);
    this.#everyMs *= 2;
  }

  upTo(now: number): PodCount[] {
    return [...this.#samples.filter(({ at }) => at < now), { at: now, ...this.#count }];
  }
}
