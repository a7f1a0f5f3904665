import { Queue } from '../../../../client/queue.ts';
import { runFromPayload, runToPayload } from '../../../../runs/file/run-file.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { isExercise } from '../../../lessons/guide/in-frame.ts';
import { lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { call } from '../../../session/calls.ts';
import type { Session } from '../../../session/session.ts';
import { when } from '../../../session/when.ts';
import type { EmbedOptions } from '../options.ts';
import type { Bookmark } from '../player-api.ts';
import { openLessonShow } from './lesson-show.ts';
import { openRunShow, showFromNow } from './run-show.ts';
import { isStory, type Show, showingStore } from './show.ts';

interface Directing {
  readonly show: Show;
  /** Whose story it is: the author's, or that of an act by the reader or by the page around. */
  readonly teller: 'author' | 'reader' | 'page';
}

export async function openDirector(session: Session, options: EmbedOptions, bookmark?: Bookmark): Promise<Director> {
  if (bookmark?.run === undefined)
    return new Director(session, options, { show: await openStory(session, options, bookmark), teller: 'author' });
  const run = await runFromPayload(bookmark.run);
  const show = await openRunShow(session, run, { ...options, from: undefined, to: undefined }, bookmark);
  return new Director(session, options, { show, teller: 'reader' });
}

async function openStory(session: Session, options: EmbedOptions, bookmark: Bookmark | undefined): Promise<Show> {
  if (options.run === undefined) return openLessonShow(session, options, bookmark);
  return openRunShow(session, await runFromPayload(options.run), options, bookmark);
}

/** Changes between the author's story and the engine's narration of what somebody else does. */
export class Director {
  readonly store: ReturnType<typeof createImmerStore<Directing>>;
  readonly #session: Session;
  readonly #options: EmbedOptions;
  /** The stop at which the lesson was left. */
  #left: Bookmark | undefined;
  /** A second press waits until the first one has its story. */
  readonly #presses = new Queue();

  constructor(session: Session, options: EmbedOptions, first: Directing) {
    this.#session = session;
    this.#options = options;
    this.store = createImmerStore(first);
  }

  get show(): Show {
    return this.store.getState().show;
  }

  /** An act is a move towards a goal or a task. Anywhere else it begins a story of its own. */
  act(teller: 'reader' | 'page', send: () => void): Promise<void> {
    return this.#presses.add(async () => {
      const session = this.#session;
      await when(lessonStore(session), ({ isBusy }) => !isBusy);
      const state = lessonStore(session).getState();
      if (isExercise(stopOf(state))) return send();
      if (state.lesson !== undefined) this.#left = { at: state.index };
      const { only } = session.direction.getState();
      this.store.setState({ teller });
      this.show.close();
      // The picture keeps its parts, so that nothing moves from under the reader's finger.
      if (teller === 'reader') session.direction.setState({ only });
      // Acts of the same instant make one story, which would begin with the earlier act again.
      if (teller === 'reader' && session.story.getState().story?.since === session.mirror.now)
        await call(session, 'run', 'pass', session.mirror.now + 1);
      send();
      this.store.setState({ show: await showFromNow(session, this.show.title) });
      if (teller === 'page') return;
      // The engine tells an act's first step by itself, and asking for it as well would skip it.
      if (isStory(session) && session.story.getState().beat === undefined)
        showingStore(session).setState({ isPlaying: true });
      else this.show.setPlaying(true);
    });
  }

  /** Drops what others have done, and stands where the author's story, or the stop that was left, begins. */
  returnToStory(): Promise<void> {
    return this.#presses.add(async () => {
      if (this.store.getState().teller === 'author') return;
      const session = this.#session;
      this.show.setPlaying(false);
      this.show.close();
      session.view.setState({ selection: null, refusal: null });
      this.store.setState({ show: await openStory(session, this.#options, this.#left), teller: 'author' });
    });
  }

  async restart(): Promise<void> {
    if (this.store.getState().teller !== 'reader') return this.show.restart();
    await this.returnToStory();
    this.show.setPlaying(true);
  }

  async bookmark(): Promise<Bookmark | undefined> {
    const { show, teller } = this.store.getState();
    if (teller !== 'reader') return teller === 'author' ? show.bookmark() : undefined;
    const run = await this.#session.source.query({ ask: 'run', isQuick: true });
    // A run that is too large for a payload starts again.
    return runToPayload({ ...run, name: show.title }).then(
      (payload) => ({ ...show.bookmark(), run: payload }),
      () => undefined,
    );
  }
}
