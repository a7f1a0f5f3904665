// @module-tag slow

/** What the headline of a detour from the lecture says, with the real session and the worker's host. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { createWorkerSource } from '../../../../client/client.ts';
import type { LineListeners } from '../../../../client/engine-connection.ts';
import { sampleInCi } from '../../../../engine/testing/effort.ts';
// It brings all parts of the engine, whose download would take real time.
import '../../../../engine/index.ts';
import type { ToWorker } from '../../../../model/channel/messages.ts';
import { Host } from '../../../../worker/host.ts';
import { LESSON_SUPPORT } from '../../../lessons/guide/support.ts';
import { beginDetour } from '../../../lessons/player/detour.ts';
import { goTo, openLesson } from '../../../lessons/player/runner.ts';
import { PLAIN_CLUSTER } from '../../../lessons/player/stop-view.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { call } from '../../../session/calls.ts';
import { createSession } from '../../../session/create-session.ts';
import { followDiagnosis } from '../../../session/diagnosis/use-diagnosis.ts';
import { supportLessons } from '../../../session/guide.ts';
import { answerStore } from '../../../session/narration/answer.ts';
import { followAnswers } from '../../../session/narration/follow-answers.ts';
import { saidIn } from '../../../session/narration/moment.ts';
import type { Session } from '../../../session/session.ts';
import { move } from './moves.ts';
import { watchForDetours } from './what-if.ts';

supportLessons(LESSON_SUPPORT);
vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
vi.stubGlobal('requestAnimationFrame', (call: () => void) => setTimeout(call, 16));
vi.stubGlobal('document', { addEventListener: () => {} });
vi.stubGlobal('addEventListener', () => {});
vi.stubGlobal('matchMedia', () => ({ matches: true }));
vi.mock('../../../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    // Work takes time, or a slice of it would never end.
    let looks = 0;
    const clock = {
      now: () => performance.now() + 0.02 * looks++,
      after: (ms: number, call: () => void) => void setTimeout(call, Math.max(ms, 8)),
    };
    const host = new Host((message) => queueMicrotask(() => hear(message)), clock);
    return { post: (message: ToWorker) => queueMicrotask(() => host.receive(message)), close: () => {} };
  },
}));

const LECTURE = readFileSync('src/lessons/course/lectures/architecture.yaml', 'utf8');

/** The lecture's shop, without the minutes of work in which a stop restores it, and with few requests. */
const SHOP = JSON.stringify({
  lesson: 2,
  title: 'Shop',
  cluster: { workers: 1 },
  stops: [
    {
      name: 'Shop',
      prepare: [
        'kubectl create deployment shop --image=orrery/shop:1.1 --replicas=2',
        'kubectl expose deployment shop --type=NodePort --port=80 --target-port=8080',
        'kubectl rollout status deployment shop',
        'sleep 5',
        { users: { to: 'Service/default/shop', from: 'kind-worker', perSecond: 1 } },
        'sleep 3',
      ],
    },
  ],
});

let session: Session;

async function done(work: Promise<unknown>): Promise<void> {
  let isDone = false;
  const ended = work.finally(() => {
    isDone = true;
  });
  while (!isDone) await vi.advanceTimersByTimeAsync(10);
  await ended;
}

async function leave(lesson: string, stop: string, phase?: 'reached'): Promise<void> {
  session = createSession(createWorkerSource());
  session.view.setState({ presenting: true });
  watchForDetours(session);
  await done(openLesson(session, lesson));
  const index = lessonStore(session)
    .getState()
    .lesson!.stops.findIndex(({ name }) => name === stop);
  await done(goTo(session, index, phase));
  await done(beginDetour(session));
  followDiagnosis(session);
  session.source.answers?.(true);
  followAnswers(session);
}

/** The voice of the headline, or the kind of its step. The answer counts as read, so it gives way as early as it can. */
function headline(): string {
  const said = saidIn(session, { hasDiagnosis: true, hasAnswers: true, isNeverBlank: true, isAnswerRead: true });
  return 'beat' in said ? said.beat.fact.say : said.voice;
}

/** The different headlines of so many real seconds, or up to the answer. */
async function headlines(seconds: number, endsOnAnswer = false): Promise<string[]> {
  const all = new Set<string>();
  for (let ms = 0; ms < 1_000 * seconds && !(endsOnAnswer && all.has('answer')); ms += 100) {
    await vi.advanceTimersByTimeAsync(100);
    all.add(headline());
  }
  return [...all];
}

const type = (line: string) => done(session.source.input({ act: 'type', terminal: '1', text: `${line}\n` }));
const shopPod = (): string =>
  session.mirror
    .keysOfKind('Pod')
    .find((key) => key.includes('/shop-'))!
    .split('/')[2]!;

afterEach(() => {
  session.source.pause();
  session.close();
  vi.clearAllTimers();
});

it.each(sampleInCi(['Without the controller manager', 'Without the scheduler'], 1))(
  'a detour from "%s" opens on the finding',
  async (stop) => {
    await leave(LECTURE, stop);
    expect(await headlines(1)).toEqual(['finding']);
  },
  120_000,
);

it('a command that only reads leaves the answer standing, while the kubelet tries again', {
  tags: 'long',
}, async () => {
  await leave(SHOP, 'Shop');
  await type('kubectl set image deploy/shop *=orrery/shop:9.9');
  // The last step, that the image is missing, would only say what the answer says.
  expect((await headlines(90, true)).slice(-2)).toEqual(['images-fetched', 'answer']);
  await type('kubectl get pods');
  expect(await headlines(15)).toEqual(['answer']);
});

it('a harmless change ends on its answer, which stays beyond the time that it has looked at', {
  tags: 'long',
}, async () => {
  await leave(LECTURE, 'A chain of controllers', 'reached');
  await type(`kubectl label pod ${shopPod()} app=other --overwrite`);
  expect((await headlines(90, true)).slice(-2)).toEqual(['pods-ready', 'answer']);
  await done(call(session, 'run', 'pass', answerStore(session).getState().answer!.until + 1_000));
  await type('kubectl get pods');
  expect(await headlines(5)).toEqual(['answer']);
});

it('End reaches the answer also if it is pressed before the story and the answer are known', {
  tags: 'long',
}, async () => {
  await leave(LECTURE, 'A node is drained');
  await headlines(1);
  const typed = type('ssh kind-worker2 systemctl stop kubelet');
  move(session, 'result');
  await typed;
  const seen = await headlines(15, true);
  expect(seen).toContain('answer');
  expect(seen).not.toContain('nodes-silent');
});

it('End goes straight to the answer, without the last step', { tags: 'long' }, async () => {
  await leave(LECTURE, 'A pod is deleted');
  await type(`kubectl label pod ${shopPod()} app=other --overwrite`);
  await headlines(2);
  move(session, 'result');
  const seen = await headlines(15, true);
  expect(seen.at(-1)).toBe('answer');
  expect(seen).not.toContain('pods-ready');
});

const view = (): string => session.view.getState().address;

it('a picture stays through a read after its answer, and gives way to the plain cluster first', {
  tags: 'long',
}, async () => {
  await leave(LECTURE, 'A pod is deleted');
  const own = view();
  await type(`kubectl label pod ${shopPod()} app=other --overwrite`);
  expect(await headlines(90, true)).toContain('answer');
  await type('kubectl get pods');
  await headlines(3);
  expect(view()).toBe(own);
  await type('kubectl delete deployment shop');
  await headlines(10);
  expect([view(), session.direction.getState().only]).toEqual([PLAIN_CLUSTER.address, PLAIN_CLUSTER.only]);
});
