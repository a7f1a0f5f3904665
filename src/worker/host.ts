import { type ClusterOptions, createCluster, type Outcome } from '../engine/cluster.ts';
import { part, stopIfPartMissed } from '../engine/kernel/parts.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import type { CompareWith } from '../model/protocol/comparison.ts';
import type { Start } from '../model/protocol/playback.ts';
import type { BeatWanted } from '../model/protocol/story.ts';
import type { RunRecord } from '../model/runs/run.ts';
import { DEFAULT_CLUSTER } from '../model/runs/run-start.ts';
import type { History } from '../runs/history/history.ts';
import { runOf } from '../runs/saving/run-of.ts';
import { Answerer } from './answerer.ts';
import { BridgeClients } from './bridge-clients.ts';
import type { SideBySide } from './comparison/side-by-side.ts';
import { Detours } from './detours.ts';
import { Follower } from './follower.ts';
import { Forecaster } from './forecaster.ts';
import { ShownRun } from './frames/shown-run.ts';
import { FreePlay } from './free-play.ts';
import { Opening, sentenceOf } from './opening.ts';
import { download as fromScripts, PartLoader } from './parts.ts';
import { LongTasks } from './playback/long-tasks.ts';
import { Player } from './playback/player.ts';
import type { Clock } from './playback/real-time.ts';
import { answerQuery } from './queries.ts';
import { Timekeeper } from './timekeeper.ts';

/** Any other message comes from the user, and ends the following of another page. A picture sets its pace by itself. */
const WHILE_LED: ReadonlySet<ToWorker['type']> = new Set([
  'follow',
  'query',
  'visible',
  'inspect',
  'oneByOne',
  'speed',
  'detour',
  'freePlay',
  'answers',
  'forecast',
]);

const ANSWER_PARTS = ['answers', 'diagnosis'] as const;

type Post = (message: FromWorker) => void;

/**
 * Runs a cluster for one page: it passes each message to the part that handles it. The same code runs in a worker and,
 * when there is none, in the page's own thread.
 */
export class Host {
  private readonly post: Post;
  private readonly clock: Clock;
  private readonly shown: ShownRun;
  private readonly opening: Opening;
  private readonly longTasks: LongTasks;
  private readonly time: Timekeeper;
  private readonly parts: PartLoader;
  private readonly player = new Player(
    (part) => this.post({ type: 'story', run: this.shown.number, ...part }),
    () => this.post({ type: 'declined', why: 'nothingAhead' }),
  );
  private readonly bridgeClients: BridgeClients;
  private readonly detours: Detours;
  private readonly freePlay: FreePlay;
  private readonly forecaster: Forecaster;
  private readonly answerer: Answerer;
  private comparison: SideBySide | undefined;
  private follower: Follower | undefined;
  private options: ClusterOptions = {};

  /**
   * `outlives`: a component that fails is started again. Without it the engine stops there, which is what
   * tests want, and all its parts have to be loaded.
   */
  constructor(post: Post, clock: Clock, { outlives = false, download = fromScripts } = {}) {
    const { player } = this;
    this.post = post;
    this.clock = clock;
    this.forecaster = new Forecaster(clock, (report) => post({ type: 'forecast', ...report }));
    this.answerer = new Answerer({
      clock,
      post: (standing) => post({ type: 'answered', ...standing }),
      tellsStories: () => player.speed === 'story' || this.follower !== undefined,
      hasScripts: () => !ANSWER_PARTS.some((name) => this.parts.hasFailed(name)),
      isLedToAnswer: () => this.follower?.isAnswered === true,
    });
    this.parts = new PartLoader({
      download,
      receive: (message) => this.receive(message),
      wake: () => this.time.plan(),
      onMissing: () => post({ type: 'scriptMissing' }),
    });
    this.longTasks = new LongTasks(clock, post, (message) => this.receive(message));
    this.shown = new ShownRun({
      post,
      prepare: (history) => this.answerer.follow(history),
      playback: (history) => (this.follower ?? player).playback(history),
      decorate: (frame) => this.bridgeClients.slowReplay.over(frame),
    });
    this.opening = new Opening({
      clock,
      post,
      outlives,
      longTasks: this.longTasks,
      speed: () => player.speed,
      begin: (history, start, record) => this.begin(history, start, record),
    });
    this.time = new Timekeeper(clock, {
      shown: this.shown,
      opening: this.opening,
      longTasks: this.longTasks,
      parts: this.parts,
      player,
      answerer: this.answerer,
      forecaster: this.forecaster,
      comparison: () => this.comparison,
      follower: () => this.follower,
      onError: (error) => this.stop(error),
    });
    this.detours = new Detours({
      shown: this.shown,
      player,
      post,
      receive: (message) => this.receive(message),
      show: () => this.show(),
    });
    this.freePlay = new FreePlay({ shown: this.shown, player, post, show: () => this.show() });
    this.bridgeClients = new BridgeClients({
      detours: this.detours,
      clock,
      player,
      history: () => this.shown.history,
      returnToNewest: () => {
        this.shown.history?.seek(Number.MAX_VALUE);
        this.show();
      },
      work: (run) => this.time.work(run),
      tell: (piece) => post({ type: 'visited', ...piece }),
    });
    player.isVisited = () => this.bridgeClients.haveTime;
    player.story.answers = this.answerer;
    player.hasCountdowns = () => this.freePlay.isOn;
    player.hasBursts = () => this.freePlay.hasBursts;
  }

