import { expect, it } from 'vitest';
import type { Remedy } from '../../model/drill/protocol.ts';
import { effectOf } from './effect.ts';
import { Namer } from './names.ts';
import { key, reportOf } from './test-reports.ts';
import { warningsOf } from './warnings.ts';

const WEB = key('web');
const CART = key('cart');

it('names the workloads of a finding that its patch leaves out', () => {
  const losing = (lost: number): object => ({ failure: { kind: 'drain', target: 'a' }, lost, down: [], dataLost: [] });
  const remedy = {
    kind: 'drain',
    helps: true,
    changes: [{ kind: 'replicas', workload: WEB }],
    before: [losing(100)],
    after: [losing(0)],
  };
  const report = { ...reportOf({ [WEB]: {}, [CART]: {} }), remedies: [remedy as unknown as Remedy] };
  const textFor = (...workloads: string[]): unknown =>
    effectOf(report, 'drain', 'single', workloads, new Namer(report.survey))?.text;
  expect(textFor(WEB, CART)).toContain('It leaves out `cart`.');
  expect(textFor(WEB)).not.toContain('leaves out');
});

it.each([
  [1, 'has 1 of 2 pods ready'],
  [2, 'has an extra pod that is not ready'],
])('with %i ready replicas and a failing pod, a workload %s', (ready, sentence) => {
  const unready = [{ workload: WEB, ready, wanted: 2 }];
  const { survey } = reportOf({ [WEB]: {} }, { unready, failing: [], denied: [], overloaded: [] });
  expect(warningsOf(survey, new Namer(survey))).toEqual([expect.stringContaining(sentence)]);
});
