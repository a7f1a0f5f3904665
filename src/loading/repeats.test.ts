import { runInNewContext } from 'node:vm';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { dataScript } from '../../scripts/build/data-script.ts';
import { withoutRepeats } from '../../scripts/build/without-repeats.ts';
import { dataOf } from './data-scripts.ts';
import { withRepeats } from './repeats.ts';

const signs = fc.constantFrom('~', ',', 'a', '1', "'", '\\', '\n', 'ä', 'ö', '节', '点', '😀', '😁');
const passage = fc.string({ unit: signs, maxLength: 60, size: 'max' });
/** A few passages, each used many times. */
const text = fc
  .array(passage, { minLength: 1, maxLength: 4 })
  .chain((passages) => fc.array(fc.constantFrom(...passages), { maxLength: 20 }))
  .map((all) => all.join(''));

it('any text comes back as it was, also with another in front', () => {
  const comesBack = (whole: string, cut: number): void => {
    const before = [...whole].slice(0, cut).join('');
    expect(withRepeats(withoutRepeats(whole, before), before)).toBe(whole);
  };
  fc.assert(fc.property(text, fc.nat(100), comesBack), { seed: 1, numRuns: 500 });
});

it('a data script is ASCII, has only what its basis lacks, and is no use without that', () => {
  const english = { title: "It's a\\pod", shapes: Array.from({ length: 500 }, (_, i) => i * i) };
  const chinese = { ...english, title: '这是 Pod' };
  const script = dataScript('zh', chinese, english);
  expect(script).toMatch(/^[ -~]{1,120}$/);
  const self = {};
  runInNewContext(script, { self });
  expect(() => dataOf('zh', 'en', self)).toThrow('en could not be loaded');
  runInNewContext(dataScript('en', english), { self });
  expect([dataOf('en', undefined, self), dataOf('zh', 'en', self)]).toEqual([english, chinese]);
});
