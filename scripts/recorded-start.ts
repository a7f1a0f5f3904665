import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { RECORDED_SCRIPT, RECORDED_SHOP_SCRIPT, RECORDED_VISIT_SCRIPT } from '../src/worker/recorded/recording.ts';
import { bundled } from './bundled.ts';

const recorderAt = (path: string): Promise<{ record(hasShop?: boolean): unknown }> =>
  bundled(resolve(import.meta.dirname, path));

/**
 * Runs the default cluster, the shop and the opening of the first visit while the page is built, and makes a script of
 * what the engine says in each. src/boot.ts loads one of them, and the page shows it while the engine is on its way.
 */
export function recordedStart(): Plugin {
  return {
    name: 'recorded-start',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    async buildStart() {
      const start = await recorderAt('../src/worker/recorded/record.ts');
      const visit = await recorderAt('../src/server/headless/record-visit.ts');
      const recordings = {
        [RECORDED_SCRIPT]: start.record(),
        [RECORDED_SHOP_SCRIPT]: start.record(true),
        [RECORDED_VISIT_SCRIPT]: visit.record(),
      };
      for (const [name, recording] of Object.entries(recordings)) {
        const source = `self["${name}"] = JSON.parse(${JSON.stringify(JSON.stringify(recording))});`;
        this.emitFile({ type: 'asset', name: `${name}.js`, source });
      }
    },
  };
}
