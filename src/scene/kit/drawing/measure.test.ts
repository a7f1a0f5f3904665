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

it.each([
  ['你的 Deployment 要求', 100, ['你的 Deployment', '要求']],
  ['少了一个，创建一个', 60, ['少了一个，', '创建一个']],
  ['控制器不断地比较', 70, ['控制器不断地', '比较']],
  ['好，控制器不断地比较两者', 60, ['好，控制器不', '断地比较两者']],
])('keeps the words of %s together where that costs no line', (text, width, lines) => {
  expect(wrap(text, { size: 10 }, width, 9)).toEqual(lines);
});
