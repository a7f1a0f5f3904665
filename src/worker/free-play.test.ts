// @module-tag slow

import { describe, expect, it } from 'vitest';
import { createCluster } from '../engine/index.ts';
import { bySuite, SEED, sampleInCi } from '../engine/testing/effort.ts';
import { Dice } from '../engine/testing/known-causes/random-app.ts';
import web from '../examples/web.yaml?raw';
import type { Act } from '../model/protocol/act.ts';
import type { Run } from '../model/runs/run.ts';
import { FINISHED_MS } from './free-play.ts';
import { TestHost } from './test-host.ts';

const APPLY: Act = { act: 'apply', text: web };
const PLUG: Act = { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } };
const REFUSED: Act = { act: 'apply', text: web.replace('replicas: 3', 'replicas: -3').split('---')[0] as string };
const scale = (replicas: number): Act => ({
  act: 'scale',
  ref: { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'web' },
  replicas,
});

/** Less real time than the motion of one step takes. The copies' work takes none in a test. */
const AT_ONCE_MS = 100;

/** Sends what the page sends. */
class Reader extends TestHost {
  private id = 100;

  constructor({ hasWeb = true, playing = true, hasAnswers = false } = {}) {
    super({ seed: 1, workers: 2 });
    if (hasWeb) {
      this.input(APPLY);
      this.send({ type: 'advance', ms: 30_000 });
      this.pass();
    }
    this.send({ type: 'freePlay', isOn: true });
    this.send({ type: 'answers', isOn: hasAnswers });
    this.send({ type: playing ? 'play' : 'pause' });
  }

  /** Gives the outcome, if it has come at once. */
  act(input: Act) {
    const id = this.id++;
    this.send({ type: 'input', id, input, still: false });
    if ('terminal' in input) this.send({ type: 'answerCommand', terminal: input.terminal });
    this.pass(AT_ONCE_MS);
    return this.said.flatMap((one) => (one.type === 'inputDone' && one.id === id ? [one] : []))[0];
  }

  /** Gives what the terminal has shown since. */
  type(line: string): string {
    const { length } = this.terminal.text;
    this.act({ act: 'type', terminal: '1', text: line === '\x03' ? line : `${line}\n` });
    return this.terminal.text.slice(length);
  }

  undo(): string | undefined {
    const before = this.said.length;
    this.type('undo');
    const typed = this.said.slice(before).find((one) => one.type === 'undoTyped');
    return typed?.text.split('\n')[1];
  }

  get terminal() {
    return this.ask({ ask: 'terminal', id: '1', since: 0 });
  }

  get steps(): string[] {
    return this.beats.map(({ fact }) => fact.say);
  }

  answer() {
    this.pass();
    return this.standing.answer?.clauses.map(({ fact }) => fact);
  }

  tellAll(): void {
    this.send({ type: 'runUntilIdle' });
    this.pass();
  }
}

describe.each(sampleInCi([true, false], 1))('playing: %s', (playing) => {
  it('Tab completes the name of an object as soon as the terminal has reported it', () => {
    const reader = new Reader({ playing });
    expect(reader.type('kubectl create configmap shop')).toContain('created');
    expect(reader.ask({ ask: 'completions', id: '1', line: 'kubectl get cm sh' })).toEqual(['shop']);
  });

  it('results and refusals come at once, and the story still begins at its first step', () => {
    const reader = new Reader({ hasWeb: false, playing });
    expect(reader.act(APPLY)?.results?.map(({ verb }) => verb)).toEqual(['created', 'created']);
    expect(reader.told?.beat).toBe(0);
    expect(reader.now).toBeLessThanOrEqual(reader.beats[0]?.to as number);
    expect(reader.act(REFUSED)?.results).toMatchObject([{ verb: 'failed' }]);
    expect(reader.type('kubectl get deployment web -o name')).toContain('deployment.apps/web\n');
  });

  it.each([
    ['sleep 200; echo awake', /awake/, 200_000],
    ['kubectl set image deploy/web *=nginx:1.28; kubectl rollout status deploy/web', /successfully/, 1_000],
    ['kubectl wait --for=delete deploy/web --timeout=90s', /timed out/, 90_000],
    ['kubectl drain kind-worker --ignore-daemonsets', /drained/, 0],
  ])('%s fast-forwards to its end, and no further', (line, output, leastMs) => {
    const reader = new Reader({ playing });
    const { now } = reader;
    expect(reader.type(line)).toMatch(output);
    expect(reader.terminal.waitsFor).toBe('command');
    expect(reader.now - now).toBeGreaterThanOrEqual(leastMs);
    expect(reader.now - now).toBeLessThan(leastMs + 30_000);
    expect(reader.frame.playback.playing).toBe(playing);
  });
});

