import { expect, it } from 'vitest';
import type { Act } from '../../../model/protocol/act.ts';
import { pullingPlug, VISIT_SETUP } from '../../../model/runs/first-visit.ts';
import { SHOP } from '../../../scene/map/lesson/examples.ts';
import { isOnlyDemo } from './present-cluster.ts';

const visit = VISIT_SETUP.map(([act]) => act);
const typing = (text: string): Act => ({ act: 'type', terminal: '1', text: `${text}\n` });
const WRITE = typing('kubectl get pods -o yaml > pods.yaml');
const own: Act = { act: 'apply', text: 'image: nginx' };

it.each<[string, Act[], boolean]>([
  ['the first visit', [...visit, pullingPlug('kind-worker'), typing('kubectl get pods')], true],
  ['the shop of free play', [SHOP as Act], true],
  ['a manifest beside the shop', [...visit, own], false],
  ['a command beside the shop', [...visit, WRITE, typing('ls')], false],
  ['a manifest alone', [own], false],
])('knows whether %s is only the demo', (_what, acts, isDemo) => {
  const inputs = acts.map((input, at) => ({ at, input }));
  expect(isOnlyDemo(inputs, acts.indexOf(WRITE))).toBe(isDemo);
});
