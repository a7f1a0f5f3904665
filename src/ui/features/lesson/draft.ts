/** The lesson that is being written. The browser keeps it, and also those that it has replaced. */
import { createImmerStore } from '../../kit/immer-store.ts';
import { store, stored } from '../../kit/stored.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

export const MOST_DRAFTS = 20;
const KEYS = {
  present: 'orrery.lesson-draft',
  earlier: Array.from({ length: MOST_DRAFTS }, (_, i) => `orrery.lesson-draft (earlier${i ? ` ${i + 1}` : ''})`),
};

/** Where the browser keeps nothing, the text still lasts as long as the page. */
let text = stored('localStorage', KEYS.present);
let earlier = KEYS.earlier.flatMap((key) => stored('localStorage', key) ?? []);
/** As it was opened. A draft that differs from this has work in it. */
let given: string | undefined;

/** While a lesson is being made of the run, the editor's dialog shows how far that is. */
export const draftingStore = perSession(() => createImmerStore({ isDrafting: false }));

export const draftText = (): string | undefined => text;
/** The newest comes first. */
export const earlierDrafts = (): readonly string[] => earlier;

export function keepDraft(written: string): void {
  text = written;
  store('localStorage', KEYS.present, written);
}

function replaceDraft(next: string): void {
  const worked = text && text !== given ? [text] : [];
  earlier = [...new Set([...worked, ...earlier])].filter((one) => one !== next).slice(0, MOST_DRAFTS);
  for (const [i, key] of KEYS.earlier.entries()) store('localStorage', key, earlier[i]);
  keepDraft(next);
}

export function reopenDraft(draft: string): void {
  given = undefined;
  replaceDraft(draft);
}

export function openLessonEditor(session: Session, next = text ?? ''): void {
  if (next !== text) {
    const isOwn = earlier.includes(next);
    replaceDraft(next);
    given = isOwn ? undefined : next;
  }
  draftingStore(session).setState({ isDrafting: false });
  session.view.setState({ dialog: 'lesson-editor', presenting: false });
}
