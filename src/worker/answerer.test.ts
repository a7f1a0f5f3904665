import { describe, expect, it, vi } from 'vitest';
import { createCluster, Lookahead } from '../engine/index.ts';
import type { Act } from '../model/protocol/act.ts';
import type { Speed } from '../model/protocol/playback.ts';
import type { Run } from '../model/runs/run.ts';
import { TestHost } from './test-host.ts';

const typing = (line: string): Act => ({ act: 'type', terminal: '1', text: `${line}\n` });
const CREATE = 'kubectl create deployment web --image=nginx --replicas=3';
const SCALE = 'kubectl scale replicaset -l app=web --replicas=5';
const CORDON: Act = { act: 'cordon', node: 'kind-worker', unschedulable: true };

function withApp(speed: Speed = 10): TestHost {
  const host = new TestHost({ seed: 1 }, { speed });
  host.send({ type: 'answers', isOn: true });
  host.input(typing(CREATE));
  if (speed === 'story') host.send({ type: 'runUntilIdle' });
  host.pass(3_000);
  return host;
}

const factsIn = (host: TestHost) => host.standing.answer?.clauses.map(({ fact }) => fact);

/** What the page has been told of answers since that message. */
const answersSince = (host: TestHost, from: number) =>
  host.said.slice(from).flatMap((one) => (one.type === 'answered' ? [one.answer] : []));

describe('the answer to the last action', () => {
  it('is that of the package, and changes nothing', () => {
    const host = withApp();
    host.send({ type: 'pause' });
    host.input(typing(SCALE));
    const digest = host.ask({ ask: 'digest' });
    host.pass();
    expect(host.ask({ ask: 'digest' })).toBe(digest);
    const cluster = createCluster({ seed: 1 });
    cluster.run(CREATE);
    cluster.advance(30_000);
    expect(factsIn(host)).toEqual(cluster.whatIf(SCALE).facts.map(({ fact }) => fact));
  });

  it('comes from the same run as the story, whose steps are only ever added', () => {
    const host = withApp('story');
    const from = host.said.length;
    const looks = vi.spyOn(Lookahead.prototype, 'goOn');
    host.input({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
    host.pass();
    expect(looks).not.toHaveBeenCalled();
    looks.mockRestore();
    expect(factsIn(host)?.map(({ say }) => say)).toContain('pods-replaced');
    const parts = host.said.slice(from).filter((one) => one.type === 'story');
    expect(parts.flatMap(({ beats }) => beats)).toEqual(host.beats);
    expect(host.beats.map(({ fact }) => fact.say)).toContain('pods-given-up');
  });

  it('does not make the clock run on to a deadline', () => {
    const host = withApp('story');
    const began = host.now;
    host.input(typing('kubectl set image deployment/web nginx=nginx:1.161'));
    host.pass();
    host.send({ type: 'runUntilIdle' });
    host.pass();
    expect(factsIn(host)?.map(({ say }) => say)).toContain('rollout-stalls');
    expect(host.now - began, host.beats.map(({ fact }) => fact.say).join()).toBeLessThan(60_000);
    expect(host.standing.answer?.clauses.filter(({ at }) => at > host.now)).toEqual([]);
  });

  it('is not pushed aside by the retries of an earlier action', () => {
    const host = withApp('story');
    for (const line of ['kubectl set image deployment/web nginx=nginx:1.161', 'docker stop kind-worker']) {
      host.input(typing(line));
      host.pass();
      host.send({ type: 'runUntilIdle' });
      host.pass();
    }
    const steps = host.beats.map(({ fact }) => fact.say);
    expect(steps[0]).toBe('broken');
    expect(steps).not.toContain('image-missing');
    expect(steps).not.toContain('rollout-stuck');
  });

  it('comes for an action that has lasted long, whose story does not run it again', () => {
    const host = withApp('story');
    host.input(typing('kubectl exec -it deploy/web -- sh'));
    host.send({ type: 'advance', ms: 30_000 });
    host.pass();
    const looks = vi.spyOn(Lookahead.prototype, 'goOn');
    host.input(typing('kill 1'));
    host.pass();
    expect(looks).toHaveBeenCalled();
    looks.mockRestore();
    expect(host.beats.map(({ fact }) => fact.say)).toContain('container-crashed');
    expect(factsIn(host)?.map(({ say }) => say)).toContain('containers-restarted');
  });

  it('ends with the next click', () => {
    const host = withApp();
    host.input(CORDON);
    expect(host.standing.answer).toBeUndefined();
  });

  it('ends with a command that changes something, before the new answer is known', () => {
    const host = withApp();
    const from = host.said.length;
    host.input(typing('docker stop kind-worker'));
    host.pass(500);
    expect(answersSince(host, from).slice(0, 2).map(Boolean)).toEqual([false, true]);
  });

  it('stands through a command that only reads, without a blink', () => {
    const host = withApp();
    host.input(CORDON);
    host.pass(500);
    const from = host.said.length;
    host.input(typing('kubectl get pods'));
    host.pass(500);
    expect(answersSince(host, from)).toEqual([]);
    expect(factsIn(host)).toMatchObject([{ say: 'node-closed', node: 'kind-worker' }]);
  });

  it('has its steps at a fixed speed, also past a command that only reads', () => {
    const host = withApp();
    host.input(typing('kubectl scale deployment web --replicas=4'));
    host.input(typing('kubectl get pods | grep web'));
    host.pass(500);
    expect(host.standing.beats?.map(({ actor }) => actor)).toEqual(expect.arrayContaining(['scheduler', 'kubelet']));
    expect(withApp('story').standing).toMatchObject({ answer: {}, beats: undefined });
  });

  it.each(['undo', 'seek'] as const)('goes back with an %s, before the first frame of the past', (type) => {
    const host = withApp();
    const at = host.now - 1;
    host.input(typing(SCALE));
    host.pass(500);
    const from = host.said.length;
    host.send({ type, at });
    const first = host.said.slice(from).find((one) => one.type === 'frame' || one.type === 'answered');
    expect(first).toMatchObject({ answer: { clauses: [{ fact: { say: 'pods-added', count: 3 } }] } });
  });

  it('is missing while nothing has been changed, and when the page shows no answers', () => {
    const fresh = new TestHost({ seed: 1 }, { speed: 10 });
    fresh.send({ type: 'answers', isOn: true });
    fresh.input(typing('kubectl get nodes'));
    fresh.pass(500);
    expect(fresh.standing.answer).toBeUndefined();
    const host = withApp();
    expect(host.standing.answer).toBeDefined();
    host.send({ type: 'answers', isOn: false });
    expect(host.standing.answer).toBeUndefined();
  });

  it('is the same for a class, for as long as its teacher has it', () => {
    const teacher = withApp();
    teacher.input(typing(SCALE));
    teacher.pass(500);
    teacher.input(typing('kubectl get pods'));
    teacher.pass(500);
    const student = new TestHost({ seed: 1 });
    student.send({ type: 'answers', isOn: true });
    const run = teacher.ask({ ask: 'run' }) as Run;
    student.send({ type: 'follow', lead: { times: [teacher.now], isAnswered: true }, run });
    student.pass();
    expect(factsIn(student)).toEqual(factsIn(teacher));
    expect(factsIn(student)).toBeDefined();
    student.send({ type: 'follow', lead: { times: [teacher.now] } });
    expect(student.standing.answer).toBeUndefined();
  });
});
