/** Knows whether the present stop's sentences are true of the reader's cluster. */

import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { ComparisonQuestion, Difference, StopPlace } from '../../../lessons/format/comparison.ts';
import { isWorkedOn } from '../../../lessons/format/homework.ts';
import type { Visit } from '../../../lessons/walk/visits.ts';
import { SetbackError } from '../../../model/steps/setback.ts';
import { filled } from '../../../model/steps/steps.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { repeat } from '../../kit/repeat.ts';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { contradictionsOf } from './contradictions.ts';
import { type LessonState, lessonStore } from './store.ts';
import { noteInVisit } from './task-stops.ts';
import { useLesson } from './use-lesson.ts';

export interface OffScript {
  /** What contradicts the stop's introduction, and what contradicts its conclusion. */
  readonly opening: readonly Difference[];
  readonly ending: readonly Difference[];
  /** The cause lies before this stop, so starting it again would not help. */
  readonly isInherited?: boolean;
  /** The engine has not answered yet. */
  readonly isPending?: boolean;
}

const ON_SCRIPT: OffScript = { opening: [], ending: [] };
const PENDING: OffScript = { ...ON_SCRIPT, isPending: true };
const COMPARE_EVERY_MS = 1_000;

const offScriptStore = perSession(() => createImmerStore<OffScript & { readonly place?: string }>(ON_SCRIPT));

/** Undefined where there is nothing to compare: the reader has had no chance to act, or there are no solutions. */
function questionOf({ lesson, visits, index, phase, isHomework }: LessonState): ComparisonQuestion | undefined {
  if (lesson === undefined || isHomework || visits[index] === undefined || phase === 'playing') return undefined;
  const couldAct = ({ made, marks, isSkipped }: Partial<Visit> = {}): boolean => Boolean(made ?? (marks && !isSkipped));
  const first = lesson.stops.findIndex((stop, i) => isWorkedOn(stop) && (i === index || couldAct(visits[i])));
  if (first < 0 || first > index) return undefined;
  const placeAt = (i: number): StopPlace => ({ index: i, at: visits[i]?.at ?? 0, names: visits[i]?.names ?? {} });
  return { lesson, first: placeAt(first), present: placeAt(index), isOver: phase === 'reached' };
}

const placeOf = (state: LessonState): string | undefined =>
  questionOf(state) && `${state.index} ${state.visits[state.index]?.at} ${state.phase}`;

/** Compares the cluster with the script now. */
export async function compareWithScript(session: Session): Promise<OffScript> {
  const asked = lessonStore(session).getState();
  const question = questionOf(asked);
  if (question === undefined) return ON_SCRIPT;
  const { opening, ending, inherited, names, made } = await call(session, 'lessons', 'compare', question);
  const state = lessonStore(session).getState();
  const visit = state.visits[state.index];
  const written = state.lesson?.stops[state.index];
  if (!visit || !written || state.isBusy || state.lesson !== asked.lesson || placeOf(state) !== placeOf(asked))
    return PENDING;
  // A live variable is true by itself, so the sentences are judged without its value.
  const stop = filled(written, Object.fromEntries(Object.entries(visit.names).filter(([name]) => !(name in names))));
  if (isWorkedOn(stop) && !isSame(made, visit.made)) noteInVisit(session, { made });
  const liveNames = { ...visit.names, ...names };
  if (!isSame(liveNames, visit.liveNames ?? visit.names)) noteInVisit(session, { liveNames });
  const result = {
    place: placeOf(state),
    opening: contradictionsOf(opening, stop, 'intro'),
    ending: contradictionsOf(ending, stop, 'say'),
    isInherited: (['intro', 'say'] as const).some((part) => contradictionsOf(inherited, stop, part).length > 0),
  };
  if (!isSame(result, offScriptStore(session).getState())) offScriptStore(session).setState(result, true);
  return result;
}

/** Has the engine do the slow part of the conclusion's comparison ahead of time. That comparison reports any failure. */
export async function prepareConclusion(session: Session): Promise<void> {
  const question = questionOf(lessonStore(session).getState());
  if (question) await call(session, 'lessons', 'compare', { ...question, isEarly: true }).catch(() => {});
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Keeps comparing for as long as a stop is shown. */
export function useComparing(): void {
  const session = useSession();
  const place = useLesson((state) => (state.isBusy ? undefined : placeOf(state)));
  useEffect(() => {
    if (place === undefined) return;
    const compare = (): Promise<unknown> =>
      compareWithScript(session).catch((error) => {
        // The lesson's conclusion must not wait for ever.
        offScriptStore(session).setState({ ...ON_SCRIPT, place }, true);
        if (!(error instanceof SetbackError)) throw error;
      });
    return repeat(compare, COMPARE_EVERY_MS);
  }, [session, place]);
}

export function useOffScript(): OffScript {
  const place = useLesson(placeOf);
  const known = useStore(offScriptStore(useSession()));
  if (place === undefined) return ON_SCRIPT;
  return known.place === place ? known : PENDING;
}

/** Whether the stop is over, but its conclusion cannot be shown yet. Only a page that compares may ask. */
export function awaitsConclusion(session: Session): boolean {
  const state = lessonStore(session).getState();
  const place = placeOf(state);
  return state.phase === 'reached' && place !== undefined && offScriptStore(session).getState().place !== place;
}

export function useAwaitsConclusion(): boolean {
  const { isPending = false } = useOffScript();
  return useLesson(({ phase }) => phase === 'reached') && isPending;
}

/** Whether the stop is over, and is known to have ended as its sentences say. */
export function useEndedAsScripted(): boolean {
  const { ending, isPending } = useOffScript();
  return useLesson(({ phase }) => phase === 'reached') && !isPending && ending.length === 0;
}
