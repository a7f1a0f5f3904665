/** Import this module dynamically, because it lists a file for every lesson. The embed's player has one of its own. */

import type { ReleasedText } from './released-texts.ts';
import { upgraded } from './upgrade.ts';

const FILES = import.meta.glob<readonly ReleasedText[]>('./texts/*.json', { import: 'default' });

/** The released texts of one of Orrery's own lessons, oldest first and in today's format. Any other name has none. */
export async function loadReleasedTexts(id: string): Promise<readonly ReleasedText[]> {
  const texts = (await FILES[`./texts/${id}.json`]?.()) ?? [];
  return texts.map((text) => ({ ...text, lesson: upgraded(text.lesson) }));
}
