import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { RECORDED_SCRIPT } from '../src/worker/recorded/recording.ts';
import { bundled } from './bundled.ts';
import { lessonAt } from './lesson-files.ts';

const RECORDER = resolve(import.meta.dirname, '../src/worker/recorded/record.ts');

/**
 * Runs the default cluster and the first step of the first visit while the page is built, and makes a script of what the
 * engine says: src/boot.ts loads that with the diagram's code, and the page shows it while the engine is still on its way.
 */
export function recordedStart(): Plugin {
  return {
    name: 'recorded-start',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    async buildStart() {
      const { record } = await bundled<typeof import('../src/worker/recorded/record.ts')>(RECORDER);
      const json = JSON.stringify(record(lessonAt('src/lessons/first-visit.yaml')));
      const source = `recording = JSON.parse(${JSON.stringify(json)});`;
      this.emitFile({ type: 'asset', name: `${RECORDED_SCRIPT}.js`, source });
    },
  };
}
