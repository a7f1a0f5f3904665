/** The lesson that is being written. The browser keeps it, and also the one that it has replaced. */
import { createImmerStore } from '../../kit/immer-store.ts';
import { store, stored } from '../../kit/stored.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

const KEYS = { present: 'orrery.lesson-draft', earlier: 'orrery.lesson-draft (earlier)' };

/** Where the browser keeps nothing, the text still lasts as long as the page. */
let text = stored('localStorage', KEYS.present);
let earlier = stored('localStorage', KEYS.earlier);
/** As it was opened. A draft that differs from this has work in it. */
let given: string | undefined;

/** While a lesson is being made of the run, the editor's dialog shows how far that is. */
export const draftingStore = perSession(() => createImmerStore({ isDrafting: false }));

export const draftText = (): string | undefined => text;
export const hasEarlierDraft = (): boolean => earlier !== undefined;

export function keepDraft(written: string): void {
  text = written;
  store('localStorage', KEYS.present, written);
}

function replaceDraft(next: string): void {
  if (text !== undefined && text !== next && text !== given) {
    earlier = text;
    store('localStorage', KEYS.earlier, earlier);
  }
  keepDraft(next);
}

/** Exchanges the two drafts, and returns the one that is now being written. */
export function swapDrafts(): string {
  given = undefined;
  replaceDraft(earlier ?? '');
  return text ?? '';
}

export function openLessonEditor(session: Session, next = text ?? ''): void {
  if (next !== text) {
    replaceDraft(next);
    given = next;
  }
  draftingStore(session).setState({ isDrafting: false });
  session.view.setState({ dialog: 'lesson-editor', presenting: false });
}