  receive(message: ToWorker): void {
    if (this.parts.holds(message)) return;
    try {
      this.parts.attempt(() => this.handle(message), message);
    } catch (error) {
      this.stop(error);
    }
  }

  private handle(message: ToWorker): void {
    if (this.longTasks.holds(message) || this.detours.holds(message)) return;
    if (!WHILE_LED.has(message.type)) this.follower = undefined;
    const { shown, opening, player } = this;
    const { history } = shown;
    switch (message.type) {
      case 'create':
        opening.create(message);
        break;
      case 'expect':
        this.parts.fetchAhead(message.parts);
        opening.expect(message);
        break;
      case 'cancel':
        this.cancel();
        break;
      case 'inspect':
        shown.inspect(message.nodes);
        break;
      case 'input':
        if (history !== undefined && !this.freePlay.prepare(history, message)) break;
        // The act may miss a part after it has been recorded, and is then received again.
        shown.wholly(() => this.input(message));
        break;
      case 'undo':
        if (history !== undefined) this.undo(history);
        break;
      case 'freePlay':
        this.freePlay.set(message.isOn, message.isBrisk === true);
        break;
      case 'answers':
        this.answerer.isOn = message.isOn;
        break;
      case 'forecast':
        this.forecaster.receive(message);
        break;
      case 'forward':
        if (history !== undefined) player.forward(history, message.by);
        break;
      case 'play':
        player.play();
        // Between two steps of a story no tick follows, and the page has to know that it may ask for the next one.
        if (history !== undefined && !player.isGoing(history)) shown.publish();
        break;
      case 'pause':
        if (history !== undefined) player.stopHurrying(history);
        player.pause();
        shown.publish();
        break;
      case 'answerCommand':
        if (history !== undefined) player.answerCommand(history, message.terminal);
        break;
      case 'speed':
        player.setSpeed(message.speed, history);
        shown.publish();
        break;
      case 'step':
        this.step(message.component);
        break;
      case 'advance':
        if (history !== undefined) this.advance(history, message.ms);
        break;
      case 'tell':
        player.story.tell(message.telling, history);
        break;
      case 'oneByOne':
        player.teller.isOneByOne = message.isOn;
        break;
      case 'beat':
        this.tellBeat(message.to, message.still === true);
        break;
      case 'runUntilIdle':
        if (history !== undefined) player.teller.rush(history);
        break;
      case 'visible':
        this.time.isVisible = message.visible;
        break;
      case 'seek':
        if (history === undefined) break;
        this.freePlay.catchUp(history);
        this.longTasks.seek(history, message.at, message.branch, (record) => this.show(record));
        break;
      case 'detour':
        this.freePlay.noteDetour(message.order);
        this.detours.receive(message.order);
        break;
      case 'renameBranch':
        history?.tree.rename(message.branch, message.name);
        shown.tellHistory();
        break;
      case 'deleteBranch':
        history?.tree.remove(message.branch);
        shown.tellHistory();
        break;
      case 'load':
        opening.load(message.run, message.resumePoint);
        break;
      case 'compare':
        this.compare(message.what);
        break;
      case 'follow':
        player.pause();
        this.follower ??= new Follower({
          story: player.story,
          create: (options, choices) => this.begin(opening.historyOf(createCluster(options, choices))),
          show: () => this.show(),
        });
        this.follower.hear(message.lead, message.run);
        break;
      case 'visit':
        this.bridgeClients.receive(message.visit);
        break;
      case 'query': {
        const { freePlay, options } = this;
        // The reader has opened a terminal, and its first command is not to wait for a download.
        if (history !== undefined && message.query.ask === 'terminal') this.parts.fetchAhead(['terminal']);
        const answer = answerQuery(message.query, { shown, player, freePlay, options });
        stopIfPartMissed();
        this.post({ type: 'answer', id: message.id, answer });
        break;
      }
    }
    this.time.plan();
  }

  private input({ id, input, still, joins }: Extract<ToWorker, { type: 'input' }>): void {
    const { history } = this.shown;
    let isAnswered = false;
    const reply = (outcome: Outcome): void => {
      isAnswered = true;
      this.post({ type: 'inputDone', id, ...outcome });
    };
    if (history === undefined) {
      reply({ error: { message: 'there is no cluster' } });
      return;
    }
    const noteEntered = this.answerer.expect(history, input);
    const isNew = history.input(input, reply, joins);
    if (isNew === undefined) return;
    noteEntered();
    if (this.answerer.isOn) this.parts.fetchAhead(ANSWER_PARTS);
    const isHurried = this.freePlay.hurries(history, input);
    if (!isHurried && joins === false && this.player.isInStory) this.player.interrupt(history, () => isAnswered);
    else this.player.begin(history, still);
    this.bridgeClients.wake();
    if (isNew) this.shown.tellHistory(history.branch);
    history.cluster.publish();
  }

