import type { Plugin, UserConfig } from 'vite';
import { compiledMessages } from './compiled-messages.ts';
import { collectLicences } from './licences.mjs';

/** Keeps each script's names to itself; src/worker/parts.ts is the other half. */
function wrapped(): Plugin {
  return {
    name: 'engine-parts',
    onLog(_level, log) {
      if (log.code === 'INEFFECTIVE_DYNAMIC_IMPORT') this.error(log.message);
    },
    generateBundle(_options, bundle) {
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== 'chunk') continue;
        if (chunk.imports.length > (chunk.isEntry ? 0 : 1))
          this.error(
            `${chunk.fileName} needs ${chunk.imports.join(', ')}: a part may need only the engine, and the engine nothing`,
          );
        const script = `function(exports,require){"use strict";${chunk.code}\n}`;
        chunk.code = chunk.isEntry
          ? `(${script})(self.engineExports={},(file)=>self.loadEnginePart(file));`
          : `self.enginePart=${script};`;
      }
    },
  };
}

/**
 * The engine as classic scripts, which also a sandboxed frame can start: one for the cluster, and one for each part that
 * it imports on demand. An IIFE cannot be split; CommonJS can, though Vite's types do not offer it for workers.
 */
export const ENGINE_SCRIPTS: UserConfig['worker'] = {
  format: 'cjs' as 'es',
  plugins: () => [compiledMessages(), wrapped(), collectLicences()],
  rolldownOptions: {
    output: { dynamicImportInCjs: false, chunkFileNames: 'assets/[name].worker-[hash].js' },
  },
};
