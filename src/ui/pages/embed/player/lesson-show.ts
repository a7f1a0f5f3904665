import type { Lesson } from '../../../../lessons/lesson.ts';
import * as runner from '../../../features/lesson/runner.ts';
import { lessonOfAddress } from '../../../features/lesson/source.ts';
import { lessonStore } from '../../../features/lesson/store.ts';
import { cluster } from '../../../session/cluster.ts';
import { playback } from '../../../session/playback.ts';
import { goToBeat, previousBeat, story } from '../../../session/story.ts';
import { when } from '../../../session/when.ts';
import { type EmbedOptions, linkOf } from '../options.ts';
import { TEXT } from '../text.ts';
import type { Bookmark } from './player.ts';
import { type Show, showing } from './show.ts';

const state = lessonStore.getState;

/** Opens the lesson or the scenario, and stands before the stop `from`. */
export async function openLessonShow(options: EmbedOptions, bookmark: Bookmark | undefined): Promise<Show> {
  const { seed, speed } = options;
  const found = await lessonOfAddress(new URL(linkOf(options), location.href).href);
  if ('problem' in found) throw new Error(found.problem);
  await runner.openLesson(found.source, { id: found.id, seed, speed, auto: 'nothing' });
  const { lesson, problems } = state();
  if (lesson === undefined || problems.length > 0) throw new Error(problems[0]);
  const from = stopIn(lesson, options.from ?? 1);
  const to = stopIn(lesson, options.to ?? lesson.stops.length);
  if (to < from) throw new Error(TEXT.endsBeforeStart);
  await returnTo(bookmark ?? { at: from });
  return new LessonShow(lesson, from, to);
}

/** The index of a stop that is named, or counted from 1. */
function stopIn({ stops }: Lesson, wanted: string | number): number {
  const index = stops.findIndex(({ name }, i) => name === wanted || i + 1 === Number(wanted));
  if (index < 0)
    throw new Error(
      TEXT.noStop(
        `${wanted}`,
        stops.map(({ name }) => name),
      ),
    );
  return index;
}

async function returnTo({ at, beat }: Bookmark): Promise<void> {
  if (at > 0 || state().phase !== 'before') await runner.goTo(at);
  if (beat === undefined) return;
  await runner.next();
  const hasBegun = when(story, (now) => now.beat !== undefined);
  await Promise.race([hasBegun, when(lessonStore, ({ phase }) => phase !== 'playing')]);
  goToBeat(beat);
}

const isStory = (): boolean => playback.getState().speed === 'story';
const toldBeat = (): number => story.getState().told?.beat ?? -1;

class LessonShow implements Show {
  readonly title: string;
  readonly #lesson: Lesson;
  readonly #from: number;
  readonly #to: number;
  readonly #unsubscribe: () => void;

  constructor(lesson: Lesson, from: number, to: number) {
    this.title = lesson.title;
    this.#lesson = lesson;
    this.#from = from;
    this.#to = to;
    this.#unsubscribe = lessonStore.subscribe(() => this.#update());
    this.#update();
  }

  setPlaying(isPlaying: boolean): void {
    showing.setState({ isPlaying });
    this.#update();
  }

  next(): void {
    const { isOver } = showing.getState();
    if (!isStory() && (isOver || state().phase === 'playing')) cluster().step();
    else if (!isOver) void runner.next();
  }

  previous(): void {
    const { index, phase } = state();
    const hasBeats = toldBeat() >= 0 && this.#lesson.stops[index]?.do !== undefined;
    if (phase === 'playing' && toldBeat() > 0) previousBeat();
    else if (phase === 'reached' && hasBeats) void returnTo({ at: index, beat: toldBeat() });
    else if (index > this.#from) void runner.previous();
    else this.restart();
  }

  seek(to: string | number): void {
    void runner.goTo(Math.min(Math.max(stopIn(this.#lesson, to), this.#from), this.#to));
  }

  restart(): void {
    void runner.goTo(this.#from);
  }

  bookmark(): Bookmark {
    const { index, phase } = state();
    return phase === 'playing' && toldBeat() >= 0 ? { at: index, beat: toldBeat() } : { at: index };
  }

  close(): void {
    this.#unsubscribe();
    runner.closeLesson();
  }

  #update(): void {
    const { index, phase, auto } = state();
    const { isPlaying } = showing.getState();
    const isOver = index >= this.#to && phase === 'reached';
    showing.setState({ isOver, hasPrevious: index > this.#from || phase !== 'before' });
    const wanted = isPlaying && !isOver ? 'stops' : 'nothing';
    if (auto !== wanted) runner.setAuto(wanted);
    // At a fixed speed the cluster lives on after its story.
    if (isOver && !isStory()) cluster()[isPlaying ? 'play' : 'pause']();
  }
}
