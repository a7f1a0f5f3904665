import { decodeText } from '../../model/text/decode-text.ts';
import { whyUnreadable } from '../../words/encodings.ts';

/** The text of a file that the user has chosen, or a sentence that says why it cannot be read. */
export async function readTextFile(file: File): Promise<{ readonly text: string } | { readonly problem: string }> {
  const read = decodeText(new Uint8Array(await file.arrayBuffer()));
  return 'unreadable' in read ? { problem: whyUnreadable(file.name, read.unreadable) } : read;
}
