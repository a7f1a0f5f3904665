import fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareQuantities, parseQuantity } from '../../model/api/quantity.ts';
import { matches, parseSelector, selectorText } from '../../model/api/selectors.ts';
import { durationMs } from '../api/go-duration.ts';
import { parseJson } from '../api/json.ts';
import { goDuration } from '../components/kubelet/backoff.ts';
import { canonicalName, parseImageReference } from '../components/runtime/image-reference.ts';
import { always, damaged, textOf } from './arbitrary-text.ts';

test('a quantity is refused with a reason, or stored as a text of the same value', () => {
  always(textOf('0 1 9 15 999999999 . - + e E m n k Ki Mi Ei i'.split(' '), '', 5), (text) => {
    const read = parseQuantity(text);
    if (typeof read === 'string') expect(read).toMatch(/quantit|suffix|numeric/);
    else expect(compareQuantities(read.stored, text)).toBe(0);
  });
});

test('a selector is refused with a reason, or means what its own text means', () => {
  always(
    damaged(['a=b', 'a in (b,c),!d', 'a!=b,c', 'c>1'], ['a', '=', '!', ',', '(', ')', ' notin ', '<', '1', '/', ' ']),
    (text) => {
      const read = parseSelector(text);
      if ('error' in read) return expect(read.error).not.toBe('');
      const again = parseSelector(selectorText(read.selector));
      for (const labels of [{}, { a: 'b' }, { a: '', c: '2' }] as Record<string, string>[])
        expect('selector' in again && matches(again.selector, labels)).toBe(matches(read.selector, labels));
    },
  );
});

test('a duration is a number or none, and what Go prints is read back', () => {
  always(textOf('0 1 30 . - h m s ms us d'.split(' '), '', 5), (text) => expect(durationMs(text)).not.toBeNaN());
  always(fc.nat(), (ms) => expect(durationMs(goDuration(ms))).toBeCloseTo(ms));
});

test('the full name of an image is its own full name', () => {
  always(
    textOf(['nginx', 'A', '/', ':', '.', '-', '_', '5000', 'docker.io', `@sha256:${'a'.repeat(64)}`], '', 6),
    (text) => {
      const read = parseImageReference(text);
      if (!read.ok) return;
      const again = parseImageReference(canonicalName(read.reference));
      expect(again.ok && canonicalName(again.reference)).toBe(canonicalName(read.reference));
    },
  );
});

test('JSON is what JavaScript takes for JSON', () => {
  always(damaged(['{"a":[1,-2.5e3,"x\\n"],"b":{"c":null}}', '[true]'], [...'{}[]",:\\0e.- ']), (text) => {
    const read = parseJson(text);
    if ('value' in read) expect(read.value).toEqual(JSON.parse(text));
    else expect(() => JSON.parse(text)).toThrow();
  });
});
