// @module-tag slow

import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ClusterOptions } from '../../../model/cluster.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import { Mirror } from '../../../replay/mirror/mirror.ts';
import type { Session } from '../../session/session.ts';
import { createTestSession } from '../../testing/session.ts';
import type { Change } from '../selection/choice.ts';
import { connecting, USERS } from '../selection/connect.ts';
import { choicesFor } from '../selection/table.ts';
import type { Draft } from './draft.ts';
import { formOf } from './form.ts';
import { THINGS, type Thing } from './things.ts';

const WEB = 'Deployment/default/web';

function open(things: readonly Thing[], options: ClusterOptions = { seed: 1 }) {
  const cluster = createCluster(options);
  const state = new Mirror();
  cluster.observe((frame) => state.apply(frame));
  const wait = (ms = 30_000): void => {
    cluster.advance(ms);
    cluster.publish();
  };
  const doing = ({ acts }: Change, ms?: number): void => {
    const polls = acts.map((act) => perform(cluster, act));
    wait(ms);
    const outcomes = polls.map((poll) => (typeof poll === 'function' ? poll(cluster) : poll));
    const refusals = outcomes.flatMap((one) => [one?.error, ...(one?.results ?? []).map(({ status }) => status)]);
    expect(refusals.filter(Boolean)).toEqual([]);
  };
  const add = (thing: Thing, typed: Partial<Draft> = {}, selected?: string): Change => {
    const { plan, errors } = formOf(state, thing, typed, { selected });
    expect(Object.values(errors).filter(Boolean)).toEqual([]);
    doing(plan!);
    return plan!;
  };
  const input = async (act: Act) => {
    perform(cluster, act);
    return {};
  };
  const session: Session = { ...createTestSession({ input }), mirror: state };
  const choice = (key: string, id: string) =>
    choicesFor(session, { type: 'object', key }).find((one) => one.id === id)!;
  const run = (line: string): string => cluster.run(line).text.replace(/^\$ .*\n/, '');
  wait(0);
  for (const thing of things) add(thing);
  return { cluster, state, wait, doing, add, choice, run };
}

/** What a command and a form have to agree on. */
function essenceOf(object: KubernetesObject | undefined): unknown {
  const { metadata, status: _, ...fields } = object as KubernetesObject & { status?: unknown };
  const own = { ...fields, labels: metadata.labels, owners: metadata.ownerReferences?.map(({ name }) => name) };
  const isAllocated = (key: string): boolean => /^(clusterIPs?|nodePort)$|controller-uid$/.test(key);
  return JSON.parse(JSON.stringify(own, (key, value) => (isAllocated(key) ? undefined : value)));
}

const ENTRIES = [
  { key: 'db.url', value: `it's "$HOME", a=b` },
  { key: 'MODE', value: '007' },
];

it.each<[Thing, Partial<Draft>]>([
  ['image', { image: 'ghcr.io/stefanprodan/podinfo:6.7.0', port: '9898' }],
  ['report', {}],
  ['cronJob', { schedule: '*/5 * * * *', command: 'echo "$(date)"' }],
  ['service', { name: 'front', port: '8080', type: 'NodePort' }],
  ['configMap', { entries: ENTRIES, receiver: WEB }],
  ['secret', { entries: ENTRIES, receiver: WEB }],
  ['ingress', { path: '/shop' }],
])('the command for %s creates the same objects as its form', (thing, typed) => {
  const before: Thing[] = thing === 'ingress' ? ['web', 'ingress'] : ['web'];
  const clicked = open(before);
  const other = open(before);
  const { objects, acts } = formOf(clicked.state, thing, typed).plan!;
  clicked.doing({ acts }, 2_000);
  expect(commandLineOfAll(acts)).not.toContain('kubectl apply');
  other.run(commandLineOfAll(acts));
  other.wait(2_000);
  const keys = objects.map((one) => keyIn({ ...one, metadata: { namespace: 'default', ...one.metadata } }));
  for (const key of [...keys, WEB])
    expect(essenceOf(clicked.state.object(key))).toEqual(essenceOf(other.state.object(key)));
});

it('Enter is enough for everything, also twice, and nothing is wrong afterwards', () => {
  const things = Object.keys(THINGS) as Thing[];
  const { cluster, state, doing, wait } = open([]);
  for (const thing of [...things, ...things]) doing(formOf(state, thing).plan!, 2_000);
  wait(70_000);
  expect(cluster.diagnosis().findings).toEqual([]);
  expect(state.keysOfKind('Ingress')).toHaveLength(2);
  expect(state.object('Job/default/report-2')).toHaveProperty('status.succeeded', 1);
}, 120_000);

it('a workload gets the keys as variables, also in the place of its own', () => {
  const { add, run } = open(['web']);
  add('configMap', { entries: ENTRIES }, WEB);
  expect(run('kubectl exec deploy/web -- printenv DB_URL MODE')).toContain(`it's "$HOME", a=b\n007`);
  add('secret', { entries: [{ key: 'mode', value: 'hidden' }] }, WEB);
  expect(run('kubectl exec deploy/web -- printenv MODE')).toContain('hidden');
});

