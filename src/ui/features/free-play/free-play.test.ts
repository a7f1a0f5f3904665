// @module-tag slow

import { describe, expect, it, vi } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { perform } from '../../../engine/inputs/acts/acts.ts';
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { Mirror } from '../../../replay/mirror/mirror.ts';
import { calmOf, troubleOf } from '../../../scene/health/at-rest.ts';
import { scale } from '../../../scene/kit/sheet/acts.ts';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import { createTestSession } from '../../testing/session.ts';
import { formOf } from '../create/form.ts';
import type { Thing } from '../create/things.ts';
import { releases, settings } from '../selection/changes.ts';
import type { Change } from '../selection/choice.ts';
import { connecting, USERS } from '../selection/connect.ts';
import { mainActions } from '../selection/main-actions.ts';
import { offersFor } from '../selection/offers.ts';
import { selectorRepairs } from '../selection/selectors.ts';
import { offersBesideRepair } from '../selection/stuck.ts';
import type { Workload } from '../selection/workloads.ts';
import { suggestionsFor } from './suggestions.ts';

function built(...things: Thing[]) {
  const cluster = createCluster({ seed: 1 });
  const state = new Mirror();
  cluster.observe((frame) => state.apply(frame));
  const doing = ({ acts }: { acts: readonly Act[] }, ms = 40_000) => {
    for (const act of acts) perform(cluster, act);
    cluster.advance(ms);
    cluster.publish();
  };
  for (const thing of things) doing(formOf(state, thing).plan!);
  const pods = () =>
    objectsOf<Pod>(state, state.keysOfKind('Pod')).filter(({ metadata }) => metadata.namespace === 'default');
  const offer = (key: string, id: string) => {
    const workload = state.object<Workload>(key)!;
    return [...releases(workload), ...settings(state, workload), ...offersFor(key, state)].find(
      (one) => one.id === id,
    )!;
  };
  const trouble = () => troubleOf(state.health, cluster.diagnosis());
  return { cluster, state, doing, pods, offer, trouble };
}

const WEB = 'Deployment/default/web';

it('everything that Add offers runs, also twice', () => {
  const { cluster, pods, trouble } = built('web', 'api', 'db', 'report', 'agent', 'db');
  expect(pods().filter((pod) => !['running', 'succeeded'].includes(podState(pod).look))).toEqual([]);
  expect(pods()).toHaveLength(3 + 2 + 1 + 1 + 3 + 1);
  expect(trouble()).toBeUndefined();
  expect(calmOf(cluster.diagnosis()).lead).toBe('All 6 of your apps run as you asked.');
});

it('the web app with a database answers its users', () => {
  const { state, doing, pods } = built('app');
  doing(connecting(state, USERS, 'Deployment/default/app') as Change, 5_000);
  expect(pods().map((pod) => podState(pod).look)).toEqual(['running', 'running', 'running', 'running']);
  expect(state.users[0]?.seconds.at(-3)).toMatchObject({ sent: 10, answered: 10 });
});

it('a mistyped image leaves its way back to Repair unless it is a puzzle, and nothing is offered to break', () => {
  const { cluster, state, doing } = built('web');
  cluster.run('kubectl set image deployment/web web=ngnix:1.27');
  doing({ acts: [] });
  const session = { ...createTestSession(), mirror: state };
  diagnosisStore(session).setState(cluster.diagnosis());
  expect(suggestionsFor(session).map(({ id }) => id)).toEqual(['users']);
  const ids = () => mainActions(session, { type: 'object', key: WEB }).rows.map(({ choice }) => choice.id);
  expect(offersBesideRepair(session, WEB).map(({ id }) => id)).not.toContain('undo');
  expect(ids()).not.toContain('undo');
  diagnosisStore(session).setState({ isSecret: true });
  expect(offersBesideRepair(session, WEB).map(({ id }) => id)).toContain('undo');
});

describe('connecting', () => {
  it('makes the users’ requests depend on the last tier', () => {
    const { cluster, state, doing, trouble } = built('web', 'api', 'db');
    doing(connecting(state, USERS, WEB) as Change, 5_000);
    doing(connecting(state, WEB, 'Deployment/default/api') as Change);
    doing(connecting(state, 'Deployment/default/api', 'StatefulSet/default/db') as Change);
    expect(state.users[0]?.seconds.at(-3)).toMatchObject({ sent: 10, answered: 10 });
    expect(connecting(state, WEB, 'Deployment/default/api')).toBe('web already calls api.');
    cluster.run('kubectl scale statefulset db --replicas=0');
    doing({ acts: [] }, 15_000);
    expect(state.users[0]?.seconds.at(-3)).toMatchObject({ sent: 10, answered: 0 });
    expect(trouble()).toEqual({
      lead: 'web answers 0 % of requests.',
      rest: 'Through api, it depends on db. StatefulSet db is scaled to zero, so Service db has no pods.',
    });
  });

  it('reaches into another namespace', { tags: 'long' }, () => {
    const { cluster, state, doing, pods } = built('web');
    cluster.run('kubectl create namespace team');
    cluster.run('kubectl create deployment 2048.game -n team --image=nginx');
    doing({ acts: [] });
    doing(connecting(state, WEB, 'Deployment/team/2048.game') as Change);
    expect(state.object('Service/team/svc-2048-game')).toBeDefined();
    expect(pods()[0]?.spec.containers[0]?.env).toEqual([
      { name: 'SVC_2048_GAME_URL', value: 'http://svc-2048-game.team:80' },
    ]);
    expect(connecting(state, WEB, 'Deployment/team/2048.game')).toBe('web already calls 2048.game.');
  });
});

