import { useEffect, useMemo, useState } from 'react';
import type { Review } from '../../../lessons/format/calls.ts';
import { type Lesson, shownAt, viewAt } from '../../../lessons/format/lesson.ts';
import { translated } from '../../../lessons/format/overlay.ts';
import { firstNeededFor } from '../../../lessons/format/stop-kinds.ts';
import { isHandsOn } from '../../../lessons/format/tasks.ts';
import { StopError } from '../../../lessons/walk/lesson-steps.ts';
import { hashOf } from '../../../model/text/hash.ts';
import { onWall } from '../guide/on-wall.ts';
import { drawSheets, type HandoutPage } from '../handout/sheets.ts';
import { type Objection, objectionsOf, useReview } from '../player/use-review.ts';

/** The room that a picture has in Present mode. */
const ROOM = { width: 764, height: 344 };
const AS_PRESENTED = onWall();

interface Preview {
  /** For each stop that has been played. */
  readonly sheets: readonly (HandoutPage | undefined)[];
  /** Undefined while the lesson is being played. */
  readonly objections?: readonly Objection[];
}

/** Plays a lesson out of sight. New sentences do not start that again, and the stops above a change keep their pictures. */
export function usePreview(lesson: Lesson | undefined): Preview {
  const keys = useMemo(() => keysOf(lesson), [lesson]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: it stays while only its sentences change.
  const played = useMemo(() => lesson, [keys.at(-1)]);
  const [drawn, setDrawn] = useState<ReadonlyMap<string | undefined, HandoutPage>>(new Map());
  const [finished, setFinished] = useState<{ readonly lesson: Lesson; readonly end?: Review['end'] }>();
  useEffect(() => {
    if (played === undefined) return;
    const own = keysOf(played);
    const leaving = new AbortController();
    const show = (sheets: readonly HandoutPage[]): void =>
      setDrawn((old) => {
        const newest = sheets.map((sheet, i) => [own[i], sheet.reached ? sheet : (old.get(own[i]) ?? sheet)] as const);
        return new Map(newest);
      });
    void drawSheets(played, show, leaving.signal, ROOM, AS_PRESENTED)
      .then(
        () => undefined,
        // The review reports any other failure.
        (error) => (error instanceof StopError ? { stop: error.index, setback: error.setback } : undefined),
      )
      .then((end) => leaving.signal.aborted || setFinished({ lesson: played, end }));
    return () => leaving.abort();
  }, [played]);
  const { lesson: done, end } = (finished?.lesson === played && finished) || {};
  const stuck = useMemo(() => done && end && objectionsOf(done, { doubts: [], end }), [done, end]);
  const asked = JSON.stringify(
    lesson?.stops.map(({ intro, tasks }) => tasks && [intro, tasks.map(({ text }) => text)]),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: of all sentences, only those of tasks decide what is fair.
  const worded = useMemo(() => done && lesson, [done, asked]);
  const reviewed = useReview(end ? undefined : worded, done !== undefined && isHandsOn(done));
  return { sheets: keys.map((key) => drawn.get(key)), objections: stuck ?? reviewed };
}

/** The pictures of a stop that does not need those before it, without waiting until the whole lesson has got there. */
export function useEarlySheet(lesson: Lesson | undefined, index: number): HandoutPage | undefined {
  const key = useMemo(() => keysOf(lesson)[index], [lesson, index]);
  const [drawn, setDrawn] = useState<{ readonly key?: string; readonly sheet?: HandoutPage }>({});
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key has all that the pictures depend on.
  useEffect(() => {
    const first = lesson ? firstNeededFor(lesson, index) : 0;
    if (lesson === undefined || first < 2) return;
    const stops = lesson.stops
      .map((stop, i) => ({ ...stop, view: viewAt(lesson, i), show: shownAt(lesson, i) }))
      .slice(first, index + 1);
    const leaving = new AbortController();
    const show = (sheets: readonly HandoutPage[]): void => setDrawn({ key, sheet: sheets.at(-1) });
    // Playing the whole lesson reports any failure.
    void drawSheets({ ...lesson, stops }, show, leaving.signal, ROOM, AS_PRESENTED).catch(() => undefined);
    return () => leaving.abort();
  }, [key]);
  return drawn.key === key ? drawn.sheet : undefined;
}

/** For each stop, all that its pictures depend on. */
function keysOf(lesson: Lesson | undefined): string[] {
  if (lesson === undefined) return [];
  const { stops, cluster, files, vary } = translated(lesson, () => '');
  let key = hashOf(JSON.stringify([cluster, files, vary]));
  return stops.map(({ minutes: _, bullets: __, ...stop }) => {
    key = hashOf(`${key} ${JSON.stringify(stop, (_, value) => (value === '' ? undefined : value))}`);
    return String(key);
  });
}
