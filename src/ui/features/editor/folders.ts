/** Lists the files that were chosen or dropped, with those in their folders. */
import { isLitter } from '../../../own-app/shared/repository-files.ts';
import type { FoundFile } from '../import/open.ts';

/** The files of a file input. With `webkitdirectory` it lists everything in the folder. */
export const chosenFiles = (files: readonly File[]): FoundFile[] =>
  files
    .map((file) => ({ path: file.webkitRelativePath || file.name, file: async () => file }))
    .filter(({ path }) => !path.split('/').slice(1).some(isLitter));

export async function droppedFiles(dropped: readonly (File | FileSystemEntry)[]): Promise<FoundFile[]> {
  return (await Promise.all(dropped.map((one) => (one instanceof File ? chosenFiles([one]) : filesIn(one))))).flat();
}

async function filesIn(entry: FileSystemEntry): Promise<FoundFile[]> {
  if (entry.isFile) {
    const file = (): Promise<File> =>
      new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [{ path: entry.fullPath.slice(1), file }];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const entries: FileSystemEntry[] = [];
  // A reader hands over a large folder in several batches.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) break;
    entries.push(...batch);
  }
  return (await Promise.all(entries.filter(({ name }) => !isLitter(name)).map(filesIn))).flat();
}
