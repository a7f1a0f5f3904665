/** The lesson that is being written. The browser keeps it, and also those that it has replaced. */
import { Drafts } from '../../kit/drafts.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

export const MOST_DRAFTS = 20;

export const lessonDrafts = new Drafts({ key: 'orrery.lesson-draft', work: 'lesson', most: MOST_DRAFTS });
/** As it was opened. A draft that differs from this has work in it. */
let given: string | undefined;

/** While a lesson is being made of the run, the editor's dialog shows how far that is. */
export const draftingStore = perSession(() => createImmerStore({ isDrafting: false }));

export const draftText = (): string | undefined => lessonDrafts.text;
export const keepDraft = (written: string): void => lessonDrafts.edit(written);

function replaceDraft(next: string): void {
  const { text } = lessonDrafts;
  lessonDrafts.replace(next, text === given ? undefined : text);
}

export function reopenDraft(draft: string): void {
  given = undefined;
  replaceDraft(draft);
}

export function openLessonEditor(session: Session, next = draftText() ?? ''): void {
  if (next !== draftText()) {
    const isOwn = lessonDrafts.others().includes(next);
    replaceDraft(next);
    given = isOwn ? undefined : next;
  }
  draftingStore(session).setState({ isDrafting: false });
  session.view.setState({ dialog: 'lesson-editor', presenting: false });
}
