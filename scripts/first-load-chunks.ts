import { fileURLToPath } from 'node:url';
import { normalizePath, type Rolldown } from 'vite';

const source = (path: string): string => normalizePath(fileURLToPath(new URL(`../src/${path}`, import.meta.url)));

const FULL_PAGE = source('main.tsx');

/** A module of the full page's first load goes into the chunk of the first of these that needs it too. */
const CHUNKS = [
  ['shell', source('learn.tsx')],
  ['cluster', source('ui/pages/learn/Playing.tsx')],
  ['full-page', FULL_PAGE],
] as const;

/**
 * Puts the full page's first load into three chunks. Left alone, the bundler makes a chunk for each combination of
 * panels that share a module: dozens of files, which compress badly. A page of Learn still loads no diagram until a
 * lesson is played.
 */
export function firstLoadChunks(): Rolldown.CodeSplittingOptions {
  const known = new Map<string, Set<string>>();
  const importedBy = (root: string, context: Rolldown.ChunkingContext): Set<string> => {
    const modules = known.get(root) ?? new Set(context.getModuleInfo(root)?.importedIds);
    // A set may grow while it is walked.
    if (!known.has(root))
      for (const id of modules) for (const next of context.getModuleInfo(id)?.importedIds ?? []) modules.add(next);
    known.set(root, modules);
    return modules;
  };
  return {
    groups: CHUNKS.map(([name, root], index) => ({
      name: (id, context) =>
        importedBy(FULL_PAGE, context).has(id) && importedBy(root, context).has(id) ? name : null,
      priority: CHUNKS.length - index,
    })),
  };
}
