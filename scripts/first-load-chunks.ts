import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

const source = (path: string): string => normalizePath(fileURLToPath(new URL(`../src/${path}`, import.meta.url)));

const FULL_PAGE = source('main.tsx');
const PLAYING = source('ui/pages/learn/Playing.tsx');

/** A module of the full page's first load goes into the chunk of the first of these that needs it too. */
const CHUNKS: readonly (readonly [name: string, root: string, only?: RegExp])[] = [
  ['shell', source('learn.tsx')],
  ['react-flow', PLAYING, /\/node_modules\/(@xyflow|d3-).*js$/],
  ['words', source('words/first-words.ts')],
  ['scene', source('scene/views.ts')],
  ['cluster', PLAYING],
  ['full-page', FULL_PAGE],
];

/**
 * Puts the full page's first load into a few chunks, each small enough to run in a short task. Left alone, the bundler makes a chunk for each combination of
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
    groups: CHUNKS.map(([name, root, only = /./], index) => ({
      name: (id, context) =>
        only.test(id) && importedBy(FULL_PAGE, context).has(id) && importedBy(root, context).has(id) ? name : null,
      priority: CHUNKS.length - index,
    })),
  };
}

/**
 * V8's hint to compile a whole script in the background while it arrives. Otherwise each function is compiled when it is
 * first called, in the middle of the first picture or the first story. Other browsers ignore it.
 */
export function compileHints(): Plugin {
  return {
    name: 'compile-hints',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle: {
      // It only counts in the first line, and Vite puts a line of its own there.
      order: 'post',
      handler(_, bundle) {
        for (const chunk of Object.values(bundle))
          if (chunk.type === 'chunk' && CHUNKS.some(([name]) => name === chunk.name))
            chunk.code = `//# allFunctionsCalledOnLoad\n${chunk.code}`;
      },
    },
  };
}
