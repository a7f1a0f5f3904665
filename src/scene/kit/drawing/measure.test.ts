import { expect, it } from 'vitest';
import { shorten, textWidth } from './measure.ts';

it.each([true, false])('never cuts into the last word of a name if that word fits (monospace: %s)', (isMono) => {
  const type = { size: 12, isMono };
  expect(shorten('kind-worker2', type, textWidth('worker2', type), true)).toBe('worker2');
});
