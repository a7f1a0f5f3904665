import { expect, it } from 'vitest';
import { hasFields } from '../../runs/steps/fields.ts';

it.each([
  ['docker.io/library/nginx:1.27', 'nginx:1.27', true],
  ['nginx:latest', 'nginx', true],
  ['nginx', 'nginx:1.27', false],
  ['quay.io/library/nginx:1.27', 'nginx:1.27', false],
])('the image %s is %s: %s', (image, wanted, expected) => {
  expect(hasFields({ containers: [{ image }] }, { 'containers.0.image': wanted })).toBe(expected);
});
