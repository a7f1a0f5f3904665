import type { SavedFile } from '../../../model/laptop.ts';
import { absoluteOf } from '../api-client/saved-files.ts';
import { laptopFiles } from './files.ts';
import type { LaptopContext } from './part.ts';
import type { Laptop } from './state.ts';

/** Writes what the page's editor has saved, and creates the folders above it. */
export function saveFile({ laptop, env }: LaptopContext, { path, text, from }: SavedFile): void {
  const disk = laptopFiles(laptop, env.wallNow);
  const place = absoluteOf(path);
  const mode = from !== undefined && disk.readFile(absoluteOf(from)) !== undefined && disk.stat(absoluteOf(from)).mode;
  disk.makeDirectory(place.slice(0, place.lastIndexOf('/')) || '/');
  if (!disk.writeFile(place, text, false) || from === undefined || from === path || mode === false) return;
  disk.change(place, { mode });
  disk.remove(absoluteOf(from));
}

/** Why a file cannot be saved, in the words of the operating system. */
export function whyNotSaved(laptop: Laptop, path: string): string | undefined {
  const disk = laptopFiles(laptop);
  const place = absoluteOf(path);
  if (disk.list(place) !== undefined) return 'Is a directory';
  const names = place.split('/');
  const folders = names.slice(2).map((_, i) => names.slice(0, i + 2).join('/'));
  const missing = folders.find((folder) => disk.list(folder) === undefined);
  if (missing !== undefined && disk.readFile(missing) !== undefined) return 'Not a directory';
  return disk.refusal(missing ?? place);
}
