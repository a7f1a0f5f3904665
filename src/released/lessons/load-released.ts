/** Import this module dynamically, because it lists a file for every lesson. The embed's player has one of its own. */
import type { ReleasedText } from './released-texts.ts';

const FILES = import.meta.glob<readonly ReleasedText[]>('./texts/*.json', { import: 'default' });

/** The released texts of one of Orrery's own lessons, oldest first. Any other name has none. */
export const loadReleasedTexts = async (id: string): Promise<readonly ReleasedText[]> =>
  (await FILES[`./texts/${id}.json`]?.()) ?? [];
