/** What is known of a run's stories, apart from where the reader is in them. */
import type { Foresight } from '../../engine/cluster.ts';
import type { FromWorker } from '../../model/channel/messages.ts';
import { type Beat, beatsUntil, type Kept, type Telling } from '../../model/protocol/story.ts';

/** What the page is told of a story; the host knows of which run it is. */
export type StoryPart = Omit<Extract<FromWorker, { type: 'story' }>, 'type' | 'run'>;

/** A story of a branch, as far as it has been looked at. */
export interface Line {
  readonly id: number;
  readonly telling: Telling;
  readonly since: number;
  /** Something else was done then, and another story began. */
  readonly until: number;
  beats: readonly Beat[];
  isWhole: boolean;
  /** When nothing was left to happen; once it is whole. */
  endsAt: number;
  /** When anything happens in it, as far as that is known. */
  changes: readonly number[];
  /** The reader has asked for one of its steps, so it has no more bursts. */
  isStepped?: true;
  /** The clock jumps to the end of its command. */
  isOverrun?: true;
  keeps?: Kept | undefined;
}

/** While no story is told. */
export const NO_LINE: Line = {
  id: 0,
  telling: 'gist',
  since: -1,
  until: Number.POSITIVE_INFINITY,
  beats: [],
  isWhole: true,
  endsAt: 0,
  changes: [],
  isStepped: true,
};

/** An older story is worked out again when the reader goes back to it. */
export const MOST_STORIES = 40;

/** Keeps the latest stories of each branch, and posts their steps to the page as they become known. */
export class StoryLines {
  private readonly post: (part: StoryPart) => void;
  /** In the order of time. */
  private readonly byBranch = new Map<number, readonly Line[]>();
  /** The branch that was last asked about. */
  private branch = 0;
  private nextId = 1;

  constructor(post: (part: StoryPart) => void) {
    this.post = post;
  }

  clear(): void {
    this.byBranch.clear();
  }

  /** Goes to a branch, and finds the story that a moment of it belongs to. */
  at(branch: number, now: number): Line | undefined {
    this.branch = branch;
    return this.byBranch.get(branch)?.findLast(({ since, until }) => since <= now && now < until);
  }

  /** Ends the stories that began before that time. The `unseen` one has not been looked at that far. */
  end(branch: number, now: number, unseen: Line | undefined): void {
    // A new branch has its parent's past.
    const lines =
      this.byBranch.get(branch) ?? (this.byBranch.get(this.branch) ?? []).filter(({ since }) => since < now);
    this.byBranch.set(
      branch,
      lines.map((line) => (line.since < now ? endedAt(line, now, line !== unseen) : line)),
    );
    this.branch = branch;
  }

  /** Adds a story that has no steps yet, in place of any that began at the same time. */
  begin(branch: number, start: Pick<Line, 'telling' | 'since' | 'until' | 'changes'>): Line {
    const { since } = start;
    const line: Line = { ...start, id: this.nextId++, beats: [], isWhole: false, endsAt: since };
    const others = this.byBranch.get(branch) ?? [];
    const before = others.filter((other) => other.since < since).map((other) => endedAt(other, since));
    this.byBranch.set(branch, [...before, line, ...others.filter((other) => other.since > since)]);
    const isRecent = ({ id }: Line): boolean => id > line.id - MOST_STORIES;
    for (const [id, lines] of this.byBranch) this.byBranch.set(id, lines.filter(isRecent));
    this.branch = branch;
    return line;
  }

  /** Adds these steps. With `whole`, the look ahead that has found the story's end. */
  write(line: Line, beats: readonly Beat[], whole: Foresight | undefined): void {
    const first = line.beats.length;
    line.beats = [...line.beats, ...beats];
    line.isWhole = whole !== undefined;
    if (whole !== undefined) {
      line.endsAt = whole.endsAt;
      line.changes = whole.changes;
    }
    const { id, telling, since, keeps, isWhole } = line;
    this.post({ branch: this.branch, id, telling, since, keeps, first, beats, isWhole });
  }
}

const ACTS: ReadonlySet<Beat['fact']['say']> = new Set(['broken', 'zone-lost', 'outside-told']);

/** Whether a step tells an act that takes no time. */
export const tellsAct = ({ fact }: Beat): boolean => ACTS.has(fact.say);

/** Whether something has happened between the moment at which a beat is shown and now, or that is not known yet. */
export function hasOutlived(
  { beats, isWhole, endsAt, changes }: Line,
  place: number,
  now: number,
  lookedUntil = now,
): boolean {
  const { to = now } = beats[place] ?? {};
  const shownAt = isWhole && place === beats.length - 1 ? Math.max(to, endsAt) : to;
  return now > shownAt && (lookedUntil < now || changes.some((at) => at > shownAt && at <= now));
}

/** What would have come later in a story did not come. */
function endedAt(line: Line, at: number, isWhole = true): Line {
  if (line.until <= at) return line;
  return { ...line, until: at, isWhole, endsAt: at, beats: beatsUntil(line.beats, at) };
}
