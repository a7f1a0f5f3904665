import { resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown, type UserConfig } from 'vite';
import { nodeGuest } from '../run/node-guest.mjs';
import { quickJS } from '../run/quickjs.mjs';
import { compiledMessages } from './compiled-messages.ts';
import { collectLicences } from './licences.mjs';
import { partScripts } from './part-scripts.ts';

const FIGURES_ENGINE = 'figures/engine.js';
const source = (path: string): string => normalizePath(resolve(import.meta.dirname, '../../src', path));
const FIGURES_ENTRY = source('figures/figure.worker.ts');
const ENTRIES = [source('worker/engine.worker.ts'), FIGURES_ENTRY];

export function engineIn(bundle: Rolldown.OutputBundle): string {
  const file = Object.keys(bundle).find((name) => name.startsWith('assets/engine.worker-'));
  if (file === undefined) throw new Error('The build has no script of the engine.');
  return file;
}

/** A part that is also imported statically would be in the engine's first script. */
const onlyOnDemand: Plugin = {
  name: 'only-on-demand',
  onLog(_level, log) {
    if (log.code !== 'INEFFECTIVE_DYNAMIC_IMPORT') return true;
    // Figures need some views at once that the page loads on demand.
    return /src\/scene\/\S+ is dynamically/.test(log.message) ? false : this.error(log.message);
  },
};

/** Built beside the page's engine, it shares that one's scripts. */
const figuresEngine: Plugin = {
  name: 'figures-engine',
  buildStart() {
    this.emitFile({ type: 'chunk', id: FIGURES_ENTRY, fileName: FIGURES_ENGINE, preserveSignature: false });
  },
};

/** What both engines need from the start. Left alone, the bundler cuts it into dozens of chunks that call each other. */
function coreChunk(): Rolldown.CodeSplittingOptions {
  let imported: Set<string>[] | undefined;
  const name = (id: string, context: Rolldown.ChunkingContext): string | null => {
    imported ??= ENTRIES.map((entry) => {
      const modules = new Set([entry]);
      // A set may grow while it is walked.
      for (const one of modules) for (const next of context.getModuleInfo(one)?.importedIds ?? []) modules.add(next);
      return modules;
    });
    return imported.every((modules) => modules.has(id)) ? 'core' : null;
  };
  return { groups: [{ name, debugName: 'core' }] };
}

/** Vite's types do not offer CommonJS for workers, but it builds it. */
export const ENGINE_SCRIPTS: UserConfig['worker'] = {
  format: 'cjs' as 'es',
  plugins: () => [
    compiledMessages(),
    quickJS(),
    nodeGuest(),
    onlyOnDemand,
    figuresEngine,
    partScripts((file) => (file === FIGURES_ENGINE ? 'orreryFigure' : 'engine')),
    collectLicences(),
  ],
  rolldownOptions: {
    output: {
      dynamicImportInCjs: false,
      chunkFileNames: 'assets/[name].worker-[hash].js',
      codeSplitting: coreChunk(),
      // One letter beyond Latin-1 would double the memory that a script's source takes.
      minify: { compress: true, mangle: true, codegen: { removeWhitespace: true, asciiOnly: true } },
    },
  },
};