it('an Ingress brings its controller and its Service, and users come in through it', () => {
  const { state, add, choice, wait, doing } = open(['db', 'web']);
  expect(add('ingress').remark).toContain('no ingress controller');
  expect(formOf(state, 'ingress').plan?.remark).toBeUndefined();
  choice('Ingress/default/web', 'send-to-service').run();
  wait(5_000);
  expect(state.users[0]).toMatchObject({ route: 'Ingress/default/web', served: { percent: 100 }, unserved: 0 });
  doing({ acts: [{ act: 'stopAsking' }] }, 1_000);
  doing(connecting(state, USERS, WEB) as Change, 5_000);
  expect(state.users[0]).toMatchObject({ isAsking: true, route: 'Ingress/default/web', unserved: 0 });
});

it('the form begins with the selected object, in its namespace', () => {
  const { state, run, wait, add } = open(['web']);
  run('kubectl create namespace team; kubectl create deployment 2048.game -n team --image=nginx');
  wait();
  const pod = state.keysOfKind('Pod').find((key) => key.startsWith('Pod/team/'));
  add('service', {}, pod);
  const service = 'Service/team/svc-2048-game';
  expect(formOf(state, 'ingress', {}, { selected: pod }).draft.backend).toBe(`${service}:80`);
  add('secret', {}, service);
  expect(state.object('Secret/team/svc-2048-game-secret')).toBeDefined();
});

it('each wrong field gets its own sentence, and keeps what was typed', () => {
  const { state } = open(['web', 'db', 'ingress']);
  const wrong = (thing: Thing, typed: Partial<Draft>) => {
    const { errors, draft, plan } = formOf(state, thing, typed);
    expect(plan).toBeUndefined();
    expect(draft).toMatchObject(typed);
    return Object.fromEntries(Object.entries(errors).filter(([, error]) => error));
  };
  expect(wrong('cache', { name: 'db' })).toEqual({ name: 'StatefulSet db already exists. Choose another name.' });
  const fields = (thing: Thing, typed: Partial<Draft>): string[] => Object.keys(wrong(thing, typed));
  expect(fields('image', { name: 'My App', image: '', replicas: '-1', port: '70000' })).toHaveLength(4);
  expect(fields('cronJob', { schedule: '61 * * * *' })).toEqual(['schedule']);
  expect(fields('ingress', { host: '10.0.0.1', path: 'api' })).toEqual(['host', 'path']);
  expect(wrong('ingress', { host: 'web.example.com' }).path).toBe('Ingress web already has this host and path.');
  const entries = ['x y', 'a.b', 'A_B', '1'].map((key) => ({ key, value: '' }));
  expect(fields('secret', { entries, receiver: WEB })).toEqual(['entries 0', 'entries 2', 'entries 3']);
  expect(formOf(open([]).state, 'service').errors.workload).toContain('Add one first');
});

describe('jobs', () => {
  const CRON = 'CronJob/default/cleanup';
  const JOB = 'Job/default/report';

  it.each([
    ['web', WEB],
    ['db', 'StatefulSet/default/db'],
  ] as const)('a CronJob that is connected to %s runs now, and only while that is up', (thing, key) => {
    const { state, add, doing, choice, wait, run } = open([thing]);
    add('cronJob', { schedule: '@yearly' });
    expect(choice(CRON, `connect ${key}`)).toBeDefined();
    doing(connecting(state, CRON, key) as Change);
    expect(connecting(state, CRON, key)).toBe(`cleanup already calls ${thing}.`);
    choice(CRON, 'run-now').run();
    wait();
    expect(state.object('Job/default/cleanup-manual')).toHaveProperty('status.succeeded', 1);
    run(`kubectl scale ${key.split('/')[0]} ${thing} --replicas=0`);
    wait();
    const { line = '' } = choice(CRON, 'run-now');
    expect(line).toBe('kubectl create job cleanup-manual-2 --from=cronjob/cleanup');
    run(line);
    wait(450_000);
    expect(run('kubectl get job cleanup-manual-2')).toContain('Failed');
  });

  it.each([{ seed: 1 }, { seed: 2, controlPlanes: 3 }])(
    'a Job is replaced, and runs again with its call',
    (options) => {
      const { state, doing, run, wait } = open(['web', 'cache', 'report'], options);
      doing(connecting(state, JOB, WEB) as Change);
      expect(state.object(JOB)).toHaveProperty('status.succeeded', 1);
      expect(run('kubectl logs -l app=web --tail=-1')).toContain('Wget');
      run('kubectl scale deployment cache --replicas=0');
      wait();
      const change = connecting(state, JOB, 'Deployment/default/cache') as Change;
      expect(change.remark).toContain('immutable');
      doing(change);
      expect(state.object(JOB)).not.toHaveProperty('status.succeeded');
      expect(run('kubectl get pods -l job-name=report')).toContain('Init:Error');
    },
  );

  it('a new job calls the selected workload', () => {
    const { state, add, run } = open(['web']);
    add('report', {}, WEB);
    expect(state.object(JOB)).toHaveProperty('status.succeeded', 1);
    expect(run('kubectl logs -l app=web --tail=-1')).toContain('Wget');
  });
});
