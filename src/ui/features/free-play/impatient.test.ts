// @module-tag slow
// @module-tag first

/**
 * Drives the real session and the worker's host as an impatient person would: with clicks, commands, skips, undos, rewinds
 * and reloads, at any point of a story. SEED chooses the first seed.
 */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { shownWith } from '../../../engine/cluster.ts';
import type { SimulatedCluster } from '../../../engine/index.ts';
// It brings all parts of the engine, whose download would take real time.
import '../../../engine/index.ts';
import { Observer } from '../../../engine/testing/claims/observer.ts';
import { bySuite, SEED } from '../../../engine/testing/effort.ts';
import { Dice } from '../../../engine/testing/known-causes/random-app.ts';
import { CHECKS } from '../../../engine/testing/story-agreement.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import { USERS } from '../../../model/protocol/diagnosis.ts';
import { unansweredOf } from '../../../model/traffic/tallies.ts';
import type { Said } from '../../../scene/health/what-is-said.ts';
import '../../../words/index.ts';
import { createWorkerSource } from '../../../client/client.ts';
import type { LineListeners } from '../../../client/engine-connection.ts';
import type { ToWorker } from '../../../model/channel/messages.ts';
import type { Run } from '../../../model/runs/run.ts';
import { withFewerFrames } from '../../../worker/frames/fewer-frames.ts';
import { Host } from '../../../worker/host.ts';
import { BURST_MS, followsWait } from '../../../worker/playback/burst.ts';
import { createCluster } from '../../session/cluster.ts';
import { skipWait } from '../../session/countdown.ts';
import { createSession } from '../../session/create-session.ts';
import { followDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { loadRun } from '../../session/load-run.ts';
import { progressIn, saidIn } from '../../session/narration/moment.ts';
import { isInPast, seek } from '../../session/seek.ts';
import type { Session } from '../../session/session.ts';
import { hasNextBeat, historyOf, nextBeat, previousBeat, tellSince } from '../../session/story.ts';
import { addThing } from '../../testing/adding.ts';
import { lastActStore } from '../selection/last-act.ts';
import { choicesFor } from '../selection/table.ts';
import { followEngine, terminalsStore, type } from '../terminal/terminals.ts';
import { suggestionsFor } from './suggestions.ts';

const hosts = vi.hoisted((): unknown[] => []);

vi.mock('../../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const clock = { now: () => performance.now(), after: (ms: number, call: () => void) => void setTimeout(call, ms) };
    const host = new Host(
      withFewerFrames((message) => queueMicrotask(() => hear(message)), clock.now),
      clock,
    );
    hosts.push(host);
    return { post: (message: ToWorker) => queueMicrotask(() => host.receive(message)), close: () => {} };
  },
}));

beforeAll(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  vi.stubGlobal('requestAnimationFrame', (call: () => void) => setTimeout(call, 16));
});
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** What is really so, read past the session. */
const realCluster = (): SimulatedCluster =>
  (hosts.at(-1) as { shown: { history: { cluster: SimulatedCluster } } }).shown.history.cluster;

const pass = async (ms: number): Promise<void> => void (await vi.advanceTimersByTimeAsync(ms));

const COMMANDS = [
  'kubectl get pods',
  'kubectl scale deployment web --replicas=4',
  'kubectl set image deployment/web web=nginx:no-such-tag',
  'kubectl delete pods -l app=web --wait=false',
  'kubectl create deployment spare --image=nginx',
  'kubectl cordon kind-worker',
];
const PAUSES_MS = [0, 0, 30, 200, 700, 2_000, 6_000];
/** The page asks for the diagnosis again within this time. */
const LAG_MS = 200;
/** The share of served requests is back at 100 % within this time after the last failure. */
const RECOVERY_MS = 6_000;
const GLANCE_MS = 100;
const LONGEST_STORY_MS = 120_000;
/** Enough for the sentences on both sides of one wait. */
const READING_MS = 12_000;

class Person {
  readonly steps: string[] = [];
  /** How many clicks, sentences and stories have been checked. */
  readonly checked = { clicks: 0, sentences: 0, stories: 0 };
  readonly #dice: Dice;
  readonly #isBrisk: boolean;
  #session: Session;

  constructor(seed: number) {
    this.#dice = new Dice(seed);
    this.#isBrisk = seed % 2 === 1;
    this.#session = this.#open();
    createCluster(this.#session, { seed, workers: 2 }, { playing: true, speed: 'story' });
  }

  #open(): Session {
    const session = createSession(createWorkerSource());
    session.source.freePlay?.(true, this.#isBrisk);
    followDiagnosis(session);
    followEngine(session);
    return session;
  }

  get #story(): string {
    return `after these steps:\n${this.steps.join('\n')}\n`;
  }

