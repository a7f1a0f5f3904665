/** A teacher's page and the students' pages may be of different versions, because each browser keeps its own copy. */
import type { AddressInfo } from 'node:net';
import mqtt, { type MqttClient } from 'mqtt';
import { expect, it, onTestFinished, vi } from 'vitest';
import { serve } from '../../bin/serve.mjs';
import { openBroker } from '../server/classroom/broker.ts';
import { classMessages, keptBy } from '../server/test-released.ts';
import { roomOf, seal } from './seal.ts';
import { Student } from './student.ts';
import { Teacher } from './teacher.ts';
import type { News } from './wire.ts';

const SECRET = keptBy('teacher').localStorage['orrery.class-secret'] ?? '';
const ofStudent = classMessages().filter(({ topic }) => topic.endsWith('/seats'));
const ofTeacher = classMessages().filter(({ topic }) => !topic.endsWith('/seats'));

const eventually = (check: () => void): Promise<void> => vi.waitFor(check, { timeout: 30_000 });

/** Today's broker, and a connection to it that stands for the page of the released version. */
async function openClassroom(): Promise<{ url: string; released: MqttClient }> {
  const broker = await openBroker(() => []);
  const server = await serve('public', { port: 0, extensions: [broker] });
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}/classroom`;
  const released = await mqtt.connectAsync(url);
  onTestFinished(() => {
    released.end(true);
    server.close();
    broker.close();
  });
  return { url, released };
}

it("a teacher's secret names the same room, and signs in the same way", () => {
  for (const { topic, text, payload } of ofTeacher) {
    expect(topic).toContain(roomOf(SECRET));
    expect(payload.equals(seal(JSON.parse(text), SECRET))).toBe(true);
  }
});

it('a student follows a released teacher to the end of the class', async () => {
  const { url, released } = await openClassroom();
  await released.subscribeAsync(ofStudent[0]?.topic ?? '');
  const asked = new Promise<string>((heard) => released.once('message', (_topic, payload) => heard(`${payload}`)));
  const heard: News<unknown>[] = [];
  const { id } = JSON.parse(ofStudent[0]?.text ?? '');
  const student = new Student({ broker: url, room: roomOf(SECRET), id, onNews: (news) => heard.push(news) });
  onTestFinished(() => student.leave());
  expect(JSON.parse(await asked)).toMatchObject({ id, isBehind: true });
  for (const { topic, payload } of ofTeacher) released.publish(topic, payload);
  await eventually(() => expect(student.state).toBe('over'));
  expect(heard[0]?.scene).toMatchObject({ title: 'One pod', question: { ask: 'What does the scheduler do?' } });
  expect(heard.at(-1)?.scene).toMatchObject({ question: { right: 1, counts: [1, 1] } });
  const acts = JSON.stringify(heard.at(-1)?.acts.inputs);
  expect(acts).toMatch(/x{33000}.*kubectl run hello/);
});

it('a teacher sends the run to a released student, counts the answer and sees the student leave', async () => {
  const { url, released } = await openClassroom();
  const teacher = new Teacher<string>(url, SECRET);
  onTestFinished(() => teacher.end());
  teacher.tell({ acts: { branch: '1', options: {}, from: 0, inputs: [] }, lead: { times: [0] }, scene: 'today' });
  const { question } = ofStudent.map(({ text }) => JSON.parse(text).vote).find(Boolean);
  expect(teacher.seats.tally(question, 2)).toEqual([0, 0]);
  const topics = new Set<string>();
  released.on('message', (topic) => topics.add(topic));
  const wanted = new Set(ofTeacher.map(({ topic }) => topic));
  await released.subscribeAsync([...wanted]);
  // The teacher speaks only once it listens.
  await eventually(() => expect(topics.size).toBe(1));
  const [farewell, ...earlier] = ofStudent.toReversed();
  for (const { topic, payload } of earlier.reverse()) released.publish(topic, payload);
  await eventually(() => expect(topics).toEqual(wanted));
  expect([teacher.seats.count(), teacher.seats.tally(question, 2)]).toEqual([1, [0, 1]]);
  released.publish(farewell?.topic ?? '', farewell?.payload ?? '');
  await eventually(() => expect(teacher.seats.count()).toBe(0));
});
