import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { indexOfStop } from '../../../../lessons/released/stop-names.ts';
import { PAGE_TRANSLATION } from '../../../../words/catalogue.ts';
import * as runner from '../../../lessons/player/runner.ts';
import { lessonOfAddress, releasedTextsOf, versionOfText } from '../../../lessons/player/source.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { closeLesson } from '../../../session/guide.ts';
import type { Session } from '../../../session/session.ts';
import { when } from '../../../session/when.ts';
import { type EmbedOptions, linkOf } from '../options.ts';
import type { Bookmark } from '../player-api.ts';
import { TEXT } from '../text.ts';
import { isStory, type Show, showingStore } from './show.ts';

const state = (session: Session) => lessonStore(session).getState();

/** Opens the lesson or the scenario, and stands before the stop `from`. */
export async function openLessonShow(
  session: Session,
  options: EmbedOptions,
  bookmark: Bookmark | undefined,
): Promise<Show> {
  const { seed, version, speed } = options;
  const found = await lessonOfAddress(new URL(linkOf(options), location.href).href, { isAgreed: true });
  if ('problem' in found) throw new Error(found.problem);
  const { source, id, release } = await withStops(found, [options.from ?? 1, options.to ?? 1]);
  await runner.openLesson(session, source, { id, release, seed, version, speed, auto: 'nothing' });
  const { lesson, problems } = state(session);
  if (lesson === undefined || problems.length > 0) throw new Error(problems[0]);
  const from = stopIn(lesson, options.from ?? 1);
  const to = stopIn(lesson, options.to ?? lesson.stops.length);
  if (to < from) throw new Error(TEXT.endsBeforeStart);
  await returnTo(session, bookmark ?? { at: from });
  return new LessonShow(session, lesson, from, to);
}

/** An embed that names a stop which one of our lessons has lost goes on playing that lesson as it was released. */
export async function withStops(
  found: { readonly source: Lesson | string; readonly id?: string },
  stops: readonly (string | number)[],
): Promise<typeof found & { readonly release?: string }> {
  const { source, id } = found;
  if (id === undefined || typeof source === 'string') return found;
  const lost = stops.filter((stop) => indexOfStop(source, stop) < 0);
  if (lost.length === 0) return found;
  for (const text of (await releasedTextsOf(id)).toReversed()) {
    // Stops are also found by their names in the page's language.
    for (const { name } of text.lesson.stops) {
      const own = text.phrases[name]?.[PAGE_TRANSLATION.code];
      if (own !== undefined) Object.assign(PAGE_TRANSLATION.phrases, { [name]: own });
    }
    if (lost.every((stop) => indexOfStop(text.lesson, stop) >= 0)) {
      const { lesson, release } = versionOfText(text);
      return { source: lesson, id, release };
    }
  }
  return found;
}

/** The index of a stop that is named, or counted from 1. */
function stopIn(lesson: Lesson, wanted: string | number): number {
  const index = indexOfStop(lesson, wanted);
  if (index < 0)
    throw new Error(
      TEXT.noStop(
        `${wanted}`,
        lesson.stops.map(({ name }) => name),
      ),
    );
  return index;
}

async function returnTo(session: Session, { at, beat }: Bookmark): Promise<void> {
  if (at > 0 || state(session).phase !== 'before') await runner.goTo(session, at);
  if (beat === undefined) return;
  await runner.goToStep(session, beat);
  await when(lessonStore(session), (now) => now.beat !== undefined || now.phase !== 'playing');
}

const toldBeat = (session: Session): number => session.story.getState().told?.beat ?? -1;

class LessonShow implements Show {
  private readonly session: Session;
  readonly title: string;
  readonly #lesson: Lesson;
  readonly #from: number;
  readonly #to: number;
  readonly #unsubscribe: () => void;

  constructor(session: Session, lesson: Lesson, from: number, to: number) {
    this.session = session;
    this.title = lesson.title;
    this.#lesson = lesson;
    this.#from = from;
    this.#to = to;
    this.#unsubscribe = lessonStore(session).subscribe(() => this.#update());
    this.#update();
  }

  setPlaying(isPlaying: boolean): void {
    showingStore(this.session).setState({ isPlaying });
    this.#update();
  }

  next(): void {
    const { isOver } = showingStore(this.session).getState();
    if (!isStory(this.session) && (isOver || state(this.session).phase === 'playing')) this.session.source.step();
    else if (!isOver) void runner.next(this.session);
  }

  previous(): void {
    const { index, phase } = state(this.session);
    const hasBeats = toldBeat(this.session) >= 0 && this.#lesson.stops[index]?.do !== undefined;
    const hasEarlierStep = phase === 'playing' ? toldBeat(this.session) > 0 : phase === 'reached' && hasBeats;
    if (hasEarlierStep) void runner.previousStep(this.session);
    else if (index > this.#from) void runner.previous(this.session);
    else this.restart();
  }

  seek(to: string | number, at?: 'start' | 'end'): void {
    const seeking = { index: Math.min(Math.max(stopIn(this.#lesson, to), this.#from), this.#to) };
    const showing = showingStore(this.session);
    showing.setState({ seeking });
    void runner.goTo(this.session, seeking.index, at === 'end' ? 'reached' : 'before').finally(() => {
      if (showing.getState().seeking === seeking) showing.setState({ seeking: undefined });
    });
  }

  goToStep(step: number): void {
    void runner.goToStep(this.session, step);
  }

  restart(): void {
    void runner.goTo(this.session, this.#from);
  }

  bookmark(): Bookmark {
    const { index, phase } = state(this.session);
    return phase === 'playing' && toldBeat(this.session) >= 0
      ? { at: index, beat: toldBeat(this.session) }
      : { at: index };
  }

  close(): void {
    this.#unsubscribe();
    closeLesson(this.session);
  }

  #update(): void {
    const { index, phase, auto } = state(this.session);
    const { isPlaying } = showingStore(this.session).getState();
    const isOver = index >= this.#to && phase === 'reached';
    showingStore(this.session).setState({ isOver, hasPrevious: index > this.#from || phase !== 'before' });
    const wanted = isPlaying && !isOver ? 'stops' : 'nothing';
    if (auto !== wanted) runner.setAuto(this.session, wanted);
    // At a fixed speed the cluster lives on after its story.
    if (isOver && !isStory(this.session)) this.session.source[isPlaying ? 'play' : 'pause']();
  }
}
