import { expect, it } from 'vitest';
import type { Pod } from '../api/generated/types.ts';
import { type Backends, type JudgedRequest, servedOf } from './served.ts';

const SERVICE = 'Service/default/shop';
const READY = { metadata: {}, status: { conditions: [{ type: 'Ready', status: 'True' }] } } as Pod;

const backends = (...ready: string[]): Backends => ({
  pod: (key) => (ready.includes(key) ? READY : undefined),
  readyPodsOf: () => ready,
  podsInRulesOf: () => ready,
});
const answeredBy = (pod: string): JudgedRequest => ({ sentAt: 1, service: SERVICE, pod, end: 'answered', status: 200 });
const lostAt = (pod: string, because = 'too-late'): JudgedRequest =>
  ({ sentAt: 1, service: SERVICE, pod, endpoint: '10.244.1.2:80', end: 'lost', failure: { because } }) as JudgedRequest;

function percent(past: readonly JudgedRequest[], around: Backends, answered: number, lost: number): number | undefined {
  return servedOf([{ at: 0, sent: answered + lost, answered, lost, failed: 0, refused: 0 }], past, around)?.percent;
}

it('the first request that one of several pods loses is not an outage for all customers', () => {
  expect(percent([answeredBy('b'), lostAt('a')], backends('a', 'b'), 0, 1)).toBe(50);
  expect(percent([answeredBy('b'), lostAt('a'), lostAt('b')], backends('a', 'b'), 0, 2)).toBe(0);
  expect(percent([answeredBy('c'), lostAt('a'), lostAt('b')], backends('a', 'b', 'c'), 0, 2)).toBe(33);
});

it('nobody is served once a request has failed and no pod is left that could answer', () => {
  expect(percent([answeredBy('a'), lostAt('a', 'nobody-there')], backends(), 1, 1)).toBe(0);
  expect(percent([answeredBy('a'), lostAt('a', 'no-power')], backends('a'), 1, 1)).toBe(0);
  expect(percent([answeredBy('a'), lostAt('a', 'no-power')], backends('a', 'b'), 1, 1)).toBe(50);
  expect(percent([answeredBy('a'), lostAt('a', 'too-late')], backends('a'), 1, 1)).toBe(50);
});

it('an outage is not over while the Service or the rules still list the pod that is no longer ready', () => {
  const past = [{ ...lostAt('a', 'no-power'), routedBy: 'worker' }, answeredBy('b')];
  expect(percent(past, { ...backends('b'), podsInRulesOf: () => ['a', 'b'] }, 1, 1)).toBe(50);
  expect(percent(past, { ...backends('b'), readyPodsOf: () => ['a', 'b'] }, 1, 1)).toBe(50);
  expect(percent(past, backends('b'), 1, 1)).toBe(100);
});

it('a stale rule fails some customers, whether the last requests were answered or lost', () => {
  const frozen = { ...backends('b'), rulesFrozenAt: 0 };
  const lost = lostAt('a', 'nobody-there');
  expect(percent([answeredBy('b'), lost, lost, lost], frozen, 0, 3)).toBe(25);
  expect(percent([lost, answeredBy('b')], frozen, 1, 0)).toBe(50);
});

it('an answer without an HTTP status is served, and an error page is not', () => {
  expect(percent([{ ...answeredBy('a'), status: undefined }], backends('a'), 1, 0)).toBe(100);
  expect(percent([{ ...answeredBy('a'), status: 404 }], backends('a'), 1, 0)).toBe(0);
});

it.each(['no-name', 'no-address'])('failures for %s are over once a request has been answered', (because) => {
  // A look-up has reached a pod too, which is that of CoreDNS.
  const failed = { sentAt: 1, pod: 'dns', end: 'refused', failure: { because } } as JudgedRequest;
  expect(percent([failed, failed, answeredBy('a')], backends('a', 'dns'), 1, 2)).toBe(100);
});
