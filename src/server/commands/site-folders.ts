import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Whether a folder is a copy of Orrery, whole or lean, of this version or an earlier one. */
export const isCopyOfOrrery = (folder: string): boolean =>
  existsSync(join(folder, 'kube-orrery.js')) &&
  ['embed.html', 'boot.js'].some((file) => existsSync(join(folder, file)));

/** The site's own files with such names. Symbolic links are not followed. */
export function filesIn(folder: string, ending: RegExp): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return entry.isFile() && ending.test(entry.name) ? path : [];
    return ['node_modules', '.git'].includes(entry.name) || isCopyOfOrrery(path) ? [] : filesIn(path, ending);
  });
}
