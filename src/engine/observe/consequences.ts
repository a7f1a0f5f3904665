/** One run of an action in a copy of the cluster, from which both its story and its answer are derived. */
import type { Answer } from '../../model/protocol/answer.ts';
import { AFTERWORDS, type Beat } from '../../model/protocol/story.ts';
import { stopIfPartMissed } from '../kernel/parts.ts';
import type { AnswerWork, Audience, Onlooker } from './answer/answer.ts';
import { type Foresight, Lookahead, type StoryCopy } from './story/lookahead.ts';

/** Components do these again and again for as long as a fault lasts. They are worth a step only if it leads somewhere. */
const ROUTINE: ReadonlySet<Beat['fact']['say']> = new Set(['parts-ended', 'parts-started', 'cut-off']);
/** An answer dates a write when etcd commits it, and a story when etcd reports it. */
const REPORTED_MS = 5;
const MESSAGES_AT_ONCE = 50;

/** The action, and how to run it. Each function may be called more than once. */
interface Action {
  /** The time of its last act. */
  readonly since: number;
  record(audience: Audience): AnswerWork;
  /** The cluster just after that act, for a story whose action gets no recording. */
  copy(): StoryCopy;
}

/** One attempt at the run. */
interface Pass {
  readonly work: AnswerWork | undefined;
  story?: Lookahead;
  /** Nothing but the story advances its copy. */
  isAlone?: true;
}

/** Steps are only ever added, so what the reader has seen never changes. */
export class Consequences implements Foresight {
  beats: readonly Beat[] = [];
  readonly changes: number[] = [];
  answer: Answer | undefined;
  /** The error of Orrery's own that has prevented the answer. */
  failure: string | undefined;
  /** The action is known to do more than read. */
  isChange = false;
  private readonly action: Action;
  private pass: Pass | undefined;
  /** When nothing is left to happen, once the story is whole. */
  private end: number | undefined;
  /** Hears of every message that the story sees. */
  private count: (() => void) | undefined;

  constructor(action: Action) {
    this.action = action;
  }

  get isWhole(): boolean {
    return this.end !== undefined;
  }

  get isDecided(): boolean {
    return this.answer !== undefined || this.failure !== undefined;
  }

  get endsAt(): number {
    return this.end ?? this.beats.at(-1)?.to ?? this.action.since;
  }

  get now(): number {
    const { story } = this.pass ?? {};
    return this.isWhole || story?.end ? Number.POSITIVE_INFINITY : (story?.now ?? this.action.since);
  }

  /** Works on the story. What only waits for the answer is left to `goOnALittle`. */
  goOn(stop: () => boolean): boolean {
    let isStopped = false;
    this.count = () => {
      isStopped ||= stop();
    };
    while (!this.isWhole && !isStopped && !this.pass?.story?.end) this.advance(true);
    return this.isWhole;
  }

  /** Works on the answer, and then on the rest of the story. */
  goOnALittle(): void {
    this.count = undefined;
    this.advance(this.isDecided);
  }

  /** Frees their memory. Whatever is still unknown then needs the run again. */
  dropCopies(): void {
    this.pass = undefined;
  }

  private advance(isForStory: boolean): void {
    let { pass } = this;
    // A generator that has thrown cannot go on. If a copy misses a part of the engine, the run begins again.
    this.pass = undefined;
    if (!pass?.isAlone || !isForStory) pass = this.isDecided ? this.alone() : this.record(pass);
    else this.lookOn(pass.story as Lookahead);
    this.collect(pass?.story);
    if (!this.isWhole || !this.isDecided) this.pass = pass;
  }

  private lookOn(story: Lookahead): void {
    let left = MESSAGES_AT_ONCE;
    story.goOn(() => {
      this.count?.();
      return --left <= 0;
    });
  }

  private alone(): Pass {
    return { work: undefined, story: new Lookahead(this.action.copy(), 'gist'), isAlone: true };
  }

  private record(begun: Pass | undefined): Pass | undefined {
    try {
      const pass = begun ?? this.begin();
      const step = pass.work?.next();
      if (step?.done) this.answer = step.value;
      return pass;
    } catch (error) {
      stopIfPartMissed();
      // Only a copy has failed, so the run itself goes on.
      this.failure = String(error);
      return undefined;
    }
  }

  private begin(): Pass {
    const onlooker: Onlooker = {
      begin: (copy) => {
        pass.story = new Lookahead(copy, 'gist');
      },
      see: (message) => {
        this.count?.();
        return pass.story?.see(message) === true;
      },
      takeOver: () => {
        pass.isAlone = true;
      },
    };
    const onChange = (): void => {
      this.isChange = true;
    };
    const pass: Pass = { work: this.action.record({ onlooker, onChange }) };
    return pass;
  }

  private collect(story: Lookahead | undefined): void {
    if (story === undefined || this.isWhole) return;
    const { beats, end } = story;
    const doubtful = story.hasOverlap || this.failure ? -1 : routineEndOf(beats);
    const isFinal = end !== undefined && (doubtful < 0 || this.answer !== undefined);
    const idle = isFinal && this.answer && doubtful >= 0 ? idleEndOf(beats, doubtful, this.answer) : doubtful;
    const length = idle < 0 ? beats.length : idle;
    if (length > this.beats.length) this.beats = beats.slice(0, length);
    // A story's end takes back the changes that its last step sums up.
    if (isFinal) this.changes.length = 0;
    for (const at of story.changes.slice(this.changes.length)) this.changes.push(at);
    if (isFinal) this.end = idle < 0 ? story.endsAt : this.endsAt;
  }
}

/** Where the routine steps begin that nothing but afterwords follows, or -1. */
function routineEndOf(beats: readonly Beat[]): number {
  const last = beats.findLastIndex(({ fact }) => !ROUTINE.has(fact.say) && !AFTERWORDS.has(fact.say));
  return beats.findIndex(({ fact }, place) => place > last && ROUTINE.has(fact.say));
}

/** Where those of them begin that come after all that the answer says, or -1. */
function idleEndOf(beats: readonly Beat[], first: number, answer: Answer): number {
  const lastAt = Math.max(answer.from, ...answer.clauses.map(({ at }) => at)) + REPORTED_MS;
  const begins = ({ from, laterMs = 0, messages }: Beat): number => Math.max(from + laterMs, messages[0]?.sentAt ?? 0);
  return beats.findIndex((beat, place) => place >= first && ROUTINE.has(beat.fact.say) && begins(beat) > lastAt);
}
