/** The browser keeps the editor's text for the next visit, and also the user's own texts that it has replaced. */
import { Drafts } from '../../kit/drafts.ts';

export const MOST_DRAFTS = 10;
const SAVE_AFTER_MS = 400;

export const manifestDrafts = new Drafts({
  key: 'orrery.draft',
  work: 'manifest',
  most: MOST_DRAFTS,
  // A manifest can be large, and all other work needs room in the same five million characters.
  mostCharacters: 500_000,
});

let timer: ReturnType<typeof setTimeout> | undefined;
let unsaved: (() => string) | undefined;

/** Saves the text when the typing pauses, or the page is left. */
export function saveDraft(text: () => string): void {
  clearTimeout(timer);
  timer = setTimeout(saveNow, SAVE_AFTER_MS);
  unsaved = text;
  addEventListener('pagehide', saveNow);
}

function saveNow(): void {
  if (unsaved !== undefined) manifestDrafts.edit(unsaved());
  unsaved = undefined;
}

/** The kind and the name of the first object. A draft need not be valid YAML. */
export function titleOfDraft(draft: string): string | undefined {
  const [kind, name] = [/\bkind: *["']?(\w+)/, /\bname: *["']?([\w.-]+)/].map((field) => field.exec(draft)?.[1]);
  return kind && name ? `${kind} ${name}` : undefined;
}
