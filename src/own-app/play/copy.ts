import { continueFrom, perform, type SimulatedCluster } from '../../engine/cluster.ts';
import { isBeingDeleted } from '../../model/api/object.ts';
import { LONGEST_SECONDS } from '../../model/drill/rows.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { History } from '../../runs/history/history.ts';
import { Playhead, type RecordedInput } from '../../runs/history/playhead.ts';
import { podsByWorkload, shortfallsAmong } from './workloads.ts';

/** A cluster that takes acts and moves in time. */
export interface Actor {
  readonly cluster: SimulatedCluster;
  act(input: Act): void;
  advance(ms: number): void;
}

export const actorOf = (history: History): Actor => ({
  get cluster() {
    return history.cluster;
  },
  act: (input) => void history.input(input, () => {}),
  advance: (ms) => void history.advanceTo(history.cluster.now + ms),
});

/** A copy of a cluster, which writes down its acts so that the run can be opened later. */
export class Copy implements Actor {
  readonly cluster: SimulatedCluster;
  readonly inputs: RecordedInput[] = [];
  readonly #head: Playhead;

  constructor(original: SimulatedCluster) {
    this.cluster = continueFrom(original.moment());
    this.#head = new Playhead(this.cluster);
  }

  act(input: Act): void {
    const entered = { ...this.cluster.position, input };
    const outcome = perform(this.cluster, input);
    if (typeof outcome !== 'function') throw new Error(outcome.error?.message);
    this.inputs.push(entered);
    this.#head.follow(entered, outcome);
  }

  get isRefused(): boolean {
    return this.inputs.some(({ refusal }) => refusal !== undefined);
  }

  /** `watch` is called after each message. */
  advance(ms: number, watch?: () => void): void {
    this.cluster.advanceTo(this.cluster.now + ms, ({ body }) => {
      if (body.type !== 'requests') watch?.();
      return false;
    });
    watch?.();
    this.#head.settle();
  }
}

const LOOK_EVERY_MS = 5_000;

/** Waits until all pods are ready and no old one is left, and then for a whole second, by which requests are counted. */
export function settle(actor: Actor, workloadsNow: () => readonly string[]): void {
  const isCalm = (): boolean => {
    const { cluster } = actor;
    const workloads = workloadsNow();
    const groups = podsByWorkload(cluster);
    return (
      !cluster.isTypedIn &&
      shortfallsAmong(cluster, workloads).length === 0 &&
      !workloads.some((key) => groups.get(key)?.some(isBeingDeleted))
    );
  };
  // A rollout can look calm between two of its steps, so it has to be calm several times in a row.
  for (let [ms, calm] = [0, 0]; calm < 3 && ms < LONGEST_SECONDS * 1000; ms += LOOK_EVERY_MS) {
    actor.advance(LOOK_EVERY_MS);
    calm = isCalm() ? calm + 1 : 0;
  }
  actor.advance(1000 - (actor.cluster.now % 1000));
}