  leave(): void {
    this.#session.source.pause();
    this.#session.close();
  }

  async act(): Promise<void> {
    const dice = this.#dice;
    const session = this.#session;
    const { source } = session;
    const moves: Readonly<Record<string, () => unknown>> = {
      add: () => this.#add(),
      click: () => this.#clickSomething(),
      'click again': () => this.#clickSomething(),
      'click once more': () => this.#clickSomething(),
      type: () => this.#type(),
      next: () => nextBeat(session),
      previous: () => previousBeat(session),
      skip: () => source.runUntilIdle(),
      pause: () => (session.playback.getState().playing ? source.pause() : source.play()),
      undo: () => source.undo?.(),
      rewind: () => seek(session, session.mirror.now - dice.pick([10, 2_000, 40_000])),
      'look back': () => this.#lookBack(),
      'break while paused': () => this.#breakWhilePaused(),
      reload: () => this.#reload(),
      'start anew': () => this.#startAnew(),
    };
    const name = session.mirror.keysOfKind('Deployment').every(isSystemKey) ? 'add' : dice.pick(Object.keys(moves));
    this.steps.push(`${name} at ${session.mirror.now} ms`);
    await moves[name]?.();
    await pass(0);
    const pauseMs = dice.pick(PAUSES_MS);
    for (let ms = 0; ms < pauseMs; ms += 250) {
      await pass(Math.min(250, pauseMs - ms));
      await this.#read();
    }
  }

