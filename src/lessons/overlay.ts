import type { Lesson } from './lesson.ts';
import { fieldOf, formOf, LESSON_SCHEMA, type Schema, typeOf } from './schema.ts';

/** A lesson's sentences in another language, by the sentences of its file: one that was changed since has none. */
export type Overlay = Readonly<Record<string, string>>;

/** The lesson with every sentence replaced that the overlay has. */
export const translated = (lesson: Lesson, overlay: Overlay): Lesson =>
  reworded(lesson, LESSON_SCHEMA, (text) => (Object.hasOwn(overlay, text) && overlay[text]) || text) as Lesson;

/** All that an overlay can replace, each sentence once. */
export function sentencesOf(lesson: Lesson): readonly string[] {
  const sentences = new Set<string>();
  reworded(lesson, LESSON_SCHEMA, (text) => {
    sentences.add(text);
    return text;
  });
  return [...sentences];
}

function reworded(value: unknown, schema: Schema | undefined, reword: (text: string) => string): unknown {
  const form = schema && formOf(schema, typeOf(value));
  if (form?.format === 'sentence') return reword(value as string);
  if (Array.isArray(value)) return value.map((item) => reworded(item, form?.items, reword));
  if (form?.type !== 'object') return value;
  const isName = (key: string, item: unknown): boolean => key === 'misconception' && !String(item).includes(' ');
  return Object.fromEntries(
    Object.entries(value as object).map(([key, item]) => [
      key,
      isName(key, item) ? item : reworded(item, fieldOf(form, key), reword),
    ]),
  );
}
