/**
 * Orrery's own lessons and their released texts, from the source. A build stores them only once, in the scripts of
 * src/lessons/built-scripts.ts. In place of this module, it gives the pages src/ui/lessons/player/built-in.ts, and the
 * commands src/server/commands/built-in.ts.
 */
import type { Lesson } from './format/lesson.ts';
import type { ReleasedText } from './released/released-texts.ts';
import { upgraded } from './released/upgrade.ts';

const PRESENT = import.meta.glob<Lesson>('./course/**/*.yaml', { query: '?lesson', import: 'default' });
const RELEASED = import.meta.glob<readonly ReleasedText[]>('./released/texts/*.json', { import: 'default' });
const BY_ID = new Map(Object.entries(PRESENT).map(([path, load]) => [path.replace(/.*\/|\.yaml$/g, ''), load]));

/** A build also lists those of which only released texts are left. */
export const lessonIds = (): string[] => [...BY_ID.keys()];

/** In English, by the name of its file. */
export const loadLesson = async (id: string): Promise<Lesson | undefined> => BY_ID.get(id)?.();

/** Oldest first and in today's format. Any other name has none. */
export async function loadReleasedTexts(id: string): Promise<readonly ReleasedText[]> {
  const texts = (await RELEASED[`./released/texts/${id}.json`]?.()) ?? [];
  return texts.map((text) => ({ ...text, lesson: upgraded(text.lesson) }));
}
