/** The steps of a story, divided wherever the cluster has waited. */
import { componentOf } from '../../../model/machines/address.ts';
import { AFTERWORDS, type Beat } from '../../../model/protocol/story.ts';
import type { WaitReason } from '../../../model/protocol/wait.ts';

export interface Step {
  /** In its story, from 0. The steps that the story goes on from count back from -1. */
  readonly place: number;
  readonly beat: Beat;
}

export interface Wait {
  readonly ms: number;
  readonly reason: WaitReason | undefined;
}

export interface Moment {
  readonly at: number;
  /** When its last step is over. */
  readonly until: number;
  /** What lies between it and the moment before. */
  readonly wait: Wait | undefined;
  /** None while the wait goes on. */
  readonly steps: readonly Step[];
}

/** A step that takes so long sums up something that goes on, such as a crash loop. */
const LASTING_MS = 10_000;

/**
 * The first `count` steps have happened. If the cluster waits for the next, that wait is the last moment. The steps about
 * the users are left out, because their bar tells of them.
 */
export function momentsOf(beats: readonly Beat[], count = beats.length): Moment[] {
  const all = beats.flatMap((beat, place) =>
    AFTERWORDS.has(beat.fact.say) || beat.isOfRequests ? [] : { place, beat },
  );
  const steps = all.filter(
    ({ place, beat }, i) => place < count || (isLater(beat) && (all[i - 1]?.place ?? count) < count),
  );
  const starts = steps.flatMap(({ beat }, index) => (index === 0 || isLater(beat) ? { index, beat } : []));
  return starts.map(({ index, beat }, i): Moment => {
    const own = steps.slice(index, starts[i + 1]?.index).filter(({ place }) => place < count);
    const at = startOf(beat);
    // The wait began with the step before, and not with a step about the users that lies between the two.
    const ms = at - (steps[index - 1]?.beat.to ?? beat.from);
    const wait = isLater(beat) ? { ms, reason: beat.wait } : undefined;
    return { at, until: own.at(-1)?.beat.to ?? at, wait, steps: own };
  });
}

/** The same for a story that goes on from earlier steps, all of which have happened. */
export function momentsAfter(earlier: readonly Beat[], beats: readonly Beat[], count: number): Moment[] {
  if (earlier.length === 0) return momentsOf(beats, count);
  // A story that begins near the end of a wait does not know that there was one.
  const all = [...earlier, ...beats].map((beat, i, { [i - 1]: before }) =>
    before && !isLater(beat) && beat.from - before.to >= LASTING_MS ? { ...beat, laterMs: 0 } : beat,
  );
  return momentsOf(all, earlier.length + count).map((moment) => ({
    ...moment,
    steps: moment.steps.map(({ place, beat }) => ({ place: place - earlier.length, beat })),
  }));
}

const isLater = ({ laterMs }: Beat): boolean => laterMs !== undefined;

/** A step begins with the wait before it. */
export const startOf = ({ from, laterMs = 0 }: Beat): number => from + laterMs;

/** For how long a step goes on, if that is worth saying. */
export function lastingMs(beat: Beat): number | undefined {
  const ms = beat.to - startOf(beat);
  return ms >= LASTING_MS ? ms : undefined;
}

/** Whether the actor is one of the controllers inside the controller manager. */
export const isInManager = ({ actor, actors: [process = ''] }: Beat): boolean =>
  actor !== undefined &&
  actor !== 'user' &&
  actor !== 'controller-manager' &&
  componentOf(process) === 'controller-manager';
