import type { Outcome } from '../engine/cluster.ts';
import { type ClusterOptions, type Crash, createCluster, type SimulatedCluster } from '../engine/cluster.ts';
import { isLarge, MOST_WORKERS, speedFor, workersOf } from '../model/sizes.ts';
import { answerOf } from './answers.ts';
import { BridgeClients } from './bridge-clients.ts';
import { Follower } from './follower.ts';
import { History } from './history.ts';
import { serveLesson } from './lessons/serve.ts';
import { LongTasks } from './long-tasks.ts';
import { type ClusterOrder, Making } from './making.ts';
import { PageObjects } from './page-objects.ts';
import { Player, TICK_MS } from './player.ts';
import type { CompareWith, FromWorker, Query, QueryAnswers, Run, RunRecord, ToWorker } from './protocol.ts';
import type { Clock } from './real-time.ts';
import { type Recorder, recordOf } from './recorder.ts';
import { actsOf, runOf, wholeRunOf } from './run-of.ts';
import { Loading } from './runs/loading.ts';
import { SideBySide } from './side-by-side.ts';
import { SpareCluster } from './spare-cluster.ts';

/** Real time of one tick that counts at most: a machine that was asleep does not catch up. */
const MAX_TICK_MS = 100;
/** Processor time of one tick, so that inputs are heard even while the engine is busy. */
const BUDGET_MS = 24;
/** How often the budget is looked at. */
const CHECK_EVERY = 64;

/** Any other message comes from the user, and ends the following of another page. */
const WHILE_LED: ReadonlySet<ToWorker['type']> = new Set(['follow', 'query', 'visible', 'inspect']);

type Post = (message: FromWorker) => void;

/**
 * Runs a cluster for one page: turns real time into virtual time, inputs into acts, and what changed into frames. The
 * same code runs in a worker and, when there is none, in the page's own thread.
 */
export class Host {
  private readonly post: Post;
  private readonly clock: Clock;
  private readonly outlives: boolean;
  /** Crashes that the page knows of: in a replay they happen again. */
  private readonly knownCrashes = new Set<string>();
  private history: History | undefined;
  private comparison: SideBySide | undefined;
  private loading: { readonly replay: Loading; readonly record: Recorder } | undefined;
  private readonly longTasks: LongTasks;
  /** Whether the last tick has used all its processor time. */
  private isBehind = false;
  private readonly spare = new SpareCluster();
  private inspected: readonly string[] = [];
  /** Only for a large cluster. */
  private pageObjects: PageObjects | undefined;
  /** How often a cluster was made or loaded. */
  private run = 0;
  /** What of the history's changes the page knows. */
  private told = -1;
  private options: ClusterOptions = {};
  private epoch = 0;
  private visible = true;
  private readonly player = new Player((part) => this.post({ type: 'story', run: this.run, ...part }));
  private readonly bridgeClients: BridgeClients;
  private follower: Follower | undefined;
  private lastTick = 0;
  private ticking = false;
  private unobserve: (() => void) | undefined;

  /** `outlives`: a component that fails is started again. Without it the engine stops there, which is what tests want. */
  constructor(send: Post, clock: Clock, { outlives = false } = {}) {
    this.post = send;
    this.clock = clock;
    this.outlives = outlives;
    this.longTasks = new LongTasks(clock, send, (message) => this.receive(message));
    this.bridgeClients = new BridgeClients({
      clock,
      player: this.player,
      history: () => this.history,
      returnToNewest: () => this.seek(Number.MAX_VALUE),
      work: (run) => this.work(run),
      tell: (piece) => send({ type: 'visited', ...piece }),
    });
    this.player.isVisited = () => this.bridgeClients.haveTime;
  }

  receive(message: ToWorker): void {
    try {
      this.handle(message);
    } catch (error) {
      this.stop(error);
    }
  }

