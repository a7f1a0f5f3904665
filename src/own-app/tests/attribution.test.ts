import { expect, it } from 'vitest';
import { answerOf, drilled, wordsOf } from '../../testing/drills.ts';
import { deployment, imported, object } from '../import/test-repositories.ts';
import { findingsOf } from '../report/findings.ts';
import { checkOf } from '../report/thresholds.ts';
import { app, GRACEFUL } from './test-apps.ts';

it('follows a Service to one pod of a StatefulSet, and counts no requests where none arrive', async () => {
  const service = { selector: { 'statefulset.kubernetes.io/pod-name': 'back-0' } };
  const text =
    app('back', { kind: 'StatefulSet', replicas: 2, isEntrance: true, service }) + app('idle', { container: GRACEFUL });
  const report = await drilled(text, { kinds: ['rollout'], skipsRemedies: true }, { workers: 1 });
  expect(report.survey.unreached).toEqual(['Deployment/default/idle']);
  expect(answerOf(report, 'rollout')).toContain('selects a single pod of `back`');
  expect(wordsOf(report, report.rows[1]).cost).toContain('requests do not reach the affected ones');

  expect(findingsOf(report, report.say)[0]).toMatchObject({
    weakness: 'singlePod',
    cost: expect.stringContaining('request'),
  });
  expect(wordsOf(report, { ...report.worst, causes: [] }).why).toContain('has not found the cause');

  const unready = [{ workload: 'StatefulSet/default/back', ready: 1, wanted: 2 }];
  const check = checkOf({ ...report, survey: { ...report.survey, unready } }, { 'fail-if-data-lost': true });
  expect(check?.reasons.join()).toContain('No threshold can pass');
});

it('names a refused object of a kustomization, and its file', () => {
  const { refused } = imported({
    'k8s/kustomization.yaml': 'resources: [web.yaml, login.yaml]',
    'k8s/web.yaml': deployment('web'),
    'k8s/login.yaml': object('v1', 'Secret', 'login', 'data: {users: CHANGE-ME}'),
  });
  expect(refused).toMatchObject([{ path: 'k8s/login.yaml', detail: expect.stringContaining('(Secret/login)') }]);
});
