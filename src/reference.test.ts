import { expect, it } from 'vitest';
import { referencePages } from '../scripts/generate/reference/index.ts';

it.each(Object.entries(referencePages()))(
  'docs/reference/%s is up to date: `npm run reference` writes it',
  (name, text) => expect(text).toMatchFileSnapshot(`../docs/reference/${name}`),
);
