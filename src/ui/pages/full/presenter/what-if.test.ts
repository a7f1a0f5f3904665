// @module-tag slow

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createWorkerSource } from '../../../../client/client.ts';
import type { LineListeners } from '../../../../client/engine-connection.ts';
import { sampleInCi } from '../../../../engine/testing/effort.ts';
import type { Lesson } from '../../../../lessons/format/lesson.ts';
import type { RestRequest } from '../../../../model/api/rest.ts';
import type { ToWorker } from '../../../../model/channel/messages.ts';
import { openEngine } from '../../../../worker/open.ts';
import { openMoment, takeMoment } from '../../../features/runs/moment.ts';
import { LESSON_SUPPORT } from '../../../lessons/guide/support.ts';
import { beginDetour, endDetour } from '../../../lessons/player/detour.ts';
import { detourStore } from '../../../lessons/player/detour-store.ts';
import { draftText } from '../../../lessons/player/draft.ts';
import { goTo, next, openLesson } from '../../../lessons/player/runner.ts';
import { keepsPicture } from '../../../lessons/player/stop-view.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { call } from '../../../session/calls.ts';
import { createSession } from '../../../session/create-session.ts';
import { closeLesson, supportLessons } from '../../../session/guide.ts';
import type { Session } from '../../../session/session.ts';
import { changeToMap } from './detour-picture.ts';
import { keepDetour } from './keep-detour.ts';
import { watchForDetours } from './what-if.ts';

supportLessons(LESSON_SUPPORT);
vi.stubGlobal('document', { addEventListener: () => {} });
vi.stubGlobal('addEventListener', () => {});
vi.stubGlobal('matchMedia', () => ({ matches: true }));
vi.mock('../../../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)), close: () => {} };
  },
}));

const LESSON: Lesson = {
  lesson: 2,
  title: 'Lecture',
  cluster: { workers: 1 },
  stops: [
    { name: 'Deploy', view: 'idea/cluster', stepwise: true, do: ['kubectl create deployment web --image=nginx'] },
    { name: 'Scale', do: ['kubectl scale deployment web --replicas=2', 'kubectl expose deployment web --port=80'] },
  ],
};
const BLOG = 'Pod/default/blog';

let session: Session;
const until = (holds: () => unknown) => vi.waitUntil(holds, { timeout: 60_000, interval: 5 });
const detour = () => detourStore(session).getState().detour;

async function standing(): Promise<object> {
  const digest = await session.source.query({ ask: 'digest' });
  const { index, phase, auto, beat } = lessonStore(session).getState();
  return { digest, index, phase, auto, step: beat?.fact, view: session.view.getState().address };
}

async function runBlog(): Promise<void> {
  await session.source.input({ act: 'type', terminal: '1', text: 'kubectl run blog --image=nginx\n' });
  await until(detour);
  await call(session, 'run', 'pass', session.mirror.now + 5_000);
  expect(session.mirror.object(BLOG)).toBeDefined();
}

beforeEach(async () => {
  session = createSession(createWorkerSource());
  session.view.setState({ presenting: true });
  watchForDetours(session);
  await openLesson(session, JSON.stringify(LESSON));
  await next(session);
  await until(() => lessonStore(session).getState().beat && session.story.getState().told?.isShown);
}, 60_000);

afterEach(() => session.source.pause());

