import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { RECORDED_SCRIPT, RECORDED_VISIT_SCRIPT } from '../src/worker/recorded/recording.ts';
import { bundled } from './bundled.ts';

const RECORDERS = {
  [RECORDED_SCRIPT]: '../src/worker/recorded/record.ts',
  [RECORDED_VISIT_SCRIPT]: '../src/server/headless/record-visit.ts',
};

/**
 * Runs the default cluster and the opening of the first visit while the page is built, and makes a script of what the engine
 * says in each. src/boot.ts loads one of them, and the page shows it while the engine is still on its way.
 */
export function recordedStart(): Plugin {
  return {
    name: 'recorded-start',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    async buildStart() {
      for (const [name, path] of Object.entries(RECORDERS)) {
        const { record } = await bundled<{ record(): unknown }>(resolve(import.meta.dirname, path));
        const source = `self["${name}"] = JSON.parse(${JSON.stringify(JSON.stringify(record()))});`;
        this.emitFile({ type: 'asset', name: `${name}.js`, source });
      }
    },
  };
}