it.each([
  'label pod -l app=web app=debug --overwrite',
  'delete replicaset -l app=web',
  'scale deployment web --replicas=5',
])('kubectl %s ends at once, and every step of its story is told', (command) => {
  const reader = new Reader();
  reader.type(`kubectl ${command}`);
  expect(reader.terminal.waitsFor).toBe('command');
  reader.pass();
  expect(reader.beats.length).toBeGreaterThan(1);
  for (const place of reader.beats.keys()) {
    expect(reader.told).toEqual({ story: reader.told?.story, beat: place, isShown: true });
    reader.send({ type: 'beat', to: 'next' });
    reader.pass();
  }
});

it('the steps that a waiting command has passed can be replayed', () => {
  const reader = new Reader({ hasAnswers: true });
  reader.act({ act: 'type', terminal: '2', text: 'kubectl create deployment slow --image=busybox -- sleep 9999\n' });
  expect(reader.type('kubectl delete pod -l app=slow')).toContain('deleted');
  expect(reader.terminal.waitsFor).toBe('command');
  reader.pass();
  const { beats, now } = reader;
  expect(now - (beats[0]?.to as number)).toBeGreaterThan(29_000);
  expect(beats.length).toBeGreaterThan(1);
  reader.send({ type: 'beat', to: 0 });
  for (const [place, { to }] of beats.slice(0, -1).entries()) {
    reader.pass();
    expect([reader.now, reader.told?.beat]).toEqual([to, place]);
    reader.send({ type: 'beat', to: 'next' });
  }
});

it.each([
  ['kubectl get pods -w', /Running/],
  ['kubectl logs -f brief', /begun/],
  ['kubectl port-forward pod/brief 8080:80', /Forwarding/],
  ['watch kubectl get pods', /Running/],
  ['for i in $(seq 50); do echo round; sleep 2; done', /round/],
  ["kubectl exec deploy/web -- sh -c 'for i in $(seq 50); do echo round; sleep 2; done'", /round/],
  ['echo begun; sleep infinity', /begun/],
])('%s shows its first lines at once, leaves the clock alone, and ends with Ctrl-C', (line, output) => {
  const reader = new Reader();
  reader.type("kubectl run brief --image=busybox --restart=Never -- sh -c 'echo begun; sleep 100'");
  reader.send({ type: 'forward', by: 20_000 });
  reader.pass(AT_ONCE_MS);
  const { now } = reader;
  expect(reader.type(line).replace(line, '')).toMatch(output);
  reader.pass(3_000);
  expect(reader.now - now).toBeLessThan(5_000);
  expect(reader.type('\x03')).toContain('^C');
  expect(reader.terminal.waitsFor).toBe('command');
});

it('a command that waits in a shell in a container fast-forwards too', () => {
  const reader = new Reader();
  reader.type('kubectl exec -it deploy/web -- sh');
  expect(reader.type('sleep 120; echo $((6 * 7))')).toContain('42');
});

