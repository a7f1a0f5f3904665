/** The kit is at the bottom of src/scene, and the folders above it know nothing of each other. */
import { expect, it } from 'vitest';
import { type Import, isIn, sourceFiles, wrongImports } from './test-imports.ts';

const AREAS = ['kit', 'map', 'close-ups', 'graph', 'figure', 'health'];

function whyWrong(file: string, { target = '' }: Import): string | undefined {
  if (['scene/views.ts', 'scene/pictures.ts'].includes(file) || !isIn(target, 'scene')) return undefined;
  const from = file.split('/')[1] ?? '';
  const to = target.split('/')[1];
  if (!AREAS.includes(from)) return `it belongs in one of ${AREAS.join(', ')}`;
  return to === from || to === 'kit' ? undefined : `${from} may not import ${to}`;
}

it('views import only the kit and their own folder', () => {
  const files = sourceFiles().filter((file) => isIn(file, 'scene'));
  expect(files.flatMap((file) => wrongImports(whyWrong, file))).toEqual([]);
});

it.each([
  ['scene/kit/apps.ts', '../map/rows.ts', 'kit may not import map'],
  ['scene/map/rows.ts', '../close-ups/node/pod.ts', 'map may not import close-ups'],
  ['scene/figure/cards.ts', '../views.ts', 'figure may not import views'],
  ['scene/loose.ts', './kit/apps.ts', 'it belongs in one of'],
])('%s may not import %s', (file, target, reason) => {
  expect(wrongImports(whyWrong, file, `import { one } from '${target}';`)).toEqual([expect.stringContaining(reason)]);
});