it.each(sampleInCi([true, false], 1))(
  'an act in the middle of a stop leaves no trace (reloaded: %s)',
  async (isReloaded) => {
    const before = await standing();
    await runBlog();
    if (isReloaded) await openMoment(session, JSON.stringify(await takeMoment(session, true)));
    expect(keepsPicture(session)).toBe(true);
    changeToMap(session);
    expect(session.mirror.object(BLOG)).toBeDefined();
    await endDetour(session);
    expect(await standing()).toEqual(before);
    await goTo(session, 1, 'reached');
    expect(session.mirror.object('Deployment/default/web')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(session.mirror.object(BLOG)).toBeUndefined();
  },
);

it('a detour brings users to the only Service, who are kept in its stops and leave with it', {
  tags: 'long',
}, async () => {
  await goTo(session, 1, 'reached');
  const before = await standing();
  await beginDetour(session);
  expect(session.mirror.users).toMatchObject([{ service: 'Service/default/web', served: { percent: 100 } }]);
  await runBlog();
  await keepDetour(session);
  expect(draftText()).toMatch(/users:.*- kubectl run blog/s);
  await endDetour(session);
  expect(await standing()).toEqual(before);
});

const WEB_AND_DB = [
  'kubectl create deployment db --image=redis:7',
  'kubectl expose deployment db --port=6379',
  'kubectl create deployment web --image=nginx',
  'kubectl set env deployment/web DB_HOST=db',
  'kubectl expose deployment web --port=80',
  'sleep 30',
  { users: { to: 'Service/default/web', from: 'kind-worker', perSecond: 5 } },
  'sleep 2',
];

async function openShop(cluster = LESSON.cluster, more: readonly string[] = []): Promise<void> {
  await openLesson(
    session,
    JSON.stringify({ ...LESSON, cluster, stops: [{ name: 'Shop', do: [...WEB_AND_DB, ...more] }] }),
  );
  await goTo(session, 0, 'reached');
}

const STOP_DB = 'kubectl scale deployment db --replicas=0';

it.each([
  [undefined, 0],
  [false, 100],
])(
  'a lesson whose cluster has followsCalls: %s serves %i % without its database',
  { tags: 'long' },
  async (followsCalls, percent) => {
    await openShop({ ...LESSON.cluster, followsCalls }, [STOP_DB, 'sleep 20']);
    expect(session.mirror.users[0]?.served?.percent).toBe(percent);
    await openMoment(session, JSON.stringify(await takeMoment(session)));
    expect(session.mirror.users[0]?.served?.percent).toBe(percent);
  },
);

it('the users of any lesson follow the calls in free play after it', { tags: 'long' }, async () => {
  await openShop(LESSON.cluster, [STOP_DB, 'sleep 20']);
  closeLesson(session);
  await call(session, 'run', 'pass', session.mirror.now + 2_000);
  expect(session.mirror.users).toMatchObject([{ spec: { perSecond: 5 }, served: { percent: 0 } }]);
});

it('the users of a stop follow the calls in a detour too', { tags: 'long' }, async () => {
  await openShop();
  const before = await standing();
  await beginDetour(session);
  expect(session.mirror.users).toMatchObject([{ spec: { perSecond: 5 }, served: { percent: 100 } }]);
  await session.source.input({ act: 'type', terminal: '1', text: `${STOP_DB}\n` });
  await call(session, 'run', 'pass', session.mirror.now + 20_000);
  expect(session.mirror.users).toMatchObject([{ served: { percent: 0, failingCall: 'Service/default/db' } }]);
  await endDetour(session);
  expect(await standing()).toEqual(before);
  expect(session.mirror.users.map(({ spec }) => spec.followsCalls)).toEqual([true]);
});

it('a real client reads a stop without moving it, and its write begins a detour', { tags: 'long' }, async () => {
  const path = '/api/v1/namespaces/default/configmaps';
  const ask = (id: number, request: RestRequest): Promise<unknown> =>
    new Promise((resolve) => {
      session.source.subscribe((event) => event.type === 'visited' && event.id === id && resolve(event.piece));
      session.source.visit({ do: 'open', id, request });
    });
  const before = await standing();
  expect(await ask(1, { method: 'GET', path })).toMatchObject({ response: { status: 200 } });
  expect(await standing()).toEqual(before);
  expect(await ask(2, { method: 'POST', path, body: { metadata: { name: 'a' } } })).toMatchObject({
    response: { status: 201 },
  });
  expect(detour()).toBeDefined();
  await endDetour(session);
  expect(await ask(3, { method: 'GET', path: `${path}/a` })).toMatchObject({ response: { status: 404 } });
  expect(await standing()).toEqual(before);
});

it('a detour that is kept plays as a lesson, which begins with its stop', async () => {
  await runBlog();
  await keepDetour(session);
  await openLesson(session, draftText() ?? '');
  expect(lessonStore(session).getState()).toMatchObject({
    problems: [],
    lesson: { stops: [{ name: 'Deploy' }, { view: 'map', do: ['kubectl run blog --image=nginx'] }] },
  });
  await goTo(session, 1, 'reached');
  expect(session.mirror.object(BLOG)).toMatchObject({ status: { phase: 'Running' } });
  expect(session.mirror.object('Deployment/default/web')).toBeDefined();
});
