import { expect, it } from 'vitest';
import type { Act } from '../../model/protocol/act.ts';
import { Player as Typist } from '../../runs/saving/test-runs.ts';
import { TestHost } from '../test-host.ts';
import { Player } from './player.ts';

it('at a fixed speed, the end of a story does not move the clock', () => {
  const typist = new Typist({ seed: 1, workers: 1 });
  typist.type('ssh kind-control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root', 30_000);
  typist.type('kubectl create deployment api --image=nginx:1.27', 30_000);
  const { history } = typist;
  const start = history.cluster.now;
  const player = new Player(() => {});
  for (const speed of [1, 'story', 1] as const) player.setSpeed(speed, history);
  player.play();
  // As in a page, the story is found a little at a time.
  let calls = 0;
  while (player.teller.isBusy) player.advance(history, 50, () => ++calls % 20 === 0);
  player.advance(history, 1_000, () => false);
  expect(history.cluster.now - start).toBeCloseTo(1_000);
});

it.each(['story', 60] as const)('at speed %s, a paused cluster runs only until a command has answered', (speed) => {
  const host = new TestHost({ seed: 1, workers: 1 }, { playing: false, speed });
  const enter = (input: Act): string => {
    host.send({ type: 'input', id: 0, input, still: true });
    host.send({ type: 'answerCommand', terminal: '1' });
    host.pass();
    return host.ask({ ask: 'terminal', id: '1', since: 0 }).text;
  };
  const type = (text: string): string => enter({ act: 'type', terminal: '1', text });
  expect(type('kubectl run web --image=nginx\n')).toContain('pod/web created');
  type('kubectl edit pod web\n');
  expect(enter({ act: 'leaveEditor', terminal: '1' })).toContain('Edit cancelled');
  expect(type('kubectl get pods\n')).toContain('0/1');
  expect(host.now).toBeLessThan(500);
  expect(type('sleep 60; kubectl delete pod web\n')).not.toContain('deleted');
  expect(host.now).toBeLessThan(3_500);
  expect(type('\x03')).toContain('^C');
  expect(host.frame.playback.playing).toBe(false);
});

it('tells the page of Play also while a story waits between two steps', () => {
  const host = new TestHost({ seed: 1, workers: 1 }, { playing: false });
  host.input({ act: 'cordon', node: 'kind-worker', unschedulable: true });
  host.pass();
  host.send({ type: 'play' });
  expect(host.frame.playback.playing).toBe(true);
});
