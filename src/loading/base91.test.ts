import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromBase91, toBase91 } from './base91.ts';

it('any bytes come back as they were, from a text that can stand in a script element', () => {
  const comeBack = (bytes: Uint8Array): void => {
    expect(toBase91(bytes)).toMatch(/^[!-%'-;=?-~]+$/);
    expect([...fromBase91(toBase91(bytes))]).toEqual([...bytes]);
  };
  fc.assert(fc.property(fc.uint8Array({ maxLength: 40, size: 'max' }), comeBack), { seed: 1, numRuns: 500 });
});
