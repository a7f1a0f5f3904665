// @module-tag slow

import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { Aedes } from 'aedes';
import mqtt from 'mqtt';
import { expect, it, onTestFinished, vi } from 'vitest';
import { serve } from '../../bin/serve.mjs';
import { openBroker } from '../server/classroom/broker.ts';
import { newSecret, seal } from './seal.ts';
import { Student } from './student.ts';
import { Teacher } from './teacher.ts';
import { type News, topicOf } from './wire.ts';

const eventually = (check: () => void): Promise<void> => vi.waitFor(check, { timeout: 30_000 });

/** The act at that place of a run. */
const news = (from: number, scene = 'teacher'): News<string> => ({
  acts: { branch: '1', options: {}, from, inputs: [{ at: from, after: from, input: { act: 'heal' } }] },
  lead: { times: [from] },
  scene,
});

async function embedded(port = 0) {
  const broker = await openBroker(() => []);
  const server = await serve('public', { port, extensions: [broker] });
  const close = (): void => {
    server.close();
    broker.close();
  };
  onTestFinished(close);
  const at = (server.address() as AddressInfo).port;
  return { url: `ws://127.0.0.1:${at}/classroom`, port: at, close };
}

function teach(url: string, secret = newSecret(), scene?: string): Teacher<string> {
  const teacher = new Teacher<string>(url, secret);
  onTestFinished(() => teacher.end());
  teacher.tell(news(0, scene));
  return teacher;
}

async function attend(broker: string, { room }: Teacher<string>, id = 'a') {
  const heard: News<string>[] = [];
  const student = new Student<string>({ broker, room, id, onNews: (one) => heard.push(one) });
  onTestFinished(() => student.leave());
  await eventually(() => expect(student.state).toBe('live'));
  return { student, heard, acts: () => heard.at(-1)?.acts.inputs.map(({ at }) => at) };
}

it('a late student catches up, and no act or answer is lost while the broker is away', async () => {
  const { url, port, close } = await embedded();
  const teacher = teach(url);
  teacher.tell(news(1));
  const { student, acts } = await attend(url, teacher);
  expect([acts(), teacher.seats.count(), teacher.seats.tally('q', 2)]).toEqual([[0, 1], 1, [0, 0]]);
  student.vote({ question: 'q', answer: 0 });
  await eventually(() => expect(teacher.seats.tally('q', 2)).toEqual([1, 0]));
  close();
  await eventually(() => expect([teacher.state, student.state]).toEqual(['offline', 'offline']));
  teacher.tell(news(2));
  student.vote({ question: 'q', answer: 1 });
  await embedded(port);
  await eventually(() =>
    expect([acts(), teacher.seats.tally('q', 2)]).toEqual([
      [0, 1, 2],
      [0, 1],
    ]),
  );
  student.leave();
  await eventually(() => expect(teacher.seats.count()).toBe(0));
});

it('through a broker that passes on anything, students take nothing forged and nothing old', async () => {
  const open = await Aedes.createBroker();
  const server = createServer(open.handle).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => open.close(() => server.close()));
  const url = `mqtt://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const secret = newSecret();
  const teacher = teach(url, secret);
  const { heard, acts } = await attend(url, teacher);
  const other = await mqtt.connectAsync(url);
  const forged = seal({ ...news(0, 'forged'), term: 2 * Date.now(), seq: 1, sceneNumber: 9 }, newSecret());
  for (const payload of [forged, seal({ ...news(0, 'old'), term: 1, seq: 999 }, secret), 'null'])
    for (const part of ['stage', 'seats'] as const)
      await other.publishAsync(topicOf(teacher.room, part), Buffer.from(payload), { qos: 1 });
  await other.endAsync();
  teacher.tell(news(1));
  await eventually(() => expect([acts(), teacher.hasSeenForgery]).toEqual([[0, 1], true]));
  expect(new Set(heard.map(({ scene }) => scene))).toEqual(new Set(['teacher']));
  expect(teacher.state).toBe('live');
});

it('the embedded broker hangs up on a student who sends acts', async () => {
  const { url } = await embedded();
  const other = await mqtt.connectAsync(url, { reconnectPeriod: 0 });
  other.publish(topicOf(teach(url).room, 'stage'), Buffer.from(seal(news(0), newSecret())));
  await eventually(() => expect(other.connected).toBe(false));
});

it('of two teachers in one room the newer teaches, and the other knows', async () => {
  const { url } = await embedded();
  const secret = newSecret();
  const first = teach(url, secret);
  const { student, heard } = await attend(url, first);
  const second = teach(url, secret, 'second');
  await eventually(() => expect([first.state, heard.at(-1)?.scene]).toEqual(['replaced', 'second']));
  second.end();
  await eventually(() => expect(student.state).toBe('over'));
});

it('a phone that has slept calls again, and catches up', async () => {
  const { url } = await embedded();
  vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const teacher = teach(url);
  const { student, acts } = await attend(url, teacher);
  vi.advanceTimersByTime(12_000);
  expect(student.state).toBe('calling');
  teacher.tell(news(1));
  await eventually(() => expect(acts()).toEqual([0, 1]));
});

/** A way to a broker on which whatever is large gets stuck halfway, until `release` is called. */
async function slowWayTo(port: number) {
  const held: (() => void)[] = [];
  const counts = { connections: 0, bytes: 0 };
  let isSlow = true;
  const server = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    counts.connections++;
    near.pipe(far);
    far.on('data', (piece) => {
      const passing = isSlow ? Math.max(0, 10_000 - counts.bytes) : piece.length;
      counts.bytes += piece.length;
      near.write(piece.subarray(0, passing));
      if (passing < piece.length) held.push(() => near.write(piece.subarray(passing)));
    });
    for (const end of [near, far]) end.on('error', () => {});
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const release = (): void => {
    isSlow = false;
    for (const pass of held.splice(0)) pass();
  };
  return { url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/classroom`, counts, release };
}

it.each(['a new act', 'the run so far'])(
  'a student waits for %s that is slow to arrive, and gets it once',
  async (what) => {
    const { url, port } = await embedded();
    const way = await slowWayTo(port);
    vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const teacher = teach(url);
    const text = 'x'.repeat(1_000_000);
    const large = {
      ...news(1),
      acts: { ...news(1).acts, inputs: [{ at: 1, after: 1, input: { act: 'apply', text } }] },
    };
    const heard: News<string>[] = [];
    if (what === 'the run so far') teacher.tell(large as News<string>);
    await eventually(() => expect(teacher.state).toBe('live'));
    const student = new Student<string>({
      broker: way.url,
      room: teacher.room,
      id: 'a',
      onNews: (one) => heard.push(one),
    });
    onTestFinished(() => student.leave());
    if (what === 'a new act') {
      await eventually(() => expect(student.state).toBe('live'));
      teacher.tell(large as News<string>);
    }
    await eventually(() => expect(way.counts.bytes).toBeGreaterThan(text.length));
    // The teacher hears this vote after all that the student has said during the wait.
    teacher.seats.tally('q', 1);
    vi.advanceTimersByTime(30_000);
    student.vote({ question: 'q', answer: 0 });
    await eventually(() => expect(teacher.seats.tally('q', 1)).toEqual([1]));
    way.release();
    await eventually(() => expect(heard.at(-1)?.acts.inputs).toHaveLength(2));
    expect(way.counts.connections).toBe(1);
    expect(way.counts.bytes).toBeLessThan(1.5 * text.length);
  },
);
