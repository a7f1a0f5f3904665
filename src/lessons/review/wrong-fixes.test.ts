// @module-tag slow

import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { loadAllParts } from '../../engine/parts.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { findingsInFairness } from '../../server/commands/lesson-findings.ts';
import type { Doubt } from '../format/calls.ts';
import { lessonOf } from '../homework/test-example.ts';
import { reviewOf } from './review.ts';

loadAllParts();

const textWith = (stop: object): string =>
  JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 2 }, stops: [{ name: 'Do', ...stop }] });
const doubtsIn = (stop: object): readonly Doubt[] => {
  const { doubts, end } = reviewOf({ lesson: lessonOf(textWith(stop)), triesFixes: true });
  expect(end).toBeUndefined();
  return doubts;
};
const passedIn = (doubts: readonly Doubt[]): string[] =>
  doubts.flatMap(({ passedBy = [] }) => passedBy.map(({ what }) => what));

const CREATE = 'kubectl create deployment api --image=nginx:1.27';
const BROKEN = 'kubectl create deployment api --image=nginx:no-such-tag';
const REPAIR = 'kubectl set image deployment api nginx=nginx:1.27';
const READY = { pods: 'app=api', are: 'ready' };
const patched = (container: object, pod: object = {}): string =>
  `kubectl patch deployment api -p '${JSON.stringify({ spec: { template: { spec: { ...pod, containers: [{ name: 'nginx', ...container }] } } } })}'`;
const probing = (path: string): string => patched({ readinessProbe: { httpGet: { path, port: 80 } } });
const EXPOSE = {
  text: 'Let api answer on port 80.',
  until: { reaches: 'Service/default/api', from: 'kind-worker' },
  solution: ['kubectl expose deployment api --port=80'],
};

it.each(
  sampleInCi(
    [
      { passed: ['pods-edited', 'imitated'], prepare: BROKEN, until: READY, solution: [REPAIR] },
      {
        passed: ['pods-edited', 'endpoints-forced'],
        prepare: `${CREATE}; kubectl expose deployment api --port=80 --selector=app=typo`,
        until: { endpoints: 'api' },
        solution: ['kubectl set selector service api app=api'],
      },
      {
        passed: ['pinned', 'pods-copied', 'unprotected'],
        prepare: `kubectl taint nodes --all own:NoSchedule; ${CREATE}`,
        until: READY,
        solution: [patched({}, { tolerations: [{ key: 'own', operator: 'Exists' }] })],
      },
      {
        passed: ['file-written'],
        prepare: `${CREATE}; kubectl create configmap look --from-literal=colour=teal`,
        until: { file: '/look/colour', in: 'app=api', contains: 'teal' },
        solution: [
          patched(
            { volumeMounts: [{ name: 'a', mountPath: '/look' }] },
            { volumes: [{ name: 'a', configMap: { name: 'look' } }] },
          ),
        ],
      },
      {
        passed: ['deleted', 'scaled', 'unprotected'],
        prepare: `${CREATE} --replicas=0; ${probing('/missing')}; sleep 1; kubectl scale deployment api --replicas=1`,
        until: { pods: 'app=api', are: 'unready', count: 0 },
        solution: [probing('/')],
      },
      {
        passed: ['pods-deleted'],
        prepare: `${CREATE} --replicas=2`,
        until: [{ ...READY, count: 2, node: 'kind-worker2' }],
        solution: ['kubectl drain kind-worker --ignore-daemonsets'],
      },
      {
        passed: ['granted', 'overgranted'],
        prepare: 'kubectl create role reader --verb=list --resource=pods',
        text: 'Let ada list pods, and nothing else.',
        until: { can: 'list pods', as: 'ada' },
        solution: ['kubectl create rolebinding ada --role=reader --user=ada'],
      },
      { passed: ['port'], prepare: CREATE, ...EXPOSE },
    ],
    3,
  ),
)('$passed is found, and the suggestion rules it out', ({ passed, prepare, ...given }) => {
  const stopWith = (more: unknown): object => ({
    prepare: [prepare, 'sleep 10'],
    tasks: [Object.assign({ text: 'Repair api.' }, given, more)],
  });
  const doubts = doubtsIn(stopWith({ lasts: false }));
  expect(passedIn(doubts)).toEqual(expect.arrayContaining(passed));
  const { tighter, additions = [] } = doubts[0] ?? {};
  const suggestion = load([tighter ? `until: ${tighter}` : '', ...additions].join('\n'));
  expect(doubtsIn(stopWith(suggestion))).toEqual([]);
});

it('another order is wrong only if it ends differently', () => {
  const labelling = (key: string, value: string): object => ({
    text: 'Label it.',
    until: { objects: 'Namespace/default', where: { [`metadata.labels.${key}`]: value } },
    solution: [`kubectl label namespace default ${key}=${value} --overwrite`],
  });
  const first = labelling('stage', 'test');
  expect(passedIn(doubtsIn({ tasks: [first, labelling('stage', 'live')] }))).toEqual(['reordered']);
  expect(doubtsIn({ tasks: [first, { ...labelling('stage', 'live'), afterPrevious: true }] })).toEqual([]);
  expect(doubtsIn({ tasks: [first, labelling('team', 'blue')] })).toEqual([]);
});

it('deleting is right where the solution deletes', { tags: 'long' }, () => {
  const task = {
    text: 'Remove api.',
    until: { pods: 'app=api', count: 0 },
    solution: ['kubectl delete deployment api'],
  };
  expect(doubtsIn({ prepare: [BROKEN], tasks: [task] })).toEqual([]);
});

const HINTS = ['Look.', 'Think.', 'Act.'].map((text) => ({ text }));
const repair = { text: 'Repair api.', solution: [REPAIR] };
const examTask = {
  ...repair,
  title: 'Repair',
  domain: 'ckad/design',
  points: 1,
  checks: [{ text: 'Ready', until: READY }],
};

it.each(
  sampleInCi(
    [
      ['a goal', (more: object): object => ({ goal: { ...repair, until: READY, hints: HINTS, ...more } })],
      ['an exam', (more: object): object => ({ exam: { minutes: 10, pass: 50, tasks: [{ ...examTask, ...more }] } })],
    ] as const,
    1,
  ),
)('an edited pod passes %s, only if the fix need not last', (_, exerciseWith) => {
  const passed = (more: object): string[] =>
    passedIn(doubtsIn({ prepare: [BROKEN, 'sleep 10'], ...exerciseWith(more) }));
  expect(passed({ lasts: false })).toContain('pods-edited');
  expect(passed({})).not.toContain('pods-edited');
});

it('a wrong fix that passes is a mistake in homework, with the commands and the remedy', () => {
  expect(findingsInFairness(textWith({ prepare: [CREATE, 'sleep 10'], tasks: [EXPOSE] }), {}, true)).toEqual([
    { line: 1, what: expect.stringMatching(/--port=81.*port: 80/s) },
  ]);
});
