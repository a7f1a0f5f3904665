import type { Run } from '../../../../worker/protocol.ts';
import { cluster } from '../../../session/cluster.ts';
import { connectEngine } from '../../../session/connect.ts';
import { loadRun } from '../../../session/load-run.ts';
import { playback } from '../../../session/playback.ts';
import { nextBeat, story } from '../../../session/story.ts';
import { when } from '../../../session/when.ts';
import type { EmbedOptions } from '../options.ts';
import { TEXT } from '../text.ts';
import type { Bookmark } from './player.ts';
import { type Show, showing } from './show.ts';

/** Replays a run, and stands before the first beat after `from`. */
export async function openRunShow(run: Run, options: EmbedOptions, bookmark: Bookmark | undefined): Promise<Show> {
  const from = options.from === undefined ? (run.inputs[0]?.at ?? 0) : timeIn(run, options.from);
  const to = options.to === undefined ? Number.POSITIVE_INFINITY : timeIn(run, options.to);
  if (to < from) throw new Error(TEXT.endsBeforeStart);
  connectEngine({ playing: false, speed: options.speed });
  const shown = bookmark?.at ?? from;
  // The last story goes on beyond the moment at which the run was saved.
  await loadRun(shown > run.until.at ? { ...run, until: { ...run.until, at: shown }, shown } : { ...run, shown });
  return new RunShow(run, from, to);
}

/** What follows from an act that the page around has just sent. */
export async function showFromNow(name: string): Promise<Show> {
  const run = await cluster().query({ ask: 'run', isQuick: true });
  return new RunShow({ ...run, name }, run.inputs.at(-1)?.at ?? 0, Number.POSITIVE_INFINITY);
}

function timeIn({ until }: Run, seconds: string | number): number {
  const last = Math.ceil(until.at / 1000);
  if (!(Number(seconds) >= 0 && Number(seconds) <= last)) throw new Error(TEXT.noSecond(`${seconds}`, last));
  return Math.min(Number(seconds) * 1000, until.at);
}

const isStory = (): boolean => playback.getState().speed === 'story';

/** A fault's first beat takes no time: it is told as soon as the story is known, and must not be passed. */
async function tellFirstBeat(): Promise<void> {
  const heardAll = (): Promise<unknown> => cluster().query({ ask: 'run', isQuick: true });
  await heardAll();
  await when(story, ({ told, story: present }) => told === undefined || present !== undefined);
  await heardAll();
  if (story.getState().beat === undefined) nextBeat();
}

class RunShow implements Show {
  readonly title: string;
  readonly #run: Run;
  readonly #from: number;
  readonly #to: number;
  /** The moments of the beats that were shown. */
  readonly #seen = new Set<number>();
  readonly #unsubscribe: readonly (() => void)[];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(run: Run, from: number, to: number) {
    this.title = run.name === 'main' ? TEXT.aRun : run.name;
    this.#run = run;
    this.#from = from;
    this.#to = to;
    this.#unsubscribe = [
      playback.subscribe(() => this.#update()),
      story.subscribe(({ beat }, before) => {
        this.#update();
        if (beat === before.beat || beat === undefined) return;
        this.#seen.add(beat.to);
        this.#goOnInTime();
      }),
    ];
    this.#update();
  }

  setPlaying(isPlaying: boolean): void {
    showing.setState({ isPlaying });
    if (!isStory()) cluster()[isPlaying ? 'play' : 'pause']();
    else if (isPlaying && story.getState().beat === undefined) this.next();
    else this.#goOnInTime();
  }

  next(): void {
    if (showing.getState().isOver) return;
    if (!isStory()) cluster().step();
    else if (story.getState().beat === undefined) void tellFirstBeat();
    else nextBeat();
  }

  previous(): void {
    const at = this.#before();
    if (at >= this.#from) cluster().seek(at);
  }

  seek(to: string | number): void {
    cluster().seek(Math.min(Math.max(timeIn(this.#run, to), this.#from), this.#to));
  }

  restart(): void {
    cluster().seek(this.#from);
    if (isStory()) void tellFirstBeat();
  }

  bookmark(): Bookmark {
    return { at: story.getState().beat?.to ?? playback.getState().frameNow };
  }

  close(): void {
    clearTimeout(this.#timer);
    for (const stop of this.#unsubscribe) stop();
  }

  #before(): number {
    const { at } = this.bookmark();
    const known = [...this.#seen, ...story.getState().list.map((told) => told.at)];
    return Math.max(...known.filter((one) => one < at));
  }

  /** When the next beat is complete or the next story begins; undefined when nothing follows. */
  #nextAt(): number | undefined {
    const { story: present, told } = story.getState();
    const { frameNow } = playback.getState();
    const beat = told && present?.beats[told.beat + 1];
    if (beat !== undefined) return beat.to;
    if (told !== undefined && !present?.isWhole) return frameNow;
    return this.#run.inputs.find(({ at }) => at > (present?.since ?? frameNow) && at < this.#to)?.at;
  }

  #update(): void {
    const { frameNow, playing } = playback.getState();
    const nextAt = isStory() ? this.#nextAt() : frameNow;
    const isOver = nextAt === undefined || nextAt > this.#to;
    if (isOver && playing) this.setPlaying(false);
    showing.setState({ isOver, hasPrevious: this.#before() >= this.#from });
  }

  #goOnInTime(): void {
    clearTimeout(this.#timer);
    if (showing.getState().isPlaying) this.#timer = setTimeout(() => this.next(), story.getState().standsMs);
  }
}