describe('the story agrees with the result', () => {
  it('a pod that kubectl has removed again is said to be gone', () => {
    const reader = new Reader({ hasAnswers: true });
    expect(reader.type('kubectl run t --rm -it --image=busybox --restart=Never -- wget -qO- web')).toContain('deleted');
    const answer = reader.answer();
    expect(answer).toContainEqual(expect.objectContaining({ say: 'pods-lost', bare: 't' }));
    expect(answer?.map(({ say }) => say)).not.toContain('only-stored');
  });

  it('an app that comes after its ConfigMap is stored by the first step', () => {
    const reader = new Reader({ hasWeb: false });
    reader.act({ act: 'apply', text: `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}\n---\n${web}` });
    reader.pass();
    expect(reader.beats[0]?.fact).toEqual({ say: 'manifest-applied', objects: 3, workloads: 1, services: 1 });
    expect(reader.told?.beat).toBe(0);
  });

  it('a deleted pod without a controller is told to its end', () => {
    const reader = new Reader({ hasWeb: false, hasAnswers: true });
    reader.type('kubectl run bare --image=nginx');
    reader.act({ act: 'delete', ref: { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'bare' } });
    reader.pass();
    expect(reader.steps).toEqual(['pods-deleted', 'pods-gone']);
  });

  it.each([3, 5])('pods that fail a liveness probe every %i seconds do not end up ready', (periodSeconds) => {
    const reader = new Reader({ hasWeb: false, hasAnswers: true });
    reader.type('kubectl create deployment web --image=nginx:1.27 --replicas=3');
    const containers = [{ name: 'nginx', livenessProbe: { httpGet: { port: 81 }, periodSeconds } }];
    reader.type(
      `kubectl patch deployment web -p '${JSON.stringify({ spec: { template: { spec: { containers } } } })}'`,
    );
    reader.pass();
    const afterCrash = (): string[] => reader.steps.slice(reader.steps.indexOf('container-crashed'));
    expect(reader.answer()).toContainEqual(expect.objectContaining({ status: 'CrashLoopBackOff' }));
    expect(afterCrash()[0]).toBe('container-crashed');
    expect(afterCrash()).not.toContain('pods-ready');
  });
});

describe('a new action', () => {
  it('finishes the story, gets one of its own, and leaves the earlier one in the history', () => {
    const reader = new Reader({ hasWeb: false });
    reader.act(APPLY);
    const { told, steps, beats } = reader;
    expect(reader.type('kubectl get deployment web')).toContain('3/3');
    reader.act(scale(4));
    expect(reader.told?.story).not.toBe(told?.story);
    reader.send({ type: 'seek', at: beats[0]?.to as number });
    reader.pass();
    expect([reader.told?.story, reader.steps]).toEqual([told?.story, steps]);
  });

  it('does not wait for a silent node to be noticed', () => {
    const reader = new Reader();
    const { now } = reader;
    reader.act(PLUG);
    const { told } = reader;
    reader.act(scale(6));
    expect(reader.now - now).toBeLessThan(FINISHED_MS);
    expect(reader.told?.story).not.toBe(told?.story);
    expect(reader.type('kubectl get nodes')).not.toContain('NotReady');
  });

  it('happens at the very moment at which the reader has paused', () => {
    const reader = new Reader({ hasWeb: false, playing: false });
    reader.act(APPLY);
    expect(reader.type('kubectl get deployment web')).toContain('0/3');
  });

  it('still finds the pod that the story was about to remove', () => {
    const reader = new Reader();
    const [, name = ''] = /pod\/(\S+)/.exec(reader.type('kubectl get pods -o name')) ?? [];
    reader.act(scale(0));
    const outcome = reader.act({ act: 'delete', ref: { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name } });
    expect(outcome).toEqual({ type: 'inputDone', id: expect.any(Number) });
  });
});

