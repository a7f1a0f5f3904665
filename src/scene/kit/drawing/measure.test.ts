import { expect, it } from 'vitest';
import { shorten, textWidth, wrap } from './measure.ts';

it.each([true, false])('never cuts into the last word of a name if that word fits (monospace: %s)', (isMono) => {
  const type = { size: 12, isMono };
  expect(shorten('kind-worker2', type, textWidth('worker2', type), true)).toBe('worker2');
});

it('fills lines with Chinese, and begins none with a comma', () => {
  const type = { size: 10 };
  expect(wrap('调度器选节点，kubelet 启动容器。', type, 60, 9)).toEqual(['调度器选节', '点，kubelet', '启动容器。']);
});
