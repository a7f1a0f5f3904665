/** One run of an action in a copy of the cluster, from which both its story and its answer are derived. */
import type { Answer } from '../../model/protocol/answer.ts';
import { AFTERWORDS, type Beat, ENDINGS } from '../../model/protocol/story.ts';
import { stopIfPartMissed } from '../kernel/parts.ts';
import type { AnswerWork, Audience, Onlooker } from './answer/answer.ts';
import { isIn } from './story/categories.ts';
import { type Foresight, Lookahead, type StoryCopy } from './story/lookahead.ts';

/** An answer dates a write when etcd commits it, and a story when etcd reports it. */
const REPORTED_MS = 5;
const MESSAGES_AT_ONCE = 50;

/** The action, and how to run it. Each function may be called more than once. */
interface Action {
  /** The time of its last act. */
  readonly since: number;
  /** Otherwise the story does not wait until the recording has come to the last act, and has a copy of its own. */
  readonly isBrief: boolean;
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
    return { work: undefined, story: storyOf(this.action.copy()), isAlone: true };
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
    const onChange = (): void => {
      this.isChange = true;
    };
    if (!this.action.isBrief) return { ...this.alone(), work: this.action.record({ onChange }) };
    const onlooker: Onlooker = {
      begin: (copy) => {
        pass.story = storyOf(copy);
      },
      see: (message, happenings) => {
        this.count?.();
        return pass.story?.follow(message, happenings) === true;
      },
      watchesUsers: () => pass.story?.watchesUsers !== false,
      takeOver: (witness) => {
        if (pass.story) pass.story.witness = witness;
        pass.isAlone = true;
      },
    };
    const pass: Pass = { work: this.action.record({ onlooker, onChange }) };
    return pass;
  }

  private collect(story: Lookahead | undefined): void {
    if (story === undefined || this.isWhole) return;
    const { beats, end } = story;
    const { answer, failure } = this;
    const idle = failure ? [] : idleEndOf(story);
    const isFinal = end !== undefined && (idle.length === 0 || answer !== undefined);
    const length = idle.find((place) => !(answer && leadsTo(answer, beats[place] as Beat))) ?? beats.length;
    if (length > this.beats.length) this.beats = beats.slice(0, length);
    // A story's end takes back the changes that its last step sums up.
    if (isFinal) this.changes.length = 0;
    for (const at of story.changes.slice(this.changes.length)) this.changes.push(at);
    if (isFinal) this.end = length === beats.length ? story.endsAt : this.endsAt;
  }
}

const storyOf = (copy: StoryCopy): Lookahead => new Lookahead(copy, 'gist', Number.POSITIVE_INFINITY, true);

/** A story does not end on routine or on a deadline. These are the places of such steps that nothing but a summary follows. */
function idleEndOf({ beats, hasOverlap }: Lookahead): number[] {
  // The answer is to the last action only, and says nothing of what an earlier one has left unfinished.
  const isIdle = ({ fact }: Beat): boolean => isIn('deadline', fact.say) || (isIn('routine', fact.say) && !hasOverlap);
  const last = beats.findLastIndex((beat) => !isIdle(beat) && !sumsUp(beat));
  return beats.flatMap((beat, place) => (place > last && isIdle(beat) ? place : []));
}

const sumsUp = ({ fact }: Beat): boolean => AFTERWORDS.has(fact.say) || ENDINGS.has(fact.say);

function leadsTo({ from: first, clauses }: Answer, { fact, from, laterMs = 0, messages }: Beat): boolean {
  const begins = Math.max(from + laterMs, messages[0]?.sentAt ?? 0);
  return isIn('routine', fact.say) && begins <= Math.max(first, ...clauses.map(({ at }) => at)) + REPORTED_MS;
}
