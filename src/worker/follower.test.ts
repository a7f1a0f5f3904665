// @module-tag slow

import { expect, it } from 'vitest';
import { loadAllParts } from '../engine/parts.ts';
import web from '../examples/web.yaml?raw';
import { Reader, typed } from './playback/test-reader.ts';
import { TestHost } from './test-host.ts';

loadAllParts();

const ref = { kind: 'Deployment', namespace: 'default', name: 'web' };

function lead(student: TestHost, teacher: TestHost, earlier?: readonly { since: number }[]): void {
  const story = teacher.said.filter((one) => one.type === 'story').findLast(({ id }) => id === teacher.told?.story);
  const told = story &&
    teacher.told && { ...teacher.told, since: story.since, telling: story.telling, keeps: story.keeps, earlier };
  student.send({
    type: 'follow',
    lead: { times: [teacher.now], told },
    run: teacher.ask({ ask: 'acts', branch: '', from: 0 }),
  });
  // A picture sends these when it is shown or left.
  student.send({ type: 'oneByOne', isOn: false });
  student.send({ type: 'speed', speed: 'story' });
  student.pass();
}

function follow(student: TestHost, teacher: TestHost): void {
  lead(student, teacher);
  const seen = (host: TestHost) => [host.now, host.ask({ ask: 'digest' }), host.beats[host.told?.beat ?? -1]?.fact];
  expect(seen(student)).toEqual(seen(teacher));
  expect(student.frame.playback.led).toBe('exactly');
}

function tell(host: TestHost, to: number, ms?: number): void {
  host.send({ type: 'beat', to });
  host.pass(ms);
}

it('a follower has the same cluster and beat: late, in motion, backwards, in another future, and after its own acts', () => {
  const teacher = new TestHost({ seed: 2, workers: 2 }, { playing: false });
  const student = new TestHost();
  teacher.input({ act: 'apply', text: web });
  tell(teacher, 2);
  follow(student, teacher);
  expect(student.told).toMatchObject({ beat: 2, isShown: true });
  tell(teacher, 5, 300);
  follow(student, teacher);
  tell(teacher, 1);
  follow(student, teacher);
  teacher.input({ act: 'scale', ref, replicas: 1 });
  tell(teacher, 1);
  follow(student, teacher);

  student.input({ act: 'delete', ref });
  tell(student, 2);
  expect(student.frame.playback.led).toBeUndefined();
  follow(student, teacher);
  teacher.input({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
  tell(teacher, 3);
  follow(student, teacher);
  teacher.input({ act: 'type', terminal: '1', text: 'kubectl run x --image=nginx\n' });
  tell(teacher, 1);
  follow(student, teacher);
  expect(student.beats.map(({ fact }) => fact)).toEqual(teacher.beats.map(({ fact }) => fact));
});

it('a follower has the steps that a read keeps, also if it comes after the read', () => {
  const storiesOf = (host: TestHost) => host.said.filter((one) => one.type === 'story');
  const stepsOf = (host: TestHost, at: number) =>
    storiesOf(host).flatMap(({ since, beats }) => (since === at ? beats.map(({ fact }) => fact.say) : []));
  const [teacher, early, late] = [new Reader(), new TestHost(), new TestHost()];
  teacher.act(typed('docker stop kind-worker')).pass(5_000);
  const { since = 0 } = storiesOf(teacher).at(-1) ?? {};
  const step = teacher.step;
  follow(early, teacher);
  teacher.act(typed('kubectl get pods')).pass(1_000);
  for (const student of [early, late]) {
    lead(student, teacher, [{ since }]);
    expect(storiesOf(student).at(-1)).toMatchObject({ id: student.told?.story, keeps: 'sentence' });
    expect(stepsOf(student, since).filter((say) => say === step)).toEqual([step]);
  }
});
