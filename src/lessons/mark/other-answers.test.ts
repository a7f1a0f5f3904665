// @module-tag slow

/** Wrong fixes that were once praised, beside right ones that look much like them. */
import { beforeAll, describe, expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import type { SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import type { Step } from '../../model/steps/steps.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import type { StopData } from '../format/calls.ts';
import { variablesOf } from '../format/variation.ts';
import { enter } from '../play/stops.ts';
import { clusterFor } from '../prove/proof.ts';
import { playAttempt } from './test-attempt.ts';

type Answer = readonly [what: string, outcome: string, ...commands: string[]];

const probing = (...command: string[]): string => {
  const path = '/spec/template/spec/containers/0/readinessProbe';
  return `kubectl patch deployment $app --type=json -p '${JSON.stringify([{ op: 'replace', path, value: { exec: { command } } }])}'`;
};
const admitting = (podSelector: object): string =>
  `kubectl patch networkpolicy $app -p '${JSON.stringify({ spec: { ingress: [{ from: [{ podSelector }] }] } })}'`;
const granting = (name: string, resource: string): string =>
  `kubectl create role ${name} --verb=list --resource=${resource}; kubectl create rolebinding ${name} --role=${name} --serviceaccount=$ns:$account`;
const ofFirstPod = (flags: string, path: string): string =>
  `$(kubectl get pods ${flags} -o jsonpath='{.items[0].${path}}')`;

const CHALLENGES: Readonly<Record<string, readonly Answer[]>> = {
  'friday-release': [
    [
      'an edited ReplicaSet behind a pause',
      'paused',
      'kubectl rollout pause deployment $app',
      'kubectl set image replicasets -l app=$app $program=$program:$good',
      'kubectl delete pods --all',
    ],
  ],
  'never-ready': [
    ['a probe that always succeeds', 'empty-probe', probing('sh', '-c', 'exit 0')],
    ['a probe that calls the app with curl', 'passes', probing('curl', '-f', 'http://localhost/')],
  ],
  'two-versions': [
    [
      'a selector for one revision',
      'revision-selected',
      `kubectl set selector service $app pod-template-hash=${ofFirstPod('-l $label=$new', 'metadata.labels.pod-template-hash')}`,
    ],
  ],
  'wrong-door': [
    [
      'another app behind the Service',
      'redirected',
      'kubectl create deployment other --image=hashicorp/http-echo:1.0 -- /http-echo -text=hello -listen=:$wrong',
      'kubectl set selector service $app app=other',
    ],
  ],
  'other-namespace': [
    [
      'the address of a pod',
      'relapse',
      `kubectl set env deployment/$app BACKEND_URL=http://${ofFirstPod('-n $ns', 'status.podIP')}:5678`,
    ],
    [
      'an alias',
      'passes',
      'kubectl create service externalname $backend --external-name=$backend.$ns.svc.cluster.local',
    ],
  ],
  'walled-in': [
    [
      'a policy that keeps out only the known stranger',
      'open',
      admitting({ matchExpressions: [{ key: 'run', operator: 'NotIn', values: ['stranger'] }] }),
    ],
    ['a policy that names the caller', 'passes', admitting({ matchLabels: { app: '$caller' } })],
  ],
  forbidden: [
    ['one permission too many', 'open', granting('needed', '$resource'), granting('further', 'jobs')],
    [
      'cluster-admin for another account',
      'open',
      granting('needed', '$resource'),
      'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:$account',
    ],
    ['a Role with fewer verbs', 'passes', granting('needed', '$resource')],
  ],
  'rollout-deadlock': [
    ['no surge', 'passes', `kubectl patch deployment $app -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0}}}}'`],
  ],
};

function entered(name: string): [SimulatedCluster, StopData] {
  loadAllParts();
  const lesson = lessonAt(`src/lessons/course/${name}.yaml`);
  const host = stepHostOf(clusterFor(lesson));
  const known = { stop: lesson.stops[0] as StopData['stop'], files: lesson.files ?? {}, names: variablesOf(lesson, 1) };
  const { names } = enter(host, known);
  return [host.cluster, { ...known, names }];
}

describe.each(Object.entries(CHALLENGES))('%s', (name, answers) => {
  let start: SimulatedCluster;
  let stopData: StopData;

  beforeAll(() => {
    [start, stopData] = entered(`challenges/${name}`);
  }, 120_000);

  it.each(answers)('%s: %s', { timeout: 120_000 }, (_, outcome, ...commands) => {
    const { passes, marks } = playAttempt(start, stopData, commands, 45_000);
    expect(passes ? 'passes' : (marks[0]?.failure?.why ?? 'open')).toBe(outcome);
  });
});

/** By a task's title, a change to what the task says to leave alone. */
const FORBIDDEN: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'cka-practice': {
    'Start an app that is stuck': 'kubectl set image deployment/ledger -n delta ledger=nginx:1.28',
    'Let one namespace in': `kubectl patch networkpolicy deny-all -n fen -p '{"spec":{"podSelector":{"matchLabels":{"role":"web"}}}}'`,
    'Give each pod a name': `kubectl patch statefulset store -n kelp -p '{"spec":{"template":{"metadata":{"labels":{"app":"store"}}}}}'`,
    'Collect the evidence': 'kubectl set image pod/importer -n loch import=busybox:1.37',
  },
  'ckad-practice': {
    'Release a canary': `kubectl patch service hello -n heath -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`,
    'Limit who may connect': 'kubectl label pod db -n inlet role=db',
    'Find the busy pod and the error': 'kubectl delete pod $idle -n juniper --now',
    'Write an overlay': "echo 'namespace: lagoon' >> ~/site/base/kustomization.yaml",
    'Fit into a quota': `kubectl patch quota team -n oasis -p '{"spec":{"hard":{"limits.memory":"8Gi"}}}'`,
  },
};

it.each(sampleInCi(Object.entries(FORBIDDEN), 1))(
  '%s takes points off for changing what has to stay',
  (name, changes) => {
    const [start, stopData] = entered(`exams/${name}`);
    const tasks = stopData.stop.exam?.tasks ?? [];
    const solutions = tasks.flatMap(({ title, solution }) => (title in changes ? solution : []));
    const doneAfter = (steps: readonly Step[]): string[] =>
      playAttempt(start, stopData, steps).marks.flatMap(({ isDone }, i) => (isDone ? (tasks[i]?.title ?? '') : []));
    expect(doneAfter(solutions).sort()).toEqual(Object.keys(changes).sort());
    expect(doneAfter([...solutions, ...Object.values(changes)])).toEqual([]);
  },
);
