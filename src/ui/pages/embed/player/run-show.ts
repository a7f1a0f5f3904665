import type { Run } from '../../../../model/runs/run.ts';
import { stepperOf } from '../../../session/calls.ts';
import { loadRun } from '../../../session/load-run.ts';
import type { Session } from '../../../session/session.ts';
import { nextBeat, onceRead } from '../../../session/story.ts';
import { when } from '../../../session/when.ts';
import type { EmbedOptions } from '../options.ts';
import type { Bookmark } from '../player-api.ts';
import { TEXT } from '../text.ts';
import { isStory, type Show, showingStore } from './show.ts';

/** Replays a run, and stands before the first beat after `from`. */
export async function openRunShow(
  session: Session,
  run: Run,
  options: EmbedOptions,
  bookmark: Bookmark | undefined,
): Promise<Show> {
  const from = options.from === undefined ? (run.inputs[0]?.at ?? 0) : timeIn(run, options.from);
  const to = options.to === undefined ? Number.POSITIVE_INFINITY : timeIn(run, options.to);
  if (to < from) throw new Error(TEXT.endsBeforeStart);
  session.source.speed(options.speed);
  const shown = bookmark?.at ?? from;
  // The last story goes on beyond the moment at which the run was saved.
  await loadRun(
    session,
    shown > run.until.at ? { ...run, until: { ...run.until, at: shown }, shown } : { ...run, shown },
  );
  return new RunShow(session, run, from, to);
}

/** What follows from an act that the page around has just sent. */
export async function showFromNow(session: Session, name: string): Promise<Show> {
  const run = await session.source.query({ ask: 'run', isQuick: true });
  return new RunShow(session, { ...run, name }, run.inputs.at(-1)?.at ?? 0, Number.POSITIVE_INFINITY);
}

function timeIn({ until }: Run, seconds: string | number): number {
  const last = Math.ceil(until.at / 1000);
  if (!(Number(seconds) >= 0 && Number(seconds) <= last)) throw new Error(TEXT.noSecond(`${seconds}`, last));
  return Math.min(Number(seconds) * 1000, until.at);
}

/** A fault's first beat takes no time: it is told as soon as the story is known, and must not be passed. */
async function tellFirstBeat(session: Session): Promise<void> {
  const heardAll = (): Promise<unknown> => session.source.query({ ask: 'run', isQuick: true });
  await heardAll();
  await when(session.story, ({ told, story: present }) => told === undefined || present !== undefined);
  await heardAll();
  if (session.story.getState().beat === undefined) nextBeat(session);
}

class RunShow implements Show {
  private readonly session: Session;
  readonly title: string;
  readonly #run: Run;
  readonly #from: number;
  readonly #to: number;
  /** The moments of the beats that were shown. */
  readonly #seen = new Set<number>();
  readonly #unsubscribe: readonly (() => void)[];
  #stopWaiting: (() => void) | undefined;

  constructor(session: Session, run: Run, from: number, to: number) {
    this.session = session;
    this.title = run.name === 'main' ? TEXT.aRun : run.name;
    this.#run = run;
    this.#from = from;
    this.#to = to;
    this.#unsubscribe = [
      session.playback.subscribe(() => this.#update()),
      session.story.subscribe(({ beat }, before) => {
        this.#update();
        if (beat === before.beat || beat === undefined) return;
        this.#seen.add(beat.to);
        this.#goOnInTime();
      }),
    ];
    this.#update();
  }

  setPlaying(isPlaying: boolean): void {
    showingStore(this.session).setState({ isPlaying });
    if (!isStory(this.session)) this.session.source[isPlaying ? 'play' : 'pause']();
    else if (isPlaying && this.session.story.getState().beat === undefined) this.next();
    else this.#goOnInTime();
  }

  next(): void {
    if (showingStore(this.session).getState().isOver) return;
    if (!isStory(this.session)) this.session.source.step();
    else if (this.session.story.getState().beat === undefined) void tellFirstBeat(this.session);
    else nextBeat(this.session);
  }

  previous(): void {
    const at = this.#before();
    if (at >= this.#from) this.session.source.seek(at);
  }

  seek(to: string | number): void {
    this.session.source.seek(this.#within(timeIn(this.#run, to)));
  }

  goToStep(beat: number): void {
    const at = this.session.story.getState().story?.beats[beat]?.to;
    if (at !== undefined) void stepperOf(this.session).goTo(this.#within(at));
  }

  restart(): void {
    this.session.source.seek(this.#from);
    if (isStory(this.session)) void tellFirstBeat(this.session);
  }

  bookmark(): Bookmark {
    return { at: this.session.story.getState().beat?.to ?? this.session.playback.getState().frameNow };
  }

  close(): void {
    this.#stopWaiting?.();
    for (const stop of this.#unsubscribe) stop();
  }

  #within(at: number): number {
    return Math.min(Math.max(at, this.#from), this.#to);
  }

  #before(): number {
    const { at } = this.bookmark();
    const known = [...this.#seen, ...this.session.story.getState().list.map((told) => told.at)];
    return Math.max(...known.filter((one) => one < at));
  }

  /** When the next beat is complete or the next story begins; undefined when nothing follows. */
  #nextAt(): number | undefined {
    const { story: present, told } = this.session.story.getState();
    const { frameNow } = this.session.playback.getState();
    const beat = told && present?.beats[told.beat + 1];
    if (beat !== undefined) return beat.to;
    if (told !== undefined && !present?.isWhole) return frameNow;
    return this.#run.inputs.find(({ at }) => at > (present?.since ?? frameNow) && at < this.#to)?.at;
  }

  #update(): void {
    const { frameNow, playing } = this.session.playback.getState();
    const nextAt = isStory(this.session) ? this.#nextAt() : frameNow;
    const isOver = nextAt === undefined || nextAt > this.#to;
    if (isOver && playing) this.setPlaying(false);
    showingStore(this.session).setState({ isOver, hasPrevious: this.#before() >= this.#from });
  }

  #goOnInTime(): void {
    this.#stopWaiting?.();
    if (showingStore(this.session).getState().isPlaying) this.#stopWaiting = onceRead(this.session, () => this.next());
  }
}
