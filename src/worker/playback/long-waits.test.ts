import { expect, it } from 'vitest';
import type { Act } from '../../model/protocol/act.ts';
import { LONG_WAIT_MS } from './long-waits.ts';
import { Reader, typed } from './test-reader.ts';

const PLUG: Act = { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } };

it.each([false, true])('the five minutes before an eviction pass in real time; results first: %s', (isBrisk) => {
  const reader = new Reader({ isBrisk }).act(PLUG).readOn();
  const { until, beat, isUnwanted } = reader.countdown!;
  expect([reader.beats[beat]?.fact.say, isUnwanted]).toEqual(['pods-given-up', isBrisk]);
  expect(until - reader.now).toBeGreaterThan(290_000);
  expect(reader.runFor(20_000) / 1_000).toBeCloseTo(20, 0);
  expect(reader.frame.playback.rate).toBe(1);

  reader.pass(until - reader.now + 5_000);
  expect([reader.countdown, reader.step]).toEqual([undefined, 'pods-given-up']);
  expect(reader.now - until).toBeLessThan(1_000);
});

it('Skip runs the countdown down, and a second one skips nothing', () => {
  const reader = new Reader().act(PLUG).readOn();
  reader.send({ type: 'beat', to: 'skip' });
  reader.pass(300);
  expect(reader.countdown?.isEnding).toBe(true);
  reader.send({ type: 'beat', to: 'skip' });
  reader.pass();
  expect([reader.countdown, reader.step]).toEqual([undefined, 'pods-given-up']);
});

it.each([
  [{ type: 'runUntilIdle' }, 'pods-ready'],
  [{ type: 'beat', to: 'skip' }, 'pods-given-up'],
] as const)('the page’s timer does not bring the countdown back just after %j', (message, step) => {
  const reader = new Reader().act(PLUG).readOn();
  reader.send(message);
  reader.send({ type: 'beat', to: 'onward' });
  reader.pass(10_000);
  expect([reader.countdown, reader.step]).toEqual([undefined, step]);
});

it('a pause stops the countdown, and going forward shortens it', () => {
  const reader = new Reader().act(PLUG).readOn();
  const { countdown } = reader;
  reader.send({ type: 'pause' });
  expect(reader.runFor(5_000)).toBe(0);
  reader.send({ type: 'play' });
  reader.send({ type: 'forward', by: 60_000 });
  expect(reader.runFor(5_000) / 1_000).toBeCloseTo(65, 0);
  expect(reader.countdown).toEqual(countdown);
});

it.each([200_000, 40_000, 12_000])('a command leaves the countdown alone when %i ms are left', (leftMs) => {
  const reader = new Reader().act(PLUG).readOn();
  const { until } = reader.countdown!;
  reader.send({ type: 'forward', by: until - leftMs - reader.now });
  reader.pass(100);
  const { now } = reader;
  reader.act(typed('kubectl get pods')).pass(2_000);
  reader.runFor(2_000);
  expect(reader.ask({ ask: 'terminal', id: '1', since: 0 })?.text).toMatch(/web-\S+ +1\/1/);
  expect(reader.now - now).toBeLessThan(4_500);
  expect(reader.countdown?.until).toBeCloseTo(until, -3);
});

it.each([[['kubectl get pods -w\n']], [['kubectl get pods -w\n', '\x03', 'kubectl get nodes\n', 'sleep 5\n']]])(
  'every frame has the same countdown after %j, and the story goes on to its end',
  (texts) => {
    const reader = new Reader().act(PLUG).readOn();
    const { until, reason } = reader.countdown!;
    const from = reader.said.length;
    for (const text of texts) reader.act({ act: 'type', terminal: '1', text }).pass(1_500);
    const frames = reader.said.slice(from).filter((one) => one.type === 'frame');
    expect(frames.length).toBeGreaterThan(10);
    for (const { playback } of frames)
      expect(playback.countdown).toMatchObject({ until: expect.closeTo(until, -3), reason, followsResult: false });
    reader.send({ type: 'beat', to: 'skip' });
    reader.pass(3_000);
    expect(reader.now).toBeGreaterThan(until);
    expect([reader.beats[0]?.fact.say, reader.beats.at(-1)?.fact.say]).toEqual(['pods-given-up', 'pods-ready']);
  },
);

it('Skip just after a read tells the step that was waited for, and no other', () => {
  const reader = new Reader().act(PLUG).readOn();
  reader.act(typed('kubectl get pods')).send({ type: 'beat', to: 'skip' });
  reader.pass();
  expect([reader.countdown, reader.step]).toEqual([undefined, 'pods-given-up']);
});

it('a command that changes something ends the countdown before the clock goes on', () => {
  const reader = new Reader().act(PLUG).readOn();
  const { now } = reader;
  reader.act(typed('kubectl scale deployment web --replicas=5')).pass(100);
  expect([reader.countdown, reader.told?.beat]).toEqual([undefined, 0]);
  expect(reader.now - now).toBeLessThan(100);
});

it('a crash loop leaves nothing to wait for, also after a read', () => {
  const reader = new Reader({ isBrisk: true });
  reader.send({ type: 'answers', isOn: true });
  reader.act(typed('kubectl set image deployment/web *=orrery/shop:3.0')).readOn();
  expect(reader.countdown?.followsResult).toBe(true);
  const from = reader.said.length;
  reader.runFor(70_000);
  reader.act(typed('kubectl get pods')).readOn();
  const shown = reader.said
    .slice(from)
    .filter((one) => one.type === 'frame' && one.playback.countdown?.followsResult === false);
  expect(shown).toHaveLength(0);
});

