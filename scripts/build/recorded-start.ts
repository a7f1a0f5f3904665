import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { RECORDED_SCRIPT, RECORDED_SHOP_SCRIPT, RECORDED_VISIT_SCRIPT } from '../../src/worker/recorded/recording.ts';
import { RECORDED_RUN, RECORDED_STARTS, scriptOfRun } from '../../src/worker/recorded/runs.ts';
import { bundled } from './bundled.ts';
import { dataScript } from './data-script.ts';
import { engineIn } from './engine-parts.ts';

type StartRecorder = typeof import('../../src/worker/recorded/record.ts');
type VisitRecorder = typeof import('../../src/headless/record-visit.ts');

const pathOf = (source: string): string => resolve(import.meta.dirname, '../../src', source);

/**
 * Runs the default cluster, the shop and the opening of the first visit while the page is built, and makes a script of
 * what the engine says in each. src/boot.ts loads one of them, and the page shows it while the engine is on its way.
 * The whole runs are for the engine.
 */
export function recordedStart(): Plugin {
  let runs: readonly unknown[] = [];
  return {
    name: 'recorded-start',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    async buildStart() {
      const start = await bundled<StartRecorder>(pathOf('worker/recorded/record.ts'));
      const visit = await bundled<VisitRecorder>(pathOf('headless/record-visit.ts'));
      runs = RECORDED_STARTS.map(start.recordRun);
      const recordings = {
        [RECORDED_SCRIPT]: start.record(),
        [RECORDED_SHOP_SCRIPT]: start.record(true),
        [RECORDED_VISIT_SCRIPT]: visit.record(),
      };
      for (const [name, recording] of Object.entries(recordings))
        this.emitFile({ type: 'asset', name: `${name}.js`, source: dataScript(name, recording, { isPlain: true }) });
    },
    generateBundle: {
      // Vite's own plugin adds the engine's script.
      order: 'post',
      handler(_, bundle) {
        for (const [index, run] of runs.entries()) {
          const fileName = scriptOfRun(engineIn(bundle), index);
          this.emitFile({ type: 'asset', fileName, source: dataScript(RECORDED_RUN, run) });
        }
      },
    },
  };
}