  /** In a run that was resumed, the moment before the last change may have to be replayed first. */
  private undo(history: History): void {
    const at = history.lastChangeAt;
    const undo = (): void => this.freePlay.undo(history);
    if (at !== undefined && history.isFar(at)) this.longTasks.replay(history.approachInSteps(at), undo);
    else undo();
  }

  // --- which run is shown ----------------------------------------------------------------------------------------

  /** Shows another run in the place of this one. Without `start` it is played as this one was. */
  private begin(history: History, start?: Start, record?: RunRecord): History {
    const before = this.shown.history;
    if (start !== undefined) {
      this.player.playing = start.playing;
      this.player.setSpeed(start.speed, undefined);
    }
    this.options = history.cluster.options;
    this.shown.replace(history);
    this.player.story.forget();
    this.answerer.forget();
    this.freePlay.noteDetour(undefined);
    this.compare(null);
    this.show(record);
    this.freePlay.showLastResult();
    before?.tree.close();
    return history;
  }

  /** The history has come to another cluster. */
  private show(record?: RunRecord): void {
    const { history } = this.shown;
    this.player.results.forget();
    if (history !== undefined) this.player.findStory(history);
    this.shown.show(record);
  }

  /** What was shown before goes on. If there was nothing, the default cluster takes the place. */
  private cancel(): void {
    const { longTasks, opening, shown } = this;
    if (!longTasks.isBusy && !opening.isLoading) return;
    // This may miss a part, so it comes before anything has changed.
    const fallback = shown.history ? undefined : createCluster(DEFAULT_CLUSTER);
    this.post({ type: 'making' });
    longTasks.end(() =>
      fallback ? this.begin(opening.historyOf(fallback), { playing: true, speed: 'story' }) : this.show(),
    );
    opening.cancelLoading();
  }

  /** Puts another cluster beside the shown one, on the same clock; null: no longer. */
  private compare(what: CompareWith | null): void {
    this.comparison?.end();
    this.comparison = undefined;
    const { shown, options } = this;
    if (what === null || shown.history === undefined) return;
    const stage = { post: this.post, now: () => this.clock.now(), nextEpoch: () => shown.nextEpoch() };
    try {
      this.comparison = part('comparison').begin(shown.history, options, what, stage);
    } catch (error) {
      stopIfPartMissed();
      this.post({ type: 'compared', error: sentenceOf(error) });
    }
  }

  /** We are wrong: an honest simulator stops, says where, and offers the run. */
  private stop(error: unknown): void {
    this.player.pause();
    this.post({ type: 'stopped', message: sentenceOf(error), run: runOf(this.shown.history, this.options) });
    this.shown.close();
    this.answerer.follow(undefined);
    this.longTasks.end();
  }

  // --- time ------------------------------------------------------------------------------------------------------

  private step(component: string | undefined): void {
    const { player, shown } = this;
    player.playing = false;
    if (shown.history === undefined) return;
    player.step(shown.history, component);
    shown.tellHistory();
  }

  private advance(history: History, ms: number): void {
    const to = history.cluster.now + ms;
    this.player.pause();
    this.longTasks.start({
      goOn: (stop) => {
        const hasArrived = history.advanceTo(to, stop);
        // A replay of the past arrives at the newest moment first.
        const left = to - history.cluster.now;
        if (!hasArrived || left >= 1) return { of: 'time', all: ms, done: ms - left };
        return () => {
          this.player.findStory(history);
          this.shown.publish();
        };
      },
    });
  }

  /** Forward time moves to a beat; back it is shown where it was when all of the beat had happened. */
  private tellBeat(to: BeatWanted, isStill: boolean): void {
    const { history } = this.shown;
    const { story, teller } = this.player;
    if (history === undefined || ((to === 'next' || to === 'onward') && this.bridgeClients.haveTime)) return;
    if (to === 'onward') {
      // The page's timer may have run out just as the story went on, and it runs during a countdown too.
      if (!teller.isGoingOn && !this.player.isCountingDown) this.player.goOn(history, 1, isStill);
      return;
    }
    if (to === 'skip') {
      this.player.skipWait(history, isStill);
      return;
    }
    teller.noteStepping();
    const earlier = to === 'next' ? undefined : teller.earlier(to);
    if (earlier !== undefined)
      this.longTasks.seek(history, earlier.at, undefined, () => {
        this.show();
        story.standAt(earlier.place);
        history.cluster.publish();
      });
    else if (to === 'next') teller.goOn(1, isStill);
    else if (to !== 'previous') teller.goOn(to - story.place, isStill);
  }
}
