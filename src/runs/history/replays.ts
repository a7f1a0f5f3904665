import { type Crash, continueFrom, type SimulatedCluster } from '../../engine/cluster.ts';
import { type Branch, keptBefore } from './branch.ts';
import type { Checkpoints } from './checkpoints.ts';
import { Playhead } from './playhead.ts';

/** A replay through a gap keeps a checkpoint after so many messages. */
const GAP_MESSAGES = 50_000;
/** A gap of more virtual time than this takes noticeably long to replay. */
const FAR_MS = 120_000;

/** Goes on until `stop` says true. Returns how much is done, from 0 to 1, or undefined at the end. */
export type Steps = (stop?: () => boolean) => number | undefined;

/** Whether a time lies far into a part of the branch that has not been replayed since the run was loaded. */
export const isFar = (branch: Branch, at: number): boolean =>
  branch.hasGaps && Math.min(at, branch.end.at) - keptBefore(branch, at).at > FAR_MS;

interface Replayed {
  readonly checkpoints: Checkpoints;
  readonly isLarge: boolean;
  realNow(): number;
  readonly tellCrash: ((crash: Crash) => void) | undefined;
}

/** Builds the cluster of any time of a branch anew, from the checkpoint before that time. */
export class Replays {
  private readonly of: Replayed;

  constructor(of: Replayed) {
    this.of = of;
  }

  at(branch: Branch, at: number): Playhead {
    const head = this.headBefore(branch, at);
    this.inSteps(head, branch, at)();
    return head;
  }

  /** A cluster at the checkpoint. */
  headBefore(branch: Branch, at: number): Playhead {
    const from = keptBefore(branch, at);
    return new Playhead(this.secured(continueFrom(from.moment)), from.entered, from.pending);
  }

  /** Takes such a cluster to the time. In a gap it keeps checkpoints on its way. */
  inSteps(head: Playhead, branch: Branch, at: number): Steps {
    const { checkpoints, isLarge, realNow } = this.of;
    const from = head.cluster.now;
    const to = Math.min(at, branch.end.at);
    const keptEvery = branch.hasGaps && !isLarge ? GAP_MESSAGES : Number.POSITIVE_INFINITY;
    let messages = 0;
    let workMs = 0;
    return (stop) => {
      let isStopped = false;
      const stops = (): boolean => {
        isStopped = stop?.() === true;
        return ++messages >= keptEvery || isStopped;
      };
      for (;;) {
        const began = realNow();
        head.replayTo(branch, to, stops);
        workMs += realNow() - began;
        if (isStopped) return (head.cluster.now - from) / (to - from || 1);
        if (messages < keptEvery) return undefined;
        checkpoints.fillGap(branch, head, workMs);
        messages = 0;
        workMs = 0;
      }
    };
  }

  /** If somebody listens for crashes, the cluster outlives a component that fails. */
  secured(cluster: SimulatedCluster): SimulatedCluster {
    const { tellCrash } = this.of;
    return tellCrash === undefined ? cluster : cluster.outlive(tellCrash);
  }
}
