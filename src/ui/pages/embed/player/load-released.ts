/**
 * The build puts this in the place of src/lessons/released/load-released.ts. The player is one script, which would otherwise
 * contain every text, and in a sandboxed frame it can load only other scripts.
 */
import type { ReleasedText } from '../../../../lessons/released/released-texts.ts';
import { loadFile } from '../../../kit/load-file.ts';

/** The names of the lessons that have a script, from scripts/texts/released-lessons.ts. */
declare const RELEASED_LESSONS: readonly string[];

export async function loadReleasedTexts(id: string): Promise<readonly ReleasedText[]> {
  if (!RELEASED_LESSONS.includes(id)) return [];
  await loadFile(`./embed-lessons/${id}.js`);
  return (globalThis as { releasedTexts?: Record<string, readonly ReleasedText[]> }).releasedTexts?.[id] ?? [];
}
