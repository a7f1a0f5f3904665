import { expect, it, vi } from 'vitest';
import { callingApps, objectsAlone } from '../../testing/calling-apps.ts';
import { attempterOf } from './attempts.ts';
import { appsContextOf } from './context.ts';
import { appsView } from './index.ts';

const state = objectsAlone(callingApps([[1], [2], [3], [4], [5], [6], []]));

it('an attempt is drawn again only when the first one has another shape', () => {
  const second = vi.fn(() => ({ width: 5, height: 7, boxes: [], wires: [] }));
  const sceneWith = (width: number) => {
    const attempt = attempterOf(appsContextOf(state, { isLive: true }));
    const box = { id: 'a', layer: 'card', x: 0, y: 0, width, height: 1, marks: [] } as const;
    attempt('first', () => ({ width, height: 1, boxes: [box], wires: [] }));
    expect(attempt('second', second)).toMatchObject({ width: 5, height: 7 });
    return second.mock.calls.length;
  };
  expect([1, 1, 2].map(sceneWith)).toEqual([1, 1, 2]);
});

it('a redraw gives the same scene', () => {
  const draw = () => appsView(state, { isLive: true }, { width: 1280, height: 564 });
  expect(draw()).toEqual(draw());
});