describe('going forward', () => {
  it('adds up, also from the past', () => {
    const reader = new Reader({ playing: false });
    reader.send({ type: 'seek', at: 10_000 });
    reader.send({ type: 'forward', by: 60_000 });
    reader.send({ type: 'forward', by: 300_000 });
    reader.pass();
    expect(reader.now).toBe(370_000);
  });

  it('finds the next thing after a story has ended, or says that there is none', { tags: 'long' }, () => {
    const reader = new Reader();
    const { now } = reader;
    reader.send({ type: 'forward', by: 'next' });
    reader.pass();
    expect([reader.said.at(-1), reader.now]).toEqual([{ type: 'declined', why: 'nothingAhead' }, now]);
    reader.type("kubectl create cronjob tick --image=busybox --schedule='*/5 * * * *' -- date");
    reader.tellAll();
    const jobs = (): number =>
      reader.ask({ ask: 'outputOfRead', id: '1', text: 'kubectl get jobs\n' })?.match(/tick-/g)?.length ?? 0;
    const before = jobs();
    for (let clicks = 0; clicks < 2 && jobs() === before; clicks++) {
      reader.send({ type: 'forward', by: 'next' });
      reader.pass();
    }
    expect(jobs()).toBe(before + 1);
  });
});

describe('a run that was stored as soon as its last command was typed', () => {
  const CREATE = 'kubectl create configmap mine';
  const typed = (line: string): Act => ({ act: 'type', terminal: '1', text: `${line}\n` });

  function storedAfter(line: string): Run {
    const reader = new Reader({ hasWeb: false });
    reader.input(typed(line));
    return JSON.parse(JSON.stringify(reader.ask({ ask: 'ownRun', isQuick: true })?.run));
  }

  function opened(run: Run, isFreePlay = true): Reader {
    const reader = new Reader({ hasWeb: false });
    reader.send({ type: 'freePlay', isOn: isFreePlay });
    reader.send({ type: 'load', run });
    reader.pass();
    return reader;
  }

  it.each(['before', 'after'])('shows its output, if the page asks for free play %s it opens the run', (when) => {
    const run = storedAfter(CREATE);
    const reader = opened(run, when === 'before');
    reader.send({ type: 'freePlay', isOn: true });
    reader.pass();
    expect(reader.terminal).toMatchObject({ text: expect.stringContaining('mine created'), waitsFor: 'command' });
    expect(reader.now).toBe(run.until.at);
    expect(reader.undo()).toBe(`Undone: ${CREATE}`);
  });

  it('does not jump to the end of a command that waits', () => {
    const run = storedAfter('sleep 60');
    const reader = opened(run);
    expect(reader.terminal.text).toContain('sleep 60');
    expect(reader.now).toBe(run.until.at);
  });

  it('takes an `undo` that comes before the next tick', () => {
    const reader = opened(storedAfter(CREATE), false);
    reader.send({ type: 'freePlay', isOn: true });
    reader.input(typed('undo'));
    expect(reader.said.find((one) => one.type === 'undoTyped')?.text).toContain(`Undone: ${CREATE}`);
  });
});

describe('undo', () => {
  it('takes back the changes one by one, and passes over reads, refusals and itself', { tags: 'long' }, () => {
    const reader = new Reader();
    reader.type('kubectl scale deployment web --replicas=5');
    reader.type('cd examples');
    reader.act(PLUG);
    reader.act(REFUSED);
    reader.type('kubectl delete pod none');
    reader.type('kubectl get pods');
    expect(reader.undo()).toBe('Undone: power off kind-worker');
    expect(reader.type('kubectl get deployment web')).toContain('5/5');
    expect(reader.undo()).toBe('Undone: kubectl scale deployment web --replicas=5');
    expect(reader.type('kubectl get deployment web')).toContain('3/3');
    expect([reader.undo(), reader.undo()]).toEqual(['Undone: apply web', 'There is nothing to undo.']);
    expect(reader.type('help')).toMatch(/^ +undo /m);
  });

  it.each(['undo && echo next', 'undo && undo', 'if undo; then echo next; fi'])('refuses %s', (line) => {
    const reader = new Reader();
    reader.type('kubectl scale deployment web --replicas=5');
    expect(reader.type(line)).toContain('nothing was undone. It works on a line of its own');
    expect(reader.type('kubectl get deployment web')).toContain('5/5');
  });

  it.each(['ssh kind-worker', 'kubectl exec -it deploy/web -- sh'])('is not found after %s', (login) => {
    const reader = new Reader();
    reader.type(login);
    expect(reader.type('undo')).toMatch(/undo: .*not found/);
  });

  it('says that it has done nothing in a lesson or an exam, and in a program', () => {
    const reader = new Reader();
    reader.send({ type: 'freePlay', isOn: false });
    reader.type('undo');
    reader.pass();
    expect(reader.terminal).toMatchObject({ text: expect.stringContaining('undo: nothing was undone'), status: 1 });
    const cluster = createCluster({ seed: 1 });
    cluster.submitTyped('1', 'undo\n');
    cluster.advanceTo(cluster.now + 1_000);
    expect(cluster.terminal('1').text).toContain('undo: nothing was undone');
  });

  it("leaves the stops' own acts alone in a detour", () => {
    const reader = new Reader();
    reader.send({ type: 'freePlay', isOn: false });
    for (const step of ['begin', 'open'] as const) reader.send({ type: 'detour', order: { do: step } });
    reader.act(scale(1));
    expect([reader.undo(), reader.undo()]).toEqual(['Undone: scale web to 1', 'There is nothing to undo.']);
  });
});