  private handle(message: ToWorker): void {
    if (this.longTasks.holds(message)) return;
    if (!WHILE_LED.has(message.type)) this.follower = undefined;
    switch (message.type) {
      case 'create':
        this.make(message, (history) => {
          this.player.playing = message.playing;
          this.player.setSpeed(message.speed, undefined);
          this.begin(history);
        });
        break;
      case 'expect':
        this.spare.make(message.options);
        break;
      case 'cancel':
        this.cancel();
        break;
      case 'inspect':
        this.inspected = message.nodes;
        if (this.pageObjects !== undefined) this.cluster?.publish();
        break;
      case 'input':
        this.input(message);
        break;
      case 'play':
        this.player.play();
        break;
      case 'pause':
        this.player.pause();
        this.cluster?.publish();
        break;
      case 'speed':
        this.player.setSpeed(message.speed, this.history);
        this.cluster?.publish();
        break;
      case 'step':
        this.step(message.component);
        break;
      case 'tell':
        this.player.story.tell(message.telling, this.history);
        break;
      case 'beat':
        this.tellBeat(message.to, message.still === true);
        break;
      case 'runUntilIdle':
        if (this.history !== undefined) this.player.story.rush(this.history);
        break;
      case 'visible':
        this.visible = message.visible;
        break;
      case 'seek':
        if (this.pageObjects === undefined) this.seek(message.at, message.branch);
        else this.seekSlowly(message.at, message.branch);
        break;
      case 'renameBranch':
        this.history?.rename(message.branch, message.name);
        this.tellHistory();
        break;
      case 'deleteBranch':
        this.history?.remove(message.branch);
        this.tellHistory();
        break;
      case 'load':
        this.load(message.run);
        break;
      case 'compare':
        this.compare(message.what);
        break;
      case 'follow':
        this.player.pause();
        this.follower ??= new Follower({
          story: this.player.story,
          create: (options, choices) => this.begin(this.historyOf(createCluster(options, choices))),
          show: () => this.show(),
        });
        this.follower.hear(message.lead, message.run);
        break;
      case 'visit':
        this.bridgeClients.receive(message.visit);
        break;
      case 'query':
        this.post({
          type: 'answer',
          id: message.id,
          answer: this.answer(message.query),
        });
        break;
    }
    this.keepTicking();
  }

  private answer(query: Query): QueryAnswers[keyof QueryAnswers] {
    const { history } = this;
    if (history === undefined) return null;
    if (query.ask === 'acts') return actsOf(query, `${this.run}/${history.branch}`, history);
    if (query.ask !== 'lesson')
      return (
        answerOf(query, history.cluster, (isQuick, sight) =>
          (isQuick ? runOf : wholeRunOf)(history, this.options, sight),
        ) ?? null
      );
    const reply = serveLesson(query, history, this.player);
    this.tellHistory();
    return reply;
  }

  /** A small cluster is made at once, and a large one between ticks. */
  private make(order: ClusterOrder, done: (history: History) => void): void {
    const { options, choices, pods } = order;
    this.loading = undefined;
    if (workersOf(options) > MOST_WORKERS) throw new RangeError(`the page holds at most ${MOST_WORKERS} workers`);
    if (isLarge(options) || pods) this.longTasks.start(new Making(order, (cluster) => this.historyOf(cluster), done));
    else this.longTasks.end(() => done(this.historyOf(this.spare.take(options, choices))));
  }

  /** What was shown before goes on. If there was nothing, the default cluster takes the place. */
  private cancel(): void {
    if (!this.longTasks.isBusy && this.loading === undefined) return;
    this.loading = undefined;
    this.post({ type: 'making' });
    this.longTasks.end(() => (this.history ? this.show() : this.begin(this.historyOf(createCluster({ seed: 1 })))));
  }

  /** Shows another run in the place of this one. */
  private begin(history: History, record?: RunRecord): History {
    const before = this.history;
    this.history = history;
    this.options = history.cluster.options;
    this.pageObjects = isLarge(this.options) ? new PageObjects() : undefined;
    this.loading = undefined;
    this.player.story.forget();
    this.stopComparing();
    this.run++;
    this.told = -1;
    this.show(record);
    before?.close();
    return history;
  }

