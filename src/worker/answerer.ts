import { Consequences, type Moment } from '../engine/cluster.ts';
import { HIDDEN_TERMINAL } from '../model/laptop.ts';
import type { Act } from '../model/protocol/act.ts';
import type { Answer, StandingAnswer } from '../model/protocol/answer.ts';
import type { History } from '../runs/history/history.ts';
import { startOfLastAction } from '../runs/history/last-action.ts';
import type { RecordedInput } from '../runs/history/playhead.ts';
import type { Clock } from './playback/real-time.ts';
import { sliceOf } from './slice.ts';

/** So many of the reader's latest inputs can be answered, as after an undo. */
const MOST_KEPT = 16;
/** So many actions may keep their copies of the cluster: a change, and a command that reads while it is worked out. */
const MOST_UNDER_WAY = 2;
/** An action whose inputs lie further apart, as in a shell in a container, takes too long to run again for a story. */
const BRIEF_MS = 1_000;
/** The story of chaos has no end. */
const MOST_STEPS = 60;

/** What answering needs of the host. */
interface AnswererHost {
  readonly clock: Clock;
  post(standing: StandingAnswer): void;
  /** Without a story that is being told, the steps travel with the answer. */
  tellsStories(): boolean;
  /** False if a script that answers need has failed to arrive. */
  hasScripts(): boolean;
  /** Whether another page leads this one, and has an answer to its last action. */
  isLedToAnswer(): boolean;
}

/**
 * Decides which action's answer stands at the moment that is shown, works it out, and tells the page whenever that
 * changes. The acts of a lesson or a loaded run get no answer.
 */
export class Answerer {
  /** The page shows answers. */
  isOn = false;
  private readonly host: AnswererHost;
  /** The cluster just before each input. */
  private readonly moments = new Map<RecordedInput, Moment>();
  /** By the last input of their action. */
  private readonly known = new Map<RecordedInput, Consequences>();
  private job: Consequences | undefined;
  /** A story may be waiting for its answer, so this is finished even if the page no longer shows answers. */
  private shared: Consequences | undefined;
  private posted: readonly unknown[] = [];

  constructor(host: AnswererHost) {
    this.host = host;
  }

  /** Call it before an act is entered, and what it returns afterwards. */
  expect(history: History, act: Act): () => void {
    const isOwn = !('terminal' in act && act.terminal === HIDDEN_TERMINAL);
    const moment = isOwn && !history.isLarge ? history.cluster.moment() : undefined;
    return () => {
      const input = history.entered.at(-1);
      if (moment && input) keep(this.moments, input, moment, MOST_KEPT);
    };
  }

  /** Another run. */
  forget(): void {
    this.moments.clear();
    this.known.clear();
    this.shared = undefined;
  }

  /** The story that begins at that time, if it is that of an action which gets an answer. */
  storyFrom(history: History, since: number): Consequences | undefined {
    const { inputs } = history.script;
    const isOwn = inputs.at(-1)?.at === since && !this.host.isLedToAnswer();
    this.shared = isOwn ? this.consequencesOf(history, inputs.length) : undefined;
    return this.shared;
  }

  get isBusy(): boolean {
    return this.job !== undefined;
  }

  /** Works for a moment, after which the worker has time for its frames. */
  work(history: History): void {
    if (this.job !== undefined) sliceOf(finishing(this.job), this.host.clock);
    this.follow(history);
  }

  /** Call it whenever the inputs up to the shown moment may have changed. */
  follow(history: History | undefined): void {
    this.job = undefined;
    const standing = history && this.standingIn(history);
    const { answer, isWhole, failure } = standing ?? {};
    const beats = this.host.tellsStories() || !standing || !isFinished(standing) ? undefined : standing.beats;
    const news = answer || failure ? [answer, isWhole, beats, failure] : [];
    if (news.length === this.posted.length && news.every((one, i) => one === this.posted[i])) return;
    this.posted = news;
    this.host.post({ answer: answer && isWhole ? saidBy(answer, standing?.endsAt ?? 0) : answer, beats, failure });
  }

  /** A command that only reads leaves the answer to the action before it standing. Also chooses the next job. */
  private standingIn(history: History): Consequences | undefined {
    if (!this.isOn && this.shared?.isDecided === false) this.job = this.shared;
    const { inputs } = history.script;
    let end = history.enteredCount;
    // A longer walk would push the action that is being worked on out of those that are kept.
    for (let left = MOST_KEPT; left > 0; left--, end = startOfLastAction(inputs, end)) {
      const found = this.consequencesOf(history, end);
      if (found === undefined) return undefined;
      if (found.answer?.onlyReads) continue;
      if (!isFinished(found)) this.job ??= found;
      const mayOnlyRead = !found.isDecided && !found.isChange && isOfLaptop(inputs[end - 1] as RecordedInput);
      if (!mayOnlyRead) return found;
    }
    return undefined;
  }

  /** Those of the action that ends just before this index of the branch's inputs. */
  private consequencesOf(history: History, end: number): Consequences | undefined {
    const { inputs } = history.script;
    const last = inputs[end - 1];
    if (last === undefined || !this.isOn || history.isLarge) return undefined;
    const action = inputs.slice(Math.max(0, startOfLastAction(inputs, end)), end);
    const [first] = action as [RecordedInput];
    const moment = this.moments.get(first);
    if (action.every(isOfUsers) || (moment === undefined && !this.host.isLedToAnswer())) return undefined;
    const known = this.known.get(last);
    if (known !== undefined) return known;
    const found = new Consequences({
      since: last.at,
      isBrief: last.at - first.at <= BRIEF_MS,
      record: (audience) => {
        if (!this.host.hasScripts()) throw new Error('a script has not arrived');
        return history.cluster.answerTo(action, moment ?? history.momentBefore(first), audience);
      },
      copy: () => history.ahead(last.at).copy,
    });
    keep(this.known, last, found, 2 * MOST_KEPT);
    for (const old of [...this.known.values()].slice(0, -MOST_UNDER_WAY)) old.dropCopies();
    return found;
  }
}

function keep<Value>(kept: Map<RecordedInput, Value>, input: RecordedInput, value: Value, most: number): void {
  kept.set(input, value);
  for (const old of [...kept.keys()].slice(0, -most)) kept.delete(old);
}

const isFinished = ({ isDecided, isWhole, beats }: Consequences): boolean =>
  isDecided && (isWhole || beats.length >= MOST_STEPS);

function* finishing(job: Consequences): Generator<void, void> {
  for (; !isFinished(job) && !job.answer?.onlyReads; yield) job.goOnALittle();
}

/** The clock does not run on for what comes after the story's end, such as a rollout's deadline. */
const saidBy = (answer: Answer, end: number): Answer => ({
  ...answer,
  clauses: answer.clauses.map((clause) => ({ ...clause, at: Math.min(clause.at, end) })),
});

const isOfUsers = ({ input }: RecordedInput): boolean => input.act === 'ask' || input.act === 'stopAsking';

const isOfLaptop = ({ input }: RecordedInput): boolean => 'terminal' in input || input.act === 'saveFile';
