import { expect, it } from 'vitest';
import { fromUtf8, utf8 } from './utf8.ts';

it('a long text keeps its characters and its stray bytes, wherever its chunks end', () => {
  for (let length = 8180; length < 8194; length++) {
    const text = `${'a'.repeat(length)}é😀\uf780€${'b'.repeat(9000)}`;
    expect(fromUtf8(utf8(text))).toBe(text);
  }
});