  private historyOf(cluster: SimulatedCluster): History {
    this.knownCrashes.clear();
    return new History(cluster, () => this.clock.now(), this.outlives ? (crash) => this.crashed(crash) : undefined);
  }

  private crashed({ address, at, error }: Crash): void {
    const key = `${address} ${at}`;
    if (this.knownCrashes.has(key)) return;
    this.knownCrashes.add(key);
    this.post({ type: 'crashed', fact: { say: 'model-failed', who: address }, error });
  }

  private get cluster(): SimulatedCluster | undefined {
    return this.history?.cluster;
  }

  // --- time ------------------------------------------------------------------------------------------------------

  private get moving(): boolean {
    if (this.longTasks.isBusy || this.loading !== undefined || this.comparison?.isBehind) return true;
    return this.history !== undefined && this.visible && (this.follower?.isBusy || this.player.isGoing(this.history));
  }

  private keepTicking(): void {
    if (this.ticking || !this.moving) return;
    this.ticking = true;
    this.lastTick = this.clock.now();
    const isAlone = this.loading === undefined && this.comparison === undefined && this.follower === undefined;
    const restMs = isAlone && this.history !== undefined ? this.player.tickMs(this.history) : TICK_MS;
    const hasNoRest = this.longTasks.isBusy || this.loading !== undefined || (this.pageObjects && this.isBehind);
    this.clock.after(hasNoRest ? 0 : restMs, () => this.tick());
  }

  private tick(): void {
    this.ticking = false;
    if (!this.moving) return;
    const real = Math.min(this.clock.now() - this.lastTick, MAX_TICK_MS);
    this.work((stop) => {
      if (this.longTasks.isBusy) this.longTasks.goOn(stop);
      else if (this.loading !== undefined) this.loadOn();
      else if (this.comparison?.isBehind) this.comparison.follow(stop, this.player.playing);
      else (this.follower?.isBusy ? this.follower : this.player).advance(this.history as History, real, stop);
    });
  }

  private work(run: (stop: () => boolean) => void): void {
    try {
      run(this.budget());
      this.tellHistory();
    } catch (error) {
      this.stop(error);
      return;
    }
    this.keepTicking();
  }

  /** Says true when this tick has had its processor time. */
  private budget(): () => boolean {
    const deadline = this.clock.now() + BUDGET_MS;
    let count = 0;
    this.isBehind = false;
    return () => {
      const isOver = ++count % CHECK_EVERY === 0 && this.clock.now() > deadline;
      this.isBehind ||= isOver;
      return isOver;
    };
  }

  private step(component: string | undefined): void {
    const { history, player } = this;
    player.playing = false;
    if (history === undefined) return;
    player.step(history, component);
    this.tellHistory();
  }

  /** Forward time moves to a beat; back it is shown where it was when all of the beat had happened. */
  private tellBeat(to: 'next' | 'previous' | number, isStill: boolean): void {
    const { history } = this;
    const { story } = this.player;
    if (history === undefined || (to === 'next' && this.bridgeClients.haveTime)) return;
    const earlier = to === 'next' ? undefined : story.earlier(to);
    if (earlier !== undefined) {
      history.seek(earlier.at);
      this.show();
      story.standAt(earlier.place);
      history.cluster.publish();
    } else if (to === 'next') story.goOn(1, isStill);
    else if (to !== 'previous') story.goOn(to - story.told, isStill);
  }

  // --- inputs ----------------------------------------------------------------------------------------------------

  private input({ id, input, still }: Extract<ToWorker, { type: 'input' }>): void {
    const { history } = this;
    const reply = (outcome: Outcome): void => this.post({ type: 'inputDone', id, ...outcome });
    if (history === undefined) {
      reply({ error: { message: 'there is no cluster' } });
      return;
    }
    const isNew = history.input(input, reply);
    if (isNew === undefined) return;
    this.player.begin(history, still);
    this.bridgeClients.wake();
    if (isNew) this.tellHistory(history.branch);
    history.cluster.publish();
  }

  // --- the past --------------------------------------------------------------------------------------------------

  private seek(at: number, branch?: number): void {
    const { history } = this;
    if (history === undefined) return;
    history.seek(at, branch);
    this.show();
  }

