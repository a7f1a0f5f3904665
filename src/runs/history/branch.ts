import type { Choice, Moment, Position, SimulatedCluster } from '../../engine/cluster.ts';
import type { SavedChoices } from '../../model/protocol/choices.ts';
import type { BranchPlace } from '../../model/runs/run.ts';
import { isBefore, type Playhead, type RecordedInput, type Script } from './playhead.ts';

/** A checkpoint of a branch. */
export interface Kept extends Position {
  moment: Moment;
  /** How many inputs of the branch came before. */
  readonly entered: number;
  readonly pending: Playhead['pending'];
  /** Engine work since the beginning of the run, in ms. */
  readonly work: number;
  /** What it holds beside the checkpoint before it. Zero for one that is made on demand. */
  bytes: number;
}

/** The first checkpoint of a run, whose cluster is made only when it is needed. */
export function keptOnDemand({ at, after, cluster }: Position & { cluster(): SimulatedCluster }): Kept {
  let made: Moment | undefined;
  return {
    at,
    after,
    get moment() {
      made ??= cluster().moment();
      return made;
    },
    entered: 0,
    pending: [],
    work: 0,
    bytes: 0,
  };
}

/** One future of a run: its inputs and its checkpoints. */
export interface Branch extends Script, BranchPlace {
  name: string;
  readonly inputs: RecordedInput[];
  kept: Kept[];
  end: Position;
  /** The last random choice before its end. */
  lastChoice: Choice | undefined;
  /** Those that its cluster was loaded with. */
  readonly savedChoices: SavedChoices | undefined;
  /** It was loaded without being replayed, so a replay keeps checkpoints on its way. */
  readonly hasGaps: boolean;
  /** It was loaded with its run, and the page has not shown it yet. */
  isUnseen?: boolean;
}

/** What a branch has up to a position, with so many of its inputs. */
export const upTo = (
  { inputs, kept }: Branch,
  end: Position,
  entered: number,
): Pick<Branch, 'inputs' | 'kept' | 'end'> => ({
  inputs: inputs.slice(0, entered),
  kept: kept.filter((one) => !isBefore(end, one) && one.entered <= entered),
  end,
});

/** The newest checkpoint from which a time of the branch can be reached. */
export const keptBefore = ({ kept, end }: Branch, at: number): Kept =>
  kept.findLast((one) => one.at <= at && !isBefore(end, one)) ?? (kept[0] as Kept);

/** A name for the branch that begins with an act. */
export function nameOf(title: string, known: readonly Branch[]): string {
  const name = title.slice(0, 40);
  let n = 1;
  while (known.some((branch) => branch.name === (n === 1 ? name : `${name} (${n})`))) n++;
  return n === 1 ? name : `${name} (${n})`;
}
