/** The texts that releases up to 1.1.0 have kept for the editor. They are only read. */
import { stored } from '../../kit/stored.ts';
import type { FileTab } from '../../session/drafts.ts';
import { pathFor } from './tabs.ts';

const KEY = 'orrery.draft';
const KEYS = [KEY, ...Array.from({ length: 10 }, (_, i) => `${KEY} (earlier${i ? ` ${i + 1}` : ''})`)];

/** The newest comes first. */
export const releasedDrafts = (): FileTab[] =>
  KEYS.flatMap((key) => {
    const text = stored('localStorage', key);
    return text?.trim() ? { path: pathFor(text), text, isUntouched: true } : [];
  });
