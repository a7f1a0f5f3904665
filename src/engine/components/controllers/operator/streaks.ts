/**
 * Notices a parent that never comes to rest, as when two controllers undo each other's work, and slows it down.
 * @translate notes
 */
import type { OperatorProblem } from '../../../../model/views/operator.ts';
import { named } from './log.ts';
import type { Streak } from './state.ts';
import { type Purpose, STATUS } from './writes.ts';

/** A streak ends when nothing has had to be changed for so long. */
export const CALM_MS = 6_000;
/** How long a parent that does not come to rest waits before each write. */
export const PAUSE_MS = 2_000;
const MOST_REPEATS = 3;
const MOST_ROUNDS = 30;
const MOST_REMEMBERED = 40;

export const isRestless = (streak: Streak | undefined): streak is Streak =>
  streak !== undefined && (streak.repeats >= MOST_REPEATS || streak.rounds >= MOST_ROUNDS);

export const goesOn = (streak: Streak | undefined, spec: number, now: number): streak is Streak =>
  streak?.spec === spec && (now - streak.lastAt < CALM_MS || streak.waitsUntil !== undefined);

/** `children` is a hash of their versions: a status that follows its children is no repetition. */
export function continued(
  streak: Streak | undefined,
  changes: readonly Purpose[],
  { spec, children }: { readonly spec: number; readonly children: number },
  now: number,
): Streak {
  const { rounds = 0, repeats = 0, done = [] } = streak ?? {};
  const deeds = changes.map(({ key, asked }) => `${key} ${key === STATUS ? children : asked}`);
  const isRepeat = deeds.some((deed) => done.includes(deed));
  const isProgress = !isRepeat && changes.every(({ key }) => key === STATUS);
  return {
    spec,
    rounds: rounds + Number(!isProgress),
    repeats: repeats + Number(isRepeat),
    done: [...new Set([...deeds, ...done])].slice(0, MOST_REMEMBERED),
    lastAt: now,
  };
}

export function fightOver({ does, key, other }: Purpose): OperatorProblem {
  /** @translate subjects */
  const subject = key === STATUS ? 'the status' : named(key);
  const why = other !== undefined ? `${other} keeps changing it back` : whyUnsettled(does);
  return { cause: 'fight', text: `${subject} does not come to rest: ${why}` };
}

function whyUnsettled(does: Purpose['does']): string {
  if (does === 'create') return 'something keeps deleting it, or the code asks for other children each time';
  if (does === 'delete') return 'something keeps creating it, or the code asks for other children each time';
  return 'another controller writes it too, or the code returns something else each time';
}
