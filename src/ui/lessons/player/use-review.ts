import { useEffect, useState } from 'react';
import type { Review } from '../../../lessons/format/calls.ts';
import { type Item, itemsOf } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { textOfDoubt } from '../../../lessons/homework/homework-text.ts';
import { openBackgroundEngine } from '../../session/background-engine.ts';
import { TEXT } from './text.ts';

export interface Objection {
  readonly stop: number;
  /** The field of the stop. */
  readonly path: string;
  readonly text: string;
  /** A better value for that field, in YAML. */
  readonly tighter?: string;
}

/** The editor and the dialog that sets homework ask about the same lesson, one after the other. */
let latest: { readonly key: string; readonly objections: readonly Objection[] } | undefined;

/** What is untrue or unfair in a lesson, or keeps it from playing; undefined while an engine of its own looks for that. */
export function useReview(lesson: Lesson | undefined, isHomework: boolean): readonly Objection[] | undefined {
  const [done, setDone] = useState<{ readonly lesson: Lesson; readonly objections: readonly Objection[] }>();
  useEffect(() => {
    if (lesson === undefined) return;
    const key = JSON.stringify([lesson, isHomework]);
    if (latest?.key === key) return setDone({ lesson, objections: latest.objections });
    const engine = openBackgroundEngine();
    void engine
      .call('teaching', 'review', { lesson, isHomework })
      .then(
        (review) => {
          latest = { key, objections: objectionsOf(lesson, review) };
          return latest.objections;
        },
        (error: Error) => [{ stop: 0, path: 'name', text: error.message }],
      )
      .then((objections) => setDone({ lesson, objections }))
      .finally(engine.close);
    return engine.close;
  }, [lesson, isHomework]);
  return done?.lesson === lesson ? done?.objections : undefined;
}

export const LAB = 'architecture-lab';

/** The same for homework, whose `id` says that it comes with Orrery. A test reviews the lab, so no teacher waits for that. */
export function useHomeworkReview(
  lesson: Lesson | undefined,
  id: string | undefined,
): readonly Objection[] | undefined {
  const objections = useReview(id === LAB ? undefined : lesson, true);
  return id === LAB ? [] : objections;
}

export function objectionsOf({ stops }: Lesson, { doubts, end }: Review): Objection[] {
  const found = doubts.map((doubt) => ({ ...doubt, text: textOfDoubt(doubt) }));
  if (end === undefined) return found;
  const text = TEXT.setback(stops[end.stop]?.name ?? '', undefined, end.setback);
  return [...found, { stop: end.stop, path: end.setback.path, text }];
}

/** The items whose marks an objection casts doubt on, each with the first such objection as its text. */
export const warningsOf = (lesson: Lesson, objections: readonly Objection[]): Item[] =>
  itemsOf(lesson).flatMap((item) => {
    const own = item.kind === 'task' ? `tasks[${item.mark}]` : item.kind;
    const found = objections.find(
      ({ stop, path }) => stop === item.stop && (path.startsWith(own) || !/^(tasks\[|question)/.test(path)),
    );
    return found ? { ...item, text: found.text } : [];
  });
