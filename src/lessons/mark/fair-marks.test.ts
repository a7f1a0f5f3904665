import { expect, it } from 'vitest';
import { countsAsTyped } from '../../model/released/typed-line.ts';
import { hasFields } from '../../runs/steps/fields.ts';

it.each([
  ['docker.io/library/nginx:1.27', 'nginx:1.27', true],
  ['nginx:latest', 'nginx', true],
  ['nginx', 'nginx:1.27', false],
  ['quay.io/library/nginx:1.27', 'nginx:1.27', false],
])('the image %s is %s: %s', (image, wanted, expected) => {
  expect(hasFields({ containers: [{ image }] }, { 'containers.0.image': wanted })).toBe(expected);
});

it.each([
  ['k drain n1; echo n1 drained', 'error: unable to drain\nn1 drained', false],
  ['k drain n1 || echo "node/n1 drained"', 'error: unable to drain\nnode/n1 drained', false],
  ['k drain n1 --force; echo n1 drained', 'node/n1 drained\nn1 drained', true],
])('by the old strict rule, what is echoed in %s is not the output of the drain', (line, output, expected) => {
  const typed = { terminal: '1', line, output };
  expect(countsAsTyped(typed, { ran: 'kubectl drain', strict: true, contains: 'n1 drained' })).toBe(expected);
});
