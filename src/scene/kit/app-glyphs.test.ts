import { expect, it } from 'vitest';
import { glyphFor } from './app-glyphs.ts';
import { GLYPHS } from './sheet/glyphs.ts';

it('takes no icon from the name of a real app', () => {
  expect(glyphFor('db', 'example.com/db:1')).toBe(GLYPHS.box);
  expect(glyphFor('shop', 'postgres:17')).toBe(GLYPHS.database);
  expect(glyphFor('baker', 'busybox:1.37')).toBe(GLYPHS.croissant);
});
