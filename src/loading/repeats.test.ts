import { runInNewContext } from 'node:vm';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { dataScript, plainScript } from '../../scripts/build/data-script.ts';
import { withoutRepeats } from '../../scripts/build/without-repeats.ts';
import { dataOf, textOf } from './data-scripts.ts';
import { withRepeats } from './repeats.ts';
import { valueAtOnce } from './value-at-once.ts';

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

const ENGLISH = { title: "It's a\\pod", shapes: Array.from({ length: 2_000 }, (_, i) => i * i) };
const CHINESE = { ...ENGLISH, title: '这是 Pod' };

it('a data script is ASCII, has only what its basis lacks, and is no use without that', async () => {
  const script = dataScript('zh', CHINESE, { basis: ENGLISH });
  expect(script).toMatch(/^[ -~]{1,120}$/);
  const self = {};
  runInNewContext(script, { self });
  await expect(dataOf('zh', 'en', self)).rejects.toThrow('en could not be loaded');
  runInNewContext(dataScript('en', ENGLISH), { self });
  expect([await dataOf('en', undefined, self), await dataOf('zh', 'en', self)]).toEqual([ENGLISH, CHINESE]);
});

it('a large value is gzipped, can be read at once, and can be made plain again', () => {
  const script = dataScript('zh', CHINESE);
  const plain = dataScript('zh', CHINESE, { isPlain: true });
  expect(script.length).toBeLessThan(0.75 * plain.length);
  expect([plainScript(script), plainScript(plain)]).toEqual([plain, plain]);
  const self = {};
  runInNewContext(script, { self });
  expect(valueAtOnce(textOf('zh', self))).toEqual(CHINESE);
});