  /** Acts, and then only watches until the story is over. */
  async actAndWatch(): Promise<void> {
    const session = this.#session;
    const { mirror, story } = session;
    const before = story.getState().story?.id;
    if (mirror.keysOfKind('Deployment').every(isSystemKey)) await this.#add();
    else if (this.#dice.pick([true, false])) this.#type();
    else await this.#clickSomething();
    /** What the bar has said, and for how long. */
    const sentences: { readonly said: unknown; ms: number }[] = [];
    let realMs = 0;
    for (; realMs < LONGEST_STORY_MS; realMs += GLANCE_MS) {
      await pass(GLANCE_MS);
      if (session.playback.getState().countdown) skipWait(session);
      const state = story.getState();
      if (state.told === undefined || (state.told.isShown && !hasNextBeat(state))) break;
      const said = saidIn(session, { hasDiagnosis: true });
      expect(said.voice, this.#story).not.toBe('none');
      const beat = 'beat' in said ? said.beat : undefined;
      const last = sentences.at(-1);
      if (last !== undefined && last.said === beat) last.ms += GLANCE_MS;
      else if (beat !== undefined) sentences.push({ said: beat, ms: GLANCE_MS });
      await this.#read();
    }
    const { id, beats = [], since = 0 } = story.getState().story ?? {};
    if (id === before || beats.length === 0) return;
    this.checked.stories++;
    const clusterMs = (beats.at(-1)?.to ?? since) - since;
    const steps = `${beats.map(({ fact }) => fact.say)} ${this.#story}`;
    const isOneBurst = !beats.some(followsWait) && clusterMs < 30_000;
    expect(realMs, steps).toBeLessThan(BURST_MS + 600 + (isOneBurst ? 0 : clusterMs + READING_MS));
    if (isOneBurst) expect(sentences.length, steps).toBeLessThanOrEqual(1);
    for (const { ms } of sentences.slice(0, -1)) expect(ms, steps).toBeGreaterThanOrEqual(800);
  }

  #add(): Promise<void> {
    const thing = this.#dice.pick(['web', 'web', 'api', 'db'] as const);
    return this.#click(`add ${thing}`, undefined, () => addThing(this.#session, thing));
  }

  #type(): void {
    const line = this.#dice.pick(COMMANDS);
    this.steps.push(`  ${line}`);
    type(this.#session, `${line}\n`);
  }

  /** A command that only reads is answered in the past, and changes neither the run nor the moment. */
  async #lookBack(): Promise<void> {
    const session = this.#session;
    session.source.pause();
    seek(session, session.mirror.now - this.#dice.pick([10, 2_000]));
    await pass(500);
    if (!isInPast(session)) return;
    const place = (): unknown[] => [session.mirror.branch, session.mirror.now, isInPast(session)];
    const before = place();
    type(session, 'kubectl get nodes\n');
    await pass(100);
    expect(place(), this.#story).toEqual(before);
    expect(terminalsStore(session).getState().shown?.text, this.#story).toMatch(/\$ kubectl get nodes\n.+\n/);
  }

  /** Nobody is shown as served by a cluster that no request has tried since it was broken. */
  async #breakWhilePaused(): Promise<void> {
    const { source, mirror } = this.#session;
    source.pause();
    await pass(0);
    const target = this.#dice.pick(['kind-worker', 'kind-worker2']);
    if (!mirror.machine(target)?.powered) return;
    const { error } = await source.input({ act: 'inject', fault: { kind: 'node-power-off', target } });
    await pass(0);
    for (const { served } of error ? [] : mirror.users)
      if (served?.percent === 100) expect(served.isOutdated, this.#story).toBe(true);
  }

  async #clickSomething(): Promise<void> {
    const session = this.#session;
    const kind = this.#dice.pick(['Deployment', 'Deployment', 'Service', 'Pod', 'Node']);
    const keys = session.mirror.keysOfKind(kind).filter((key) => !isSystemKey(key) && !key.endsWith('/kubernetes'));
    if (keys.length === 0) return;
    const key = this.#dice.pick(keys);
    const groups = this.#dice.pick([['change', 'restore'], ['traffic', 'connect'], ['break']] as const);
    const choices = choicesFor(session, { type: 'object', key }, groups).filter(
      (one) => 'acts' in one || one.line !== undefined || groups[0] === 'traffic',
    );
    const choice = choices.length > 0 ? this.#dice.pick(choices) : undefined;
    // Clicks on plus and minus add up, so the second does not do what it offered before the first.
    if (choice)
      await this.#click(`${key}: ${choice.id}`, /^scale /.test(choice.id) ? undefined : choice.line, choice.run);
  }

  async #run(): Promise<Run> {
    return (await this.#session.source.query({ ask: 'run', isQuick: true })) as Run;
  }

  /** One click is one action of the run, and the command that the page shows for it is the recorded one. */
  async #click(title: string, offered: string | undefined, run: () => void): Promise<void> {
    const session = this.#session;
    this.steps.push(`  ${title}`);
    const before = (await this.#run()).inputs.length;
    const wasInPast = isInPast(session);
    const input = vi.spyOn(session.source, 'input');
    run();
    const sent = input.mock.calls.map(([act, joins]) => ({ act: act as Act, joins }));
    input.mockRestore();
    await pass(0);
    const { inputs } = await this.#run();
    if (sent.length === 0) return expect(inputs, this.#story).toHaveLength(before);
    this.checked.clicks++;
    expect(
      sent.filter(({ joins }) => !joins),
      this.#story,
    ).toHaveLength(1);
    const recorded = inputs.slice(-sent.length).map((one) => one.input as Act);
    expect(recorded, this.#story).toEqual(sent.map(({ act }) => act));
    if (!wasInPast) expect(inputs, this.#story).toHaveLength(before + sent.length);
    const line = commandLineOfAll(recorded);
    if (offered !== undefined) expect(offered, this.#story).toBe(line);
    const isRefused = session.view.getState().refusal !== null;
    if (!isRefused) expect(lastActStore(session).getState().last?.line ?? '', this.#story).toBe(line);
  }

  /** As after the first visit, whose stories are not told again. */
  async #startAnew(): Promise<void> {
    const { mirror } = this.#session;
    const { run } = mirror;
    tellSince(this.#session, mirror.now);
    createCluster(this.#session, { seed: 1, workers: 2 }, { playing: true, speed: 'story' });
    for (let tries = 0; mirror.run === run && tries < 1_000; tries++) await pass(10);
  }

  async #reload(): Promise<void> {
    const run = await this.#run();
    const digest = isInPast(this.#session) ? undefined : realCluster().digest();
    this.leave();
    this.#session = this.#open();
    let isLoaded = false;
    void loadRun(this.#session, run).then(() => {
      isLoaded = true;
    });
    for (let tries = 0; !isLoaded && tries < 1_000; tries++) await pass(1);
    if (digest !== undefined) expect(realCluster().digest(), this.#story).toBe(digest);
    this.#session.source.play();
  }

  /** The last step counts as read at once, which gives the diagnosis its turn as early as it can have one. */
  #said(): readonly Said[] {
    const session = this.#session;
    const isRead = progressIn(session) === 'shown' && !hasNextBeat(session.story.getState());
    return [saidIn(session, { hasDiagnosis: true }), saidIn(session, { hasDiagnosis: true, isRead })];
  }

  /** Every sentence holds at the moment that is shown. */
  async #read(): Promise<void> {
    const { mirror, playback } = this.#session;
    expect(playback.getState().stopped, this.#story).toBeUndefined();
    // The page moves only a story on that it knows, so the clock would stand still.
    expect(this.#session.story.getState().told, this.#story).toEqual(playback.getState().told);
    for (const said of this.#said()) {
      if (said.voice === 'step' && progressIn(this.#session) === 'shown') {
        this.checked.sentences++;
        const claims = CHECKS[said.beat.fact.say](
          said.beat.fact as never,
          new Observer(shownWith(realCluster(), said.beat), said.beat),
        );
        const wrong = claims.filter(([told, found]) => told !== found);
        expect(wrong, `${JSON.stringify(said.beat.fact)} at ${mirror.now} ms ${this.#story}`).toEqual([]);
      }
      for (const { of, fact } of said.voice === 'finding' ? said.finding.symptoms : []) {
        const users = mirror.users.find(({ name }) => of === `${USERS} ${name}`);
        if (fact.say === 'app-answers') expect(fact.percent, this.#story).toBe(users?.served?.percent);
      }
    }
    this.#readHistory();
    const outdated = this.#outdatedVerdict();
    if (outdated === undefined) return;
    await pass(LAG_MS);
    expect(this.#outdatedVerdict(), this.#story).not.toBe(outdated);
  }

  /** No step is dated after the act that ended its story, and a recovery is dated soon after the last failure. */
  #readHistory(): void {
    const { story, mirror } = this.#session;
    const steps = historyOf(story.getState());
    for (const { fact, date, at, since } of steps) {
      const next = steps.find((step) => step.since > since);
      expect(at, `${fact.say} ${this.#story}`).toBeLessThanOrEqual(next?.since ?? at);
      if (fact.say !== 'requests-healed' || at !== mirror.now) continue;
      const answered = mirror.users.flatMap(({ seconds }) => seconds.filter((second) => second.at < date));
      const failed = answered.findLast((second) => unansweredOf(second) > 0);
      expect(date - (failed?.at ?? date), this.#story).toBeLessThan(RECOVERY_MS);
    }
  }

  #outdatedVerdict(): string | undefined {
    const said = this.#said().at(-1);
    if (said?.voice !== 'finding' && said?.voice !== 'calm') return undefined;
    this.checked.sentences++;
    const ids = realCluster()
      .diagnosis()
      .findings.map(({ id }) => id);
    if (said.voice === 'calm') return ids.length > 0 ? `calm beside ${ids}` : undefined;
    return ids.includes(said.finding.id) ? undefined : said.finding.id;
  }
}

const SEEDS = Array.from({ length: bySuite({ ci: 1, long: 4 }) }, (_, i) => (SEED - 1) * 1_000 + i + 1);

it.each(SEEDS)(
  'clicks are recorded as shown, and every sentence holds: seed %i',
  { timeout: 120_000 },
  async (seed) => {
    const person = new Person(seed);
    try {
      await pass(100);
      for (let i = 0; i < bySuite({ ci: 12, long: 50 }); i++) await person.act();
    } finally {
      person.leave();
      await pass(0);
      vi.clearAllTimers();
    }
    expect(person.checked.clicks).toBeGreaterThan(0);
    expect(person.checked.sentences).toBeGreaterThan(0);
  },
);

it.each(SEEDS.filter((seed) => seed % 2 === 1))(
  'a story is never much slower than the cluster, and its bar is neither blank nor flickers: seed %i',
  { timeout: 120_000 },
  async (seed) => {
    const person = new Person(seed);
    try {
      await pass(500);
      // Many random actions are refused or only read, and have no story.
      for (let i = 0; i < 60 && (i < bySuite({ ci: 4, long: 16 }) || person.checked.stories <= 2); i++)
        await person.actAndWatch();
    } finally {
      person.leave();
      await pass(0);
      vi.clearAllTimers();
    }
    expect(person.checked.stories).toBeGreaterThan(2);
  },
);

it('the suggestions follow the app that was last touched', { timeout: 120_000 }, async () => {
  const session = createSession(createWorkerSource());
  session.source.freePlay?.(true, true);
  followEngine(session);
  createCluster(session, { seed: 1, workers: 2 }, { playing: true, speed: 'story' });
  const after = async (line: string): Promise<string> => {
    type(session, `${line}\n`);
    await pass(6_000);
    return suggestionsFor(session).find(({ id }) => id === 'connect')?.label ?? '';
  };
  try {
    await pass(500);
    await after('kubectl create deployment shop --image=nginx');
    expect(await after('kubectl create deployment own --image=nginx')).toContain('own');
    expect(await after('kubectl expose deployment shop --port=80')).toContain('shop');
    expect(await after('kubectl delete pods -l app=own')).toContain('own');
    expect(await after('kubectl get pods')).toContain('own');
    expect(await after('kubectl create deployment cache --image=redis')).toContain('own');
  } finally {
    session.close();
    await pass(0);
    vi.clearAllTimers();
  }
});