it('a rollout whose pods keep running out of memory leaves nothing to wait for', () => {
  const reader = new Reader({ isBrisk: true });
  reader.send({ type: 'answers', isOn: true });
  const create = 'kubectl create deployment b --image orrery/shop:1.0 --replicas 2';
  const resources = 'kubectl set resources deploy/b';
  reader.act(typed(`${create}; sleep 10; ${resources} --requests=cpu=64; sleep 10`)).readOn();
  reader.act(typed(`kubectl rollout undo deploy/b; ${resources} --limits=memory=8Mi; sleep 30`)).readOn();
  expect(reader.countdown).toMatchObject({ say: 'rollout-done', followsResult: true });
});

it('a drain that a budget blocks leaves nothing to wait for', () => {
  const reader = new Reader();
  reader.act(typed('kubectl create pdb web --selector=app=web --min-available=3')).readOn();
  reader.act(typed('kubectl drain kind-worker --ignore-daemonsets')).readOn();
  expect(reader.countdown).toMatchObject({ say: 'drain-blocked', followsResult: true });
});

it.each([true, false])('reads before a wait leave the sentence, and the story goes on; playing: %s', (isPlaying) => {
  const reader = new Reader();
  reader.send({ type: 'answers', isOn: true });
  reader.act(typed('docker stop kind-worker')).pass(5_000);
  if (!isPlaying) reader.send({ type: 'pause' });
  const { now } = reader;
  for (const line of ['kubectl get pods -o wide', 'kubectl get nodes']) {
    reader.act(typed(line)).send({ type: 'answerCommand', terminal: '1' });
    reader.pass(3_000);
    expect([reader.keeps, reader.told?.beat]).toEqual(['sentence', -1]);
  }
  expect(reader.ask({ ask: 'terminal', id: '1', since: 0 })?.text).toMatch(/NOMINATED NODE.+control-plane/s);
  expect(reader.now - now).toBeLessThan(1_000);
  reader.send({ type: 'play' });
  expect(reader.readOn().countdown?.say).toBe('pods-given-up');
});

it('a read keeps the steps of a story that is over, and a change keeps nothing', () => {
  const reader = new Reader();
  reader.act(typed('kubectl get pods')).pass(1_000);
  expect(reader.keeps).toBe('steps');
  reader.act(PLUG).pass(5_000);
  reader.act(typed('kubectl get pods; kubectl scale deployment web --replicas=5')).pass(1_000);
  expect([reader.keeps, reader.told?.beat]).toEqual([undefined, 0]);
});

it('a saved file has no step, and leaves the story as a read does', () => {
  const reader = new Reader();
  const save = (path: string): unknown[] => {
    reader.act({ act: 'saveFile', path, text: 'Hello' }).pass(1_000);
    return [reader.keeps, reader.told?.beat];
  };
  expect([save('one.txt'), save('two.txt'), reader.beats]).toEqual([['steps', -1], ['steps', -1], []]);
  reader.act(typed('docker stop kind-worker')).pass(5_000);
  expect(save('three.txt')).toEqual(['sentence', -1]);
  expect(reader.readOn().countdown?.say).toBe('pods-given-up');
});

it('a command that waits still ends at once', () => {
  const reader = new Reader().act(PLUG).readOn();
  const { until } = reader.countdown!;
  reader.act(typed('sleep 400')).pass(1_000);
  expect(reader.now).toBeGreaterThan(until);
  expect(reader.countdown).toBeUndefined();
});

it('a repair ends the countdown', () => {
  const reader = new Reader().act(PLUG).readOn();
  const { until } = reader.countdown!;
  reader.act({ act: 'heal' }).readOn();
  expect(reader.countdown).toBeUndefined();
  expect(reader.now).toBeLessThan(until);
});

it('a script, as in an embed or a lesson, keeps its pace', () => {
  const reader = new Reader({ isOn: false }).act(PLUG).readOn();
  expect(reader.now).toBeGreaterThan(350_000);
  expect(reader.said.filter((one) => one.type === 'frame' && one.playback.countdown)).toEqual([]);
});

it.each([
  'kubectl set image deployment/web *=nginx:1.288',
  'kubectl create deployment other --image=nope',
  'kubectl run crashes --image=busybox -- false',
  'kubectl create cronjob report --image=busybox --schedule="*/5 * * * *" -- date',
])('the clock jumps over no minute by itself after `%s`', (line) => {
  const reader = new Reader({ isBrisk: true });
  reader.act(typed(line));
  let skippedMs = 0;
  const { now, realMs } = reader;
  while (reader.readOn().countdown !== undefined) {
    skippedMs += reader.countdown!.until - reader.now;
    reader.send({ type: 'beat', to: 'skip' });
  }
  expect(reader.now - now - skippedMs - (reader.realMs - realMs)).toBeLessThan(LONG_WAIT_MS);
});

it('after a step back, the last step before a wait is read again before its countdown begins', () => {
  const reader = new Reader().act(PLUG).readOn();
  const { beat } = reader.countdown!;
  reader.runFor(5_000);
  reader.send({ type: 'beat', to: 'previous' });
  reader.pass(100);
  reader.send({ type: 'beat', to: 'next' });
  reader.pass(5_000);
  expect([reader.told?.beat, reader.countdown]).toEqual([beat - 1, undefined]);
  expect(reader.readOn().countdown?.beat).toBe(beat);
});
