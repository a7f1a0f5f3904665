/** What the reader takes away from the page: files and texts. */
import { SINGLE_FILE_SITE } from '../../single-file/scope.ts';

/** Safari reads a download only after the click is over. */
const READ_BY_THEN_MS = 60_000;

/** Hands something to the reader as a file. A text is taken to be JSON. */
export function saveFile(name: string, content: string | Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(
    typeof content === 'string' ? new Blob([content], { type: 'application/json' }) : content,
  );
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), READ_BY_THEN_MS);
}

/**
 * Puts a text on the clipboard that may still have to be made; call it in the click itself. Fails where the page has no
 * clipboard, as on a plain http server.
 */
export async function copyText(text: string | Promise<string>): Promise<void> {
  const made = Promise.resolve(text).then((ready) => SINGLE_FILE_SITE?.outer(ready) ?? ready);
  // Safari allows it in a click only, and waits for a promise that is handed over there.
  if (typeof ClipboardItem === 'function') {
    const blob = made.then((ready) => new Blob([ready], { type: 'text/plain' }));
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    return;
  }
  await navigator.clipboard.writeText(await made);
}

/** Lets the reader choose a file; nothing happens when they do not. */
export function chooseFile(accept: string, chosen: (file: File) => void): void {
  chooseFiles({ accept }, ([file]) => file && chosen(file));
}

/** The same for several files, or for all those in a folder. */
export function chooseFiles(
  how: { accept?: string; multiple?: true; webkitdirectory?: true },
  chosen: (files: File[]) => void,
): void {
  const input = Object.assign(document.createElement('input'), { type: 'file' }, how);
  input.onchange = () => chosen([...(input.files ?? [])]);
  input.click();
}
