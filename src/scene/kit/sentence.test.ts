import { expect, it } from 'vitest';
import { whileMoving } from './sentence.ts';

it.each([
  ['machines', true],
  ['node/kind-worker', true],
  ['apps', false],
  ['control-plane', false],
])('a moving step points to the kubelet only where that is drawn: %s', (view, isDrawn) => {
  const said = (component: string): string | undefined =>
    whileMoving({ lines: [{ text: 'It is done.', component }] } as never, view).lines[0]?.text;
  expect(/kubelet/.test(said('kubelet') ?? '')).toBe(isDrawn);
  expect(said('scheduler')).toMatch(/scheduler/);
});

it('a moving step names no component on a map without that layer', () => {
  const step = { lines: [{ text: 'It is done.', component: 'scheduler' }] } as never;
  expect(whileMoving(step, 'map', false).lines[0]?.text).toBe('Watch the cluster…');
});