it.each([
  ['web', WEB],
  ['agent', 'DaemonSet/default/agent'],
] as const)('%s gets a good version, a broken one, and a rollback', (thing, key) => {
  const { cluster, doing, pods, offer, trouble } = built(thing);
  const before = pods().map(({ metadata }) => metadata.name);
  doing(offer(key, 'release'), 90_000);
  expect(pods().filter(({ metadata }) => before.includes(metadata.name))).toEqual([]);
  expect(trouble()).toBeUndefined();
  doing(offer(key, 'broken'));
  expect(`${trouble()?.lead} ${trouble()?.rest}`).toContain('no-such-tag');
  expect(cluster.diagnosis().findings).toMatchObject([{ subject: key, fact: { say: 'image-unavailable' } }]);
  doing(offer(key, 'undo'), 60_000);
  expect(trouble()).toBeUndefined();
});

it('an autoscaler brings its metrics, and a probe can be added and removed', { tags: 'long' }, () => {
  const { state, doing, offer, pods } = built('web');
  doing(offer(WEB, 'livenessProbe'));
  doing(offer(WEB, 'readinessProbe'));
  expect(pods()[0]?.spec.containers[0]).toHaveProperty('livenessProbe.tcpSocket.port', 80);
  expect(pods()[0]?.spec.containers[0]).not.toHaveProperty('readinessProbe');
  doing(offer(WEB, 'autoscale'), 150_000);
  expect(state.object('HorizontalPodAutoscaler/default/web')).toHaveProperty(
    'status.currentMetrics.0.resource.name',
    'cpu',
  );
  expect(offer(WEB, 'autoscale')).toBeUndefined();
});

it('repairs a selector that matches no pod, by a click or by its command', () => {
  const { cluster, state, doing, trouble } = built('web');
  const repairs = () => selectorRepairs(state, state.object<Service>('Service/default/web')!);
  doing(connecting(state, USERS, WEB) as Change, 2_000);
  for (const isTyped of [false, true]) {
    expect(repairs()).toEqual([]);
    cluster.run('kubectl set selector svc web ap=web');
    doing({ acts: [] }, 2_000);
    const repair = repairs()[0]!;
    expect(repair.label).toBe('Point Service web at the pods of web');
    if (isTyped) cluster.run(commandLineOfAll(repair.acts));
    doing(isTyped ? { acts: [] } : repair, 15_000);
    expect(trouble()).toBeUndefined();
  }
});

it('a new version says so when it keeps the image', () => {
  const { offer } = built('web', 'db');
  expect(offer(WEB, 'release')).toMatchObject({
    label: 'New version',
    acts: [{ line: expect.stringContaining('nginx:1.28') }],
  });
  expect(offer('StatefulSet/default/db', 'release').label).toBe('New version (same image)');
});

it('suggests a drill while all works, and the cause and the end of a back-off once something fails', {
  tags: 'long',
}, () => {
  const { cluster, state, doing, pods } = built('web', 'api', 'api', 'api');
  const query = vi.fn().mockReturnValue(new Promise(() => {}));
  const session = { ...createTestSession({ query }), mirror: state };
  session.playback.setState({ speed: 1 });
  const suggested = () => suggestionsFor(session).map(({ id }) => id);
  expect(suggested()).toContain('drill');
  cluster.run('kubectl create deployment crash --image=busybox -- false');
  doing({ acts: [] }, 480_000);
  diagnosisStore(session).setState(cluster.diagnosis());
  expect(suggested()).toEqual(['wait', 'why', 'users', 'connect']);
  const restarts = () =>
    pods().reduce((sum, { status }) => sum + (status?.containerStatuses?.[0]?.restartCount ?? 0), 0);
  const before = restarts();
  suggestionsFor(session)[0]?.run();
  cluster.advanceTo(query.mock.lastCall?.[0].given - 3_000);
  expect(restarts()).toBe(before);
  cluster.advance(6_000);
  expect(restarts()).toBe(before + 1);
});

it('marks the commands that fail, whether they were typed, clicked or applied', () => {
  const { state, doing } = built('web');
  const typed = (text: string): Act => ({ act: 'type', terminal: '1', text });
  const acts: Act[] = [
    typed('kubectl get pod none\n'),
    typed('kubectl get pods\n'),
    typed('kubctl\n'),
    typed('kubectl get pods -w\n'),
    typed('\x03'),
    scale('Deployment/default/none', 2),
    scale(WEB, 2),
    { act: 'apply', text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: Not_Valid}}' },
  ];
  for (const act of acts) doing({ acts: [act] }, 1_000);
  expect(state.marks.map(({ failedAt }) => failedAt !== undefined)).toEqual([
    false,
    true,
    false,
    true,
    false,
    true,
    false,
    true,
  ]);
});
