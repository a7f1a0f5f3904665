import { type ClusterOptions, createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import type { CompareWith } from '../../model/protocol/comparison.ts';
import { History } from '../../runs/history/history.ts';
import type { RecordedInput } from '../../runs/history/playhead.ts';
import { type Differences, differencesOf } from './differences.ts';
import { varied } from './variants.ts';

type Stop = () => boolean;

/** The other cluster of a comparison: it is taken to the time of the shown one. */
export interface ComparedCluster {
  readonly cluster: SimulatedCluster;
  /** False when it has not got there yet. */
  goTo(at: number, stop: Stop): boolean;
}

/** Another cluster to compare the history's with; undefined for a branch that does not exist. */
export function otherOf(
  history: History,
  options: ClusterOptions,
  what: CompareWith,
  realNow: () => number,
): ComparedCluster | undefined {
  if (what.with === 'branch') return otherBranch(history, what.branch);
  // Another seed is meant to make other choices.
  const choices = what.with === 'seed' ? undefined : history.cluster.kernel.choices.saved;
  const other = createCluster(optionsOf(options, what), choices);
  return variant(history, new History(other, realNow, history.tellCrash), what);
}

export const differences = (here: SimulatedCluster, { cluster }: ComparedCluster): Differences =>
  differencesOf(here, cluster);

function optionsOf(options: ClusterOptions, what: CompareWith): ClusterOptions {
  if (what.with === 'etcdMembers') return { ...options, etcdMembers: what.value };
  return what.with === 'seed' ? { ...options, seed: what.value } : options;
}

/** Another future of the same run; beyond its newest moment it just runs on, and nothing of that is kept. */
function otherBranch(history: History, id: number): ComparedCluster | undefined {
  let head = history.playheadAt(history.cluster.now, id);
  if (head === undefined) return undefined;
  return {
    get cluster() {
      return (head as NonNullable<typeof head>).cluster;
    },
    goTo(at, stop) {
      if (head === undefined || at < head.cluster.now) head = history.playheadAt(at, id) ?? head;
      const { cluster } = head as NonNullable<typeof head>;
      const script = history.tree.get(id);
      if (script !== undefined && head?.isIn(script)) return head.replayTo(script, at, stop) && cluster.now >= at;
      return cluster.advanceTo(at, stop);
    },
  };
}

/** The same acts at the same times, done to a cluster with one difference. */
function variant(history: History, other: History, what: CompareWith): ComparedCluster {
  const changed = new WeakMap<RecordedInput, RecordedInput>();
  const change = (entered: RecordedInput): RecordedInput => {
    let made = changed.get(entered);
    if (made === undefined) {
      const { at, after, input } = entered;
      made = { at, after, input: varied(other.cluster, input, what) };
      changed.set(entered, made);
    }
    return made;
  };
  let acts: readonly RecordedInput[] = [];
  return {
    get cluster() {
      return other.cluster;
    },
    goTo(at, stop) {
      const now = history.script.inputs;
      // In another branch of the shown run other things were done: this one begins again.
      const isOther = acts.some((entered, i) => entered !== now[i]);
      acts = [...now];
      if (isOther) other.restart();
      if (at < other.cluster.now) other.seek(at);
      if (other.isPast) return other.advanceTo(at, stop) && other.cluster.now >= at;
      other.load({ inputs: acts.map(change), end: { at, after: 0 }, byTime: true }, stop);
      return other.cluster.now >= at;
    },
  };
}
