import { describe, expect, it } from 'vitest';
import type { Trial } from '../../format/calls.ts';
import type { Control } from '../../format/lesson.ts';
import { trialScene } from './index.ts';

const NODES = ['kind-worker', 'kind-worker2', 'kind-worker3'];
const trial = {
  rules: NODES.map((node, i) => ({ node, isKeptUp: i !== 1, addresses: ['10.244.1.2', '10.244.2.2'] })),
  listed: ['10.244.1.2', '10.244.3.2'],
} as unknown as Trial;

const sceneAt = (width: number) => trialScene('rules', trial, {} as Control, width);

describe('the nodes in the figure of a control', () => {
  it('stand side by side on a wide screen', () => {
    const { boxes, width } = sceneAt(1016);
    expect(boxes).toHaveLength(3);
    expect(new Set(boxes.map(({ y, height }) => `${y} ${height}`)).size).toBe(1);
    for (const [i, box] of boxes.entries()) expect(box.x + box.width).toBeLessThanOrEqual(boxes[i + 1]?.x ?? width);
  });

  it('stand one below the other on a phone', () => {
    const { boxes, height } = sceneAt(350);
    expect(boxes).toHaveLength(3);
    for (const [i, box] of boxes.entries()) expect(box.y + box.height).toBeLessThanOrEqual(boxes[i + 1]?.y ?? height);
  });
});