  private seekSlowly(at: number, branch?: number): void {
    const goOn = this.history?.seekInSteps(at, branch);
    if (goOn === undefined) return;
    this.longTasks.start({
      goOn: (stop) => {
        const done = goOn(stop);
        return done === undefined ? () => this.show() : { of: 'time', all: 100, done };
      },
    });
  }

  /** Branches and kept moments, when there is something new to say of them. */
  private tellHistory(begun?: number): void {
    const { history } = this;
    if (history === undefined || (this.told === history.changes && begun === undefined)) return;
    this.told = history.changes;
    this.post({ type: 'history', history: { ...history.view(), ...(begun !== undefined && { begun }) } });
  }

  /** From now on frames are of the cluster that the history has come to, beginning with all there is. */
  private show(record?: RunRecord): void {
    const { history } = this;
    if (history === undefined) return;
    this.unobserve?.();
    const epoch = ++this.epoch;
    const { cluster } = history;
    this.player.findStory(history);
    let first = record;
    this.unobserve = cluster.observe(
      (frame) => {
        const newest = Math.max(history.newest, frame.now);
        const place = { run: this.run, branch: history.branch, newest, fresh: !history.isReplaying };
        const message = {
          type: 'frame',
          epoch,
          frame: this.bridgeClients.slowReplay.over(this.pageObjects?.reduce(frame) ?? frame),
          playback: {
            ...(this.follower ?? this.player).playback(this.history as History),
            ...(cluster.isFull && { isFull: true }),
          },
          place,
        } as const;
        this.post(first === undefined ? message : { ...message, record: first });
        first = undefined;
      },
      () => this.inspected,
    );
    cluster.publish();
    this.tellHistory();
  }

  /** Puts another cluster beside the shown one, on the same clock; null: no longer. */
  private compare(what: CompareWith | null): void {
    this.stopComparing();
    const { history, options } = this;
    if (what === null || history === undefined) return;
    const stage = { post: this.post, now: () => this.clock.now(), nextEpoch: () => ++this.epoch };
    try {
      this.comparison = SideBySide.begin(history, options, what, stage);
      this.keepTicking();
    } catch (error) {
      this.post({ type: 'compared', error: sentenceOf(error) });
    }
  }

  private stopComparing(): void {
    this.comparison?.end();
    this.comparison = undefined;
  }

  private load(run: Run): void {
    try {
      this.make({ options: run.options, choices: run.choices }, (history) => {
        this.loading = { replay: new Loading(run, history), record: recordOf(history.cluster) };
      });
    } catch (error) {
      const message = `the cluster of this run cannot be made: ${sentenceOf(error)}`;
      this.post({ type: 'loaded', name: run.name, error: message });
    }
  }

  /** Some of the way through the run that is being loaded. */
  private loadOn(): void {
    const { loading } = this;
    if (loading === undefined) return;
    const { replay, record } = loading;
    const { run, history } = replay;
    try {
      const done = replay.goOn(this.budget());
      if (done !== undefined) {
        this.post({ type: 'loading', done });
        return;
      }
    } catch (error) {
      this.loading = undefined;
      this.post({ type: 'loaded', name: run.name, error: sentenceOf(error) });
      return;
    }
    this.loading = undefined;
    const report = replay.report();
    history.rename(history.branch, run.name);
    if (run.shown !== undefined) history.seek(run.shown);
    this.player.playing = false;
    this.player.setSpeed(speedFor(run.options, this.player.speed), undefined);
    this.begin(history, record.take());
    this.post({ type: 'loaded', name: run.name, ...report });
  }

  /** We are wrong: an honest simulator stops, says where, and offers the run. */
  private stop(error: unknown): void {
    this.player.pause();
    this.post({ type: 'stopped', message: sentenceOf(error), run: runOf(this.history, this.options) });
    this.history?.close();
    this.history = undefined;
    this.longTasks.end();
  }
}

const sentenceOf = (error: unknown): string =>
  error instanceof Error ? `${error.name}: ${error.message}` : String(error);
