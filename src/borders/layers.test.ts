// @module-tag slow

/** The folders of src/ are layers, and so are the pages: see ARCHITECTURE.md. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isForTests, isIn, isTest, readSource, sourceFiles, targetsOf } from './test-imports.ts';

/** From the bottom up. A file imports only from its own folder and from those before it. */
const LAYERS = [
  'languages',
  'words',
  'model',
  'examples',
  'loading',
  'scene',
  'engine',
  'runs',
  'replay',
  'own-app',
  'lessons',
  'worker',
  'headless',
  'figures',
  'labs',
  'classroom',
  'client',
  'single-file',
  'ui',
  'server',
  'testing',
];

/** The folders of src/ui/pages, in the same way. */
const PAGES = ['figure', 'lab', 'embed', 'learn', 'full', 'visit', 'class', 'gallery', 'manual'];

function whyWrong(file: string, target: string): string | undefined {
  // The entry points stand on top, and only the helpers of tests may use the scripts.
  if (!file.includes('/') || (isForTests(file) && target.startsWith('../scripts/'))) return undefined;
  if (isForTests(target) && !isForTests(file)) return 'only tests use the helpers of tests';
  if (isIn(file, 'ui/pages') && isIn(target, 'ui/pages')) return whyNotBelow(PAGES, 2, file, target);
  return whyNotBelow(LAYERS, 0, file, target);
}

function whyNotBelow(order: readonly string[], depth: number, file: string, target: string): string | undefined {
  const [from = '', to = ''] = [file, target].map((path) => path.split('/')[depth]);
  if (!order.includes(from) || !order.includes(to)) return `a folder that is no layer: use ${order.join(', ')}`;
  return order.indexOf(from) < order.indexOf(to) ? `${from} may not import ${to}, which lies above it` : undefined;
}

describe('imports between the layers', () => {
  it('point down, also in the helpers of tests', () => {
    const wrong = sourceFiles()
      .filter((file) => !isTest(file))
      .flatMap((file) =>
        targetsOf(file, readSource(file)).flatMap((target) => {
          const reason = whyWrong(file, target);
          return reason === undefined ? [] : `${file} imports ${target}: ${reason}`;
        }),
      );
    expect(wrong).toEqual([]);
  });

  it.each([
    ['figures/record.ts', 'server/commands/files', 'figures may not import server'],
    ['lessons/walk/walk.ts', 'client/client', 'lessons may not import client'],
    ['client/client.ts', 'ui/session/session', 'client may not import ui'],
    ['engine/testing/stories.ts', 'ui/features/examples/index', 'engine may not import ui'],
    ['scene/map/test-claims.ts', 'engine/index', 'scene may not import engine'],
    ['ui/pages/lab/panel/open.tsx', 'ui/pages/embed/element', 'lab may not import embed'],
    ['ui/session/story.ts', 'ui/testing/fixture', 'only tests'],
    ['lessons/read/read.ts', '../scripts/texts/lesson-files', 'no layer'],
    ['helpers/help.ts', 'model/work', 'no layer'],
  ])('%s may not import %s', (file, target, reason) => {
    expect(whyWrong(file, target)).toContain(reason);
  });
});

it('scripts/ has one folder for each job, and no loose file', () => {
  const entries = readdirSync('scripts').filter((name) => !name.startsWith('.'));
  expect(entries.sort()).toEqual(['bench', 'build', 'generate', 'manual', 'run', 'test', 'texts']);
});
