import { expect, it } from 'vitest';
import { offersAfter } from './completion.ts';

const STOP = 'lesson: 2\nstops:\n  - name: One\n    ';

it.each([
  ['lesson: 2\nti', 'title', 'until'],
  [`${STOP}un`, 'until', 'title'],
  [`${STOP}say: Hello\n  - `, 'name', 'title'],
  [`${STOP}until: { pods: a=b, `, 'count', 'seconds'],
  [`${STOP}until: [{ pods: a=b }, { are: re`, 'ready', 'count'],
  [`${STOP}show: [etcd, `, 'workers', 'name'],
  [`${STOP}do:\n    - break:\n        kind: node-p`, 'node-power-off', 'target'],
  [`${STOP}question:\n      answers:\n        - text: A\n          misconception: `, 'pods-move', 'text'],
])('after %j it offers %s, and not %s', (text, offered, other) => {
  const labels = offersAfter(text).map(({ label }) => label);
  expect(labels).toContain(offered);
  expect(labels).not.toContain(other);
});
