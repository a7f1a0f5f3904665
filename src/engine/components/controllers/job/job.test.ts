// @module-tag slow

import { expect, test } from 'vitest';
import type { Job } from '../../../../model/api/generated/types.ts';
import { endOf } from '../../../api/jobs.ts';
import { createCluster, type SimulatedCluster } from '../../../index.ts';
import { clusterWith, cronJob, job, namesOf, podsIn, told } from '../../../testing/workloads.ts';

const jobIn = (cluster: SimulatedCluster): Job => cluster.get('Job', 'default', 'j') as Job;
const INDEXED = { completions: 4, parallelism: 4, completionMode: 'Indexed' };
const ODD_FAIL = 'exit $((JOB_COMPLETION_INDEX % 2))';
const on = (action: string) => ({ rules: [{ action, onExitCodes: { operator: 'In', values: [1] } }] });

test.each([
  [
    'each index has its own retries',
    job('j', ODD_FAIL, { ...INDEXED, backoffLimitPerIndex: 1 }),
    'FailedIndexes',
    { completedIndexes: '0,2', failedIndexes: '1,3', failed: 4 },
  ],
  [
    'FailIndex spares them',
    job('j', ODD_FAIL, { ...INDEXED, backoffLimitPerIndex: 3, podFailurePolicy: on('FailIndex') }),
    'FailedIndexes',
    { failed: 2 },
  ],
  [
    'too many failed indexes',
    job('j', 'exit 1', { ...INDEXED, parallelism: 1, backoffLimitPerIndex: 0, maxFailedIndexes: 1 }),
    'MaxFailedIndexesExceeded',
    { failedIndexes: '0,1' },
  ],
  [
    'a leader is enough',
    job('j', 'sleep $((JOB_COMPLETION_INDEX * 900))', {
      ...INDEXED,
      successPolicy: { rules: [{ succeededIndexes: '0' }] },
    }),
    'SuccessPolicy',
    { succeeded: 1, terminating: 0 },
  ],
  [
    'time is up',
    job('j', 'sleep 900', { activeDeadlineSeconds: 10 }),
    'DeadlineExceeded',
    { failed: 1, terminating: 0 },
  ],
  [
    'restarts count where the kubelet tries again',
    job('j', 'exit 1', { backoffLimit: 2 }, 'OnFailure'),
    'BackoffLimitExceeded',
    { failed: 1 },
  ],
  [
    'ignored failures use up no retry',
    job('j', 'exit 1', { backoffLimit: 0, activeDeadlineSeconds: 20, podFailurePolicy: on('Ignore') }),
    'DeadlineExceeded',
    { ready: 0 },
  ],
])('%s', (_name, object, reason, status) => {
  const cluster = clusterWith(object);
  cluster.advance(60_000);
  expect(endOf(jobIn(cluster))?.reason).toBe(reason);
  expect(jobIn(cluster).status).toMatchObject(status);
  expect(podsIn(cluster).filter((pod) => pod.metadata.finalizers || pod.status?.phase === 'Running')).toEqual([]);
});

test.each([
  ['TerminatingOrFailed', 1],
  ['Failed', undefined],
])('with %s a pod that is being deleted counts as %s failed', (podReplacementPolicy, failed) => {
  const cluster = clusterWith(job('j', 'sleep 900', { podReplacementPolicy }));
  cluster.advance(5000);
  cluster.delete(
    { kind: 'Pod', namespace: 'default', name: namesOf(cluster, 'Pod')[0] as string },
    { gracePeriodSeconds: 30 },
  );
  cluster.advance(20_000);
  expect([jobIn(cluster).status?.failed, jobIn(cluster).status?.active]).toEqual([failed, failed]);
});

test('pods that a suspension deletes are no failures', () => {
  const cluster = clusterWith(job('j', 'sleep 10'));
  cluster.advance(3000);
  cluster.apply(job('j', 'sleep 10', { suspend: true }));
  cluster.advance(10_000);
  expect(podsIn(cluster)).toEqual([]);
  cluster.apply(job('j', 'sleep 10', { suspend: false }));
  cluster.settle();
  expect([jobIn(cluster).status?.succeeded, jobIn(cluster).status?.failed]).toEqual([1, undefined]);
});

test('a bare DELETE leaves the pods, without owner and finalizer', () => {
  const cluster = clusterWith(job('j', 'sleep 900'));
  cluster.advance(3000);
  cluster.request({ method: 'DELETE', path: '/apis/batch/v1/namespaces/default/jobs/j' });
  cluster.advance(3000);
  expect(
    podsIn(cluster).map(({ metadata }) => [metadata.ownerReferences, metadata.finalizers, metadata.deletionTimestamp]),
  ).toEqual([[undefined, undefined, undefined]]);
});

test.each([
  ['Allow', 'sleep 900', [1, 2, 3]],
  ['Forbid', 'sleep 900', [1]],
  ['Replace', 'sleep 900', [3]],
  ['Allow', 'true', [2, 3]],
])('a CronJob with %s and `%s` has the Jobs of minutes %j', (concurrencyPolicy, script, minutes) => {
  const cluster = clusterWith(cronJob('c', script, { concurrencyPolicy, successfulJobsHistoryLimit: 2 }));
  cluster.advance(190_000);
  expect(namesOf(cluster, 'Job')).toEqual(minutes.map((minute) => `c-${29_453_760 + minute}`));
  expect([...told(cluster, 'UnexpectedJob'), ...told(cluster, 'MissingJob')]).toEqual([]);
});

test.each([
  [
    job('j', 'true', { backoffLimitPerIndex: 1 }),
    'spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode',
  ],
  [
    job('j', 'true', { podFailurePolicy: { rules: [{ action: 'Ignore' }] } }),
    'rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required',
  ],
  [
    job('j', 'true', { ...INDEXED, successPolicy: { rules: [{ succeededIndexes: '2-9' }] } }),
    'error parsing succeededIndexes: too large index: "9"',
  ],
  [job('j', 'true', { selector: { matchLabels: { app: 'j' } } }), '`selector` not auto-generated'],
  [cronJob('c', 'true', { timeZone: 'PST' }), 'spec.timeZone: Invalid value: "PST": unknown time zone PST'],
])('refusal %#', (object, sentence) => {
  expect(() => clusterWith(object)).toThrow(sentence);
});

test('pods for which the node has no place wait, and none is rejected', () => {
  const cluster = createCluster({ workers: 1, controlPlanes: 0, addons: false });
  cluster.apply([job('many', 'sleep 5', { parallelism: 150, completions: 300 })]);
  cluster.advance(120_000);
  expect(cluster.get('Job', 'default', 'many')).toMatchObject({ status: { succeeded: 300 } });
  expect(podsIn(cluster).filter(({ status }) => status?.phase !== 'Succeeded')).toEqual([]);
});
