import { expect, it } from 'vitest';
import { loadPicture } from '../../../scene/pictures.ts';
import { SUGGESTED } from './suggested.ts';

it.each(SUGGESTED)('the picture $idea has the example that free play suggests', async ({ idea, example }) => {
  expect((await loadPicture(idea)).examples.map(({ name }) => name)).toContain(example);
});
