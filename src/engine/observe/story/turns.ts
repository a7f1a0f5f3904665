import { type Beat, LATE_STEP_MS } from '../../../model/protocol/story.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Happening } from '../happenings/happening.ts';
import { deedsIn } from './actors.ts';
import { isFlight } from './flights.ts';
import type { Group } from './group.ts';
import { Hops } from './hops.ts';
import type { StoryContext } from './scene.ts';
import type { Thread } from './threads/thread.ts';
import type { Topic } from './topic.ts';

/** A step whose work was over before the one ahead of it still needs some virtual time, in which it can be shown. */
export const SHORTEST_STEP_MS = 1;
/** More pods than this are drawn as counts, and holding them back would mean sending each of them twice. */
const MOST_PODS = 2_000;

/** Whether a message has brought it about. A fault or a change in the users' requests has none. */
export const hasMessage = ({ topic, list: [first] }: Group<Topic>): boolean =>
  topic !== 'outside' && first !== undefined && first.what !== 'requests' && isFlight(first.message);

export const reportOf = (
  { topic, list }: Group<Topic>,
  scene: StoryContext,
): ReturnType<NonNullable<Thread['reportOf']>> =>
  typeof topic === 'string' ? undefined : topic.reportOf?.(list[0] as Happening, scene);

/** Components overlap in time, but steps take turns. This says what a step shows, and what has to wait for a later one. */
export class Turns {
  private readonly scene: StoryContext;
  private readonly hops: Hops;
  /** The group whose turn it is, until a step has told it. */
  private present: Group<Topic> | undefined;
  private later: readonly Happening[] = [];

  constructor(scene: StoryContext, kernel: Kernel) {
    this.scene = scene;
    this.hops = new Hops(kernel);
  }

  begin(group: Group<Topic>, later: readonly Group<Topic>[]): void {
    const isCrowded = this.scene.all('Pod').length > MOST_PODS;
    this.present = isCrowded ? undefined : group;
    this.later = isCrowded ? [] : later.flatMap(({ list }) => list);
  }

  /** What no step has told by the end of its turn is not held back any longer. */
  end(): void {
    this.scene.effects.pass(this.present?.list ?? [], false);
    this.present = undefined;
    this.later = [];
  }

  /** Lets sentences count what a step of these groups shows at that time. */
  showAt(at: number, groups: readonly Group<Topic>[]): void {
    this.scene.showAt(at, this.scene.effects.hiddenBefore(this.after(groups), doneBy(groups, at)));
  }

  /** These groups become a step. */
  tell(groups: readonly Group<Topic>[], from: number, to: number): Pick<Beat, 'hops' | 'arrivesAt' | 'heldBack'> {
    const { effects } = this.scene;
    const { present } = this;
    const own = doneBy(groups, to);
    const later = this.after(groups);
    const deeds = deedsIn(own);
    const first = deeds.reduce((least, one) => Math.min(least, effects.timeOf(one)), to);
    const arrivesAt = groups.some(hasMessage) ? Math.max(first, from + SHORTEST_STEP_MS / 2) : undefined;
    const isNew = present !== undefined && groups.includes(present);
    const before = arrivesAt !== undefined && isNew ? effects.heldBack([...own, ...later], arrivesAt) : [];
    effects.pass(own, true);
    for (const { key, at } of groups.flatMap((group) => reportOf(group, this.scene) ?? [])) effects.tellUpTo(key, at);
    // A command may carry the clock a little past the step. What the reader has written by then is its result.
    const awaited = later.filter((one) => one.what !== 'desired-state-stored' || effects.timeOf(one) <= to);
    const heldBack = [...before, ...effects.heldBack(awaited, to + LATE_STEP_MS)];
    effects.noteShown(to, later);
    return {
      ...(arrivesAt !== undefined && { arrivesAt, hops: this.hops.of(deeds, from, arrivesAt, to) }),
      ...(heldBack.length > 0 && { heldBack }),
    };
  }

  /** A step that sums up earlier groups comes before the one whose turn it is. */
  private after(groups: readonly Group<Topic>[]): readonly Happening[] {
    const { present, later } = this;
    return present === undefined || groups.includes(present) ? later : [...present.list, ...later];
  }
}

/** A step does not wait for its aftermath. */
const doneBy = (groups: readonly Group<Topic>[], at: number): Happening[] =>
  groups.flatMap(({ list }) => list).filter((one) => one.at <= at);
