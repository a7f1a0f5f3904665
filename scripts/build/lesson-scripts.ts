import { createHash } from 'node:crypto';
import { basename, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { scriptsOfLesson } from '../../src/lessons/built-scripts.ts';
import { lessonAt, lessonPaths } from '../texts/lesson-files.ts';
import { releasedIds, releasedTextsOf } from '../texts/released-lessons.ts';
import { dataScript } from './data-script.ts';

const LOADER = resolve(import.meta.dirname, '../../src/ui/lessons/player/built-in.ts');

/** Writes each lesson and its released texts once, for the pages, the embed's player and the commands. */
export function lessonScripts(): Plugin {
  const hashes: Record<string, string> = {};
  return {
    name: 'lesson-scripts',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client' || name === 'player',
    buildStart() {
      if (this.environment.name !== 'client') return;
      const lessons = new Map(lessonPaths().map((path) => [basename(path, '.yaml'), lessonAt(path)]));
      for (const id of new Set([...lessons.keys(), ...releasedIds()])) {
        const lesson = lessons.get(id) ?? null;
        const texts = releasedTextsOf(id);
        // The second script refers to places in the first, so they change their names together.
        const hash = createHash('sha256')
          .update(JSON.stringify([lesson, texts]))
          .digest('hex')
          .slice(0, 8);
        const { present, released } = scriptsOfLesson(id, hash);
        hashes[id] = hash;
        this.emitFile({ type: 'asset', fileName: `assets/${present}`, source: dataScript(present, lesson) });
        this.emitFile({
          type: 'asset',
          fileName: `assets/${released}`,
          source: dataScript(released, texts, { basis: lesson }),
        });
      }
    },
    resolveId: { filter: { id: /\/lessons\/built-in\.ts$/ }, handler: () => LOADER },
    transform: {
      filter: { id: /\/lessons\/player\/built-in\.ts$/ },
      handler: (code) => code.replace(/(?<=\()LESSON_HASHES/, JSON.stringify(hashes)),
    },
  };
}
