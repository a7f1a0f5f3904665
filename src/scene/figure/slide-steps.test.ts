import { expect, it } from 'vitest';
import type { Film, FilmFrame } from './film.ts';
import { slideSteps } from './slide-steps.ts';

type Shown = readonly [startMs: number, caption: string, more?: Partial<FilmFrame>];

function stepsOf(durationMs: number, ...shown: Shown[]): number[][] {
  const frames = shown.map(([startMs, caption, more]) => ({ startMs, caption, isStep: true, ...more }) as FilmFrame);
  return slideSteps({ frames, durationMs } as unknown as Film).map(({ fromMs, toMs }) => [fromMs, toMs]);
}

it('each step begins with a change, and halts before the picture has moved on from its sentence', () => {
  const steps = stepsOf(
    900,
    [0, 'A'],
    [50, 'A', { isStep: false }],
    [100, 'B 1'],
    [150, 'B 2', { isStep: false }],
    [200, 'B 3'],
    [300, 'C'],
    [900, 'D'],
  );
  expect(steps).toEqual([
    [100, 199],
    [200, 899],
    [900, 900],
  ]);
});

it('no step halts on a filler, or on a sentence that is never seen', () => {
  const steps = stepsOf(900, [0, 'A'], [100, 'B'], [200, 'Wait', { isFiller: true }], [300, 'Unseen'], [300, 'C']);
  expect(steps).toEqual([
    [100, 199],
    [200, 900],
  ]);
});

it('a film with one sentence is one step, and a still picture has none', () => {
  expect(stepsOf(500, [0, 'A'], [100, 'A'])).toEqual([[100, 500]]);
  expect(stepsOf(0, [0, 'A'])).toEqual([]);
});
