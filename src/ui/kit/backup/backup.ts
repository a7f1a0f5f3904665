/** Work that only the browser keeps. The page asks the browser not to delete it, and offers it as a file. */
import { readJson } from '../../../model/text/read-json.ts';
import { whyNotJson } from '../../../words/files.ts';
import { saveFile } from '../files.ts';
import { readTextFile } from '../read-file.ts';
import { isPersistent } from '../storage/persistent.ts';
import { store, stored } from '../stored.ts';
import { TEXT } from './text.ts';

export interface Backup {
  readonly work: 'lab' | 'progress' | 'homework' | 'marks';
  readonly fileName: string;
  text(): string | Promise<string>;
  /** It changes nothing, and returns the function that does. `other`: the text is not this kind of work. */
  read(text: string): (() => unknown) | 'other' | 'newer';
  /** A copy takes the place of the present work, instead of being merged with it. */
  readonly replaces?: boolean;
}

export const download = async (backup: Backup): Promise<void> => saveFile(backup.fileName, await backup.text());

/** The function that loads the file, or a sentence that says why it cannot be loaded. */
export async function readCopy(backup: Backup, file: File): Promise<(() => unknown) | string> {
  const read = await readTextFile(file);
  if ('problem' in read) return read.problem;
  const load = backup.read(read.text);
  if (typeof load === 'function') return load;
  if (load === 'newer') return TEXT.newer(file.name);
  const json = readJson(read.text);
  const isDamaged = 'mistake' in json && read.text.includes('"orrery-');
  return isDamaged ? whyNotJson(json.mistake) : TEXT.other[backup.work](file.name);
}

/** Asks the browser to keep the work. If it will not promise that, `warn` is called, once for each kind of work. */
export async function protect(work: Backup['work'], warn: () => void, signal: AbortSignal): Promise<void> {
  const told = `orrery.told-of-deletion ${work}`;
  if ((await isPersistent()) || signal.aborted || stored('localStorage', told) !== undefined) return;
  // A storage that is full or blocked has a warning of its own.
  if (store('localStorage', told, 'yes')) warn();
}