const LINES = [
  'kubectl get pods',
  'kubectl set image deployment/web *=nginx:1.28',
  'kubectl delete pod -l app=web --timeout=40s',
  'kubectl rollout status deployment web --timeout=20s',
  'kubectl create deployment spare --image=nginx',
  'sleep 7',
];

it.each(Array.from({ length: bySuite({ ci: 1, long: 5 }) }, (_, i) => (SEED - 1) * 1_000 + i + 1))(
  'an impatient reader gets every result at once, and the saved run ends the same: seed %i',
  { timeout: 180_000 },
  (seed) => {
    const dice = new Dice(seed);
    const reader = new Reader();
    const done: string[] = [];
    const answered = (act: Act) => () => expect(reader.act(act), done.join('\n')).toBeDefined();
    const type = (line: string): void => {
      done.push(line);
      if (reader.terminal.waitsFor !== 'command') reader.type('\x03');
      const { text } = reader.terminal;
      reader.type(line);
      // What was shown ahead of the clock is never taken back.
      const shown = reader.terminal;
      expect(shown.text.startsWith(text), done.join('\n')).toBe(true);
      expect(shown.waitsFor, done.join('\n')).toBe(line.endsWith('-w') ? 'nothing' : 'command');
      reader.pass(dice.pick([0, 500]));
      expect(reader.terminal.text.startsWith(shown.text), done.join('\n')).toBe(true);
    };
    const moves: Readonly<Record<string, () => unknown>> = {
      apply: answered(APPLY),
      refused: answered(REFUSED),
      scale: () => answered(scale(dice.pick([0, 2, 5])))(),
      plug: answered(PLUG),
      heal: answered({ act: 'heal' }),
      type: () => type(dice.pick(LINES)),
      'type again': () => type(dice.pick(LINES)),
      watch: () => type('kubectl get pods -w'),
      next: () => reader.send({ type: 'beat', to: 'next' }),
      previous: () => reader.send({ type: 'beat', to: 'previous' }),
      pause: () => reader.send({ type: reader.frame.playback.playing ? 'pause' : 'play' }),
      forward: () => reader.send({ type: 'forward', by: 60_000 }),
      undo: () => reader.send({ type: 'undo' }),
      rewind: () => reader.send({ type: 'seek', at: Math.max(0, reader.now - dice.pick([5, 3_000])) }),
    };
    for (let i = 0; i < 30; i++) {
      const name = dice.pick(Object.keys(moves));
      done.push(`${name} at ${reader.now} ms`);
      moves[name]?.();
      reader.pass(dice.pick([0, 0, 50, 1_500]));
    }
    const run = reader.ask({ ask: 'run' }) as Run;
    const other = new TestHost({ seed: 1 }, { playing: false });
    other.send({ type: 'load', run });
    other.pass();
    expect(reader.said.filter(({ type }) => type === 'stopped')).toEqual([]);
    expect((other.ask({ ask: 'run' }) as Run).digest, done.join('\n')).toBe(run.digest);
  },
);
