// @module-tag slow

import { expect, it, vi } from 'vitest';
import type { Answer } from '../../../model/protocol/answer.ts';
import type { SimulatedCluster } from '../../index.ts';
import { RequestRunner } from '../../inputs/users/request-runner.ts';
import { answerOf, type Step } from './answer.ts';
import type { Copy } from './look.ts';
import { prepared } from './test-clusters.ts';

const shopAfter = (...given: string[]): SimulatedCluster =>
  prepared({ ask: '', on: 'shop', given, steps: [], says: [] }).cluster;

/** The answer, and how many requests the users have finished in all copies together. */
function answered(cluster: SimulatedCluster, ...steps: Step[]): Answer & { requests: number } {
  const finish = vi.spyOn(RequestRunner.prototype, 'finish');
  const work = answerOf(cluster.fork() as unknown as Copy, steps);
  let step = work.next();
  while (!step.done) step = work.next();
  const requests = finish.mock.calls.length;
  finish.mockRestore();
  return { ...step.value, requests };
}

const said = ({ clauses }: Answer): string[] => clauses.map(({ fact }) => fact.say);

it('users who keep failing for a lasting reason are not followed through all of the quiet time', () => {
  const answer = answered(shopAfter(), 'kubectl set selector service web app=wbe');
  expect(said(answer)).toContain('requests-keep-failing');
  expect(answer.until - answer.from).toBeLessThan(45_000);
});

it('users who all fail until a slow pod is ready are followed until it is', () => {
  const probe = '/spec/template/spec/containers/0/readinessProbe/initialDelaySeconds';
  const patch = [
    { op: 'replace', path: '/spec/strategy', value: { type: 'Recreate' } },
    { op: 'add', path: probe, value: 80 },
  ];
  const answer = answered(shopAfter(), `kubectl patch deployment web --type=json -p '${JSON.stringify(patch)}'`);
  expect(said(answer)).not.toContain('requests-keep-failing');
  const failed = answer.clauses.map(({ fact }) => fact).find((fact) => fact.say === 'requests-failed');
  expect(failed?.forMs).toBeGreaterThan(75_000);
});

it('a finding that stays as it is costs no requests in the copy without the change', () => {
  const scale = 'kubectl scale deployment web --replicas=4';
  const healthy = answered(shopAfter('kubectl get pods'), scale);
  const cluster = shopAfter('kubectl create service clusterip ghost --tcp=80');
  expect(cluster.diagnose({ forecast: false })).toHaveLength(1);
  expect(answered(cluster, scale).requests).toBeLessThan(1.2 * healthy.requests);
});

it('the users stop before a timer that rings for nothing', () => {
  const cluster = shopAfter();
  // The kubelets' next full report, which is news, then comes before the eviction.
  cluster.advance(90_000);
  const answer = answered(cluster, { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
  const replaced = answer.clauses.find(({ fact }) => fact.say === 'pods-replaced');
  expect(answer.until - (replaced?.at ?? 0)).toBeLessThan(45_000);
});
