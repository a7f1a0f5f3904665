import { expect, it } from 'vitest';
import { inEachLanguage } from '../../testing/scenes/languages.ts';

it('a component is found by its English name, and by its name in the language of the figure', async () => {
  const found = (await inEachLanguage(() => import('./highlight.ts'))).map(([code, { componentNamed }]) => [
    code,
    ['the scheduler', '调度器', 'Container-Runtime'].map(componentNamed),
  ]);
  expect(Object.fromEntries(found)).toEqual({
    en: ['scheduler', undefined, undefined],
    de: ['scheduler', undefined, 'containerd'],
    es: ['scheduler', undefined, undefined],
    zh: ['scheduler', 'scheduler', undefined],
  });
});
