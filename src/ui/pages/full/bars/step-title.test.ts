import { expect, it } from 'vitest';
import type { BeatFact } from '../../../../words/beat-facts.ts';
import { beatText } from '../../../../words/first-words.ts';
import { stepTitle } from './step-title.ts';

it.each<[string, BeatFact]>([
  ['booking', { say: 'version-changed', app: 'booking', image: 'httpd:2.4' }],
  ['db', { say: 'objects-kept', verb: 'change', kinds: ['Service'], names: ['db'] }],
  ['db', { say: 'services-wanted', services: ['db'], ready: 1 }],
  ['booking', { say: 'pods-placed', pods: 1, nodes: [{ node: 'kind-worker', pods: 1 }], of: 'booking' }],
  ['htpd:2.4x', { say: 'image-missing', image: 'htpd:2.4x', pods: 1 }],
  // The title has this name as a part of a word.
  ['age', { say: 'version-changed', app: 'age', image: 'httpd:2.4' }],
])('names %s in the entry of %j', (subject, fact) => {
  expect(stepTitle(fact)).toBe(`${beatText(fact).title} · ${subject}`);
});

it.each<BeatFact>([
  { say: 'objects-kept', verb: 'create', kinds: ['Service'], names: ['db', 'booking'] },
  { say: 'pods-deleted', pods: 4, app: 'booking', apps: 2, owner: 'Deployment', isEviction: false },
  { say: 'nothing-changed' },
])('names nothing in the entry of %j', (fact) => {
  expect(stepTitle(fact)).toBe(beatText(fact).title);
});
