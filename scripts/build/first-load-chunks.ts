import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

const source = (path: string): string => normalizePath(fileURLToPath(new URL(`../../src/${path}`, import.meta.url)));

const FULL_PAGE = source('main.tsx');
const VISIT = source('ui/pages/visit/start.tsx');
const PLAYING = source('ui/pages/learn/Playing.tsx');
const PICTURE = source('ui/stage/Flow.tsx');
const WORDS = source('words/index.ts');

type Chunk = readonly [name: string, roots: readonly string[], only?: RegExp];

/** What the full page needs before it renders anything. A module goes into the first chunk whose roots all import it. */
const PAGE_CHUNKS: readonly Chunk[] = [
  ['shell', [FULL_PAGE, source('learn.tsx')]],
  ['words', [FULL_PAGE, source('words/first-words.ts')]],
  ['session', [FULL_PAGE, VISIT]],
  // Lessons also use it, and the first visit would have to load their chunk for it.
  ['session', [VISIT], /\/kit\/first-visit\.ts$/],
  ['cluster', [FULL_PAGE, PLAYING]],
  // A style sheet that came later would have the whole page styled again.
  ['session', [PICTURE, VISIT], /\.css$/],
  ['cluster', [PICTURE], /\.css$/],
  ['full-page', [FULL_PAGE]],
];

/** What only the picture on the stage needs. It arrives while the rest of the page is rendered. */
const PICTURE_CHUNKS: readonly Chunk[] = [
  ['react-flow', [PICTURE], /\/node_modules\/(?!lucide)/],
  ['drawing', [VISIT, PICTURE]],
  ['first-view', [source('scene/views.ts')]],
  ['stage', [PICTURE]],
];

/** The kit and the picture of the cluster, which the stage also loads for the picture of any idea. */
const VISIT_CHUNKS: readonly Chunk[] = [['picture-kit', [VISIT], /^(?!.*(pages\/visit\/|visit\.(tsx?|json)$))/]];

/** What a page of Learn needs to play a lesson. Free play comes to need the first three, and its guide the fourth. */
const LESSON_CHUNKS: readonly Chunk[] = [
  ['learn', [source('learn.tsx'), PLAYING]],
  ['later-words', [WORDS]],
  ['common', [PLAYING], /^(?!.*\/(lessons|learn)\/)/],
  ['lesson-player', [PLAYING], /\/lessons\//],
  ['lesson-page', [PLAYING], /\/learn\//],
];

const CHUNKS = [...PAGE_CHUNKS, ...PICTURE_CHUNKS, ...VISIT_CHUNKS, ...LESSON_CHUNKS];
const NAMES = [...new Set(CHUNKS.map(([name]) => name))];

const FIRST_NAMES = [...PAGE_CHUNKS, ...PICTURE_CHUNKS, ...VISIT_CHUNKS].map(([name]) => name);

/** The files of the picture's chunks, in the order in which they can run. */
export const pictureFiles = (bundle: Rolldown.OutputBundle): string[] =>
  PICTURE_CHUNKS.flatMap(([name]) =>
    Object.values(bundle).flatMap((file) => (file.type === 'chunk' && file.name === name ? file.fileName : [])),
  );

/** The modules of a first visit in the order in which they can run, and the styles that they bring. */
export function visitFiles(bundle: Rolldown.OutputBundle): string[] {
  const files = new Set<string>();
  const add = (chunk: Rolldown.OutputChunk): void => {
    for (const name of chunk.imports) if (!files.has(name)) add(bundle[name] as Rolldown.OutputChunk);
    for (const file of [...(chunk.viteMetadata?.importedCss ?? []), chunk.fileName]) files.add(file);
  };
  for (const file of Object.values(bundle)) if (file.type === 'chunk' && file.facadeModuleId === VISIT) add(file);
  return [...files];
}

/**
 * Puts the full page's first load into a few chunks, each small enough to run in a short task. Left alone, the bundler makes a chunk for each combination of
 * panels that share a module: dozens of files, which compress badly. A page of Learn still loads no diagram until a
 * lesson is played.
 */
export function firstLoadChunks(): Rolldown.CodeSplittingOptions {
  const known = new Map<string, Set<string>>();
  const importedBy = (root: string, context: Rolldown.ChunkingContext): Set<string> => {
    const modules =
      known.get(root) ?? new Set([PICTURE, WORDS].includes(root) ? [root] : context.getModuleInfo(root)?.importedIds);
    // A set may grow while it is walked.
    if (!known.has(root))
      for (const id of modules) for (const next of context.getModuleInfo(id)?.importedIds ?? []) modules.add(next);
    known.set(root, modules);
    return modules;
  };
  return {
    groups: NAMES.map((name, index) => ({
      name: (id, context) =>
        CHUNKS.some(
          ([own, roots, only = /./]) =>
            own === name && only.test(id) && roots.every((root) => importedBy(root, context).has(id)),
        )
          ? name
          : null,
      priority: NAMES.length - index,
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
          if (chunk.type === 'chunk' && FIRST_NAMES.includes(chunk.name))
            chunk.code = `//# allFunctionsCalledOnLoad\n${chunk.code}`;
      },
    },
  };
}
