import { toPayload } from '../../../../runs/file/payload.ts';
import { tagOf } from '../../../../words/languages.ts';
import { loadFile } from '../../../kit/load-file.ts';
import { type EmbedOptions, linkOf } from '../options.ts';
import { readPicture, type Still } from '../picture.ts';
import type { Bookmark, Player } from '../player-api.ts';
import { type Poster, posterOf } from '../poster/poster.ts';
import { type FrameWords, frameWords } from '../poster/words.ts';
import { type Command, heightFor } from '../protocol.ts';
import { showAccent, showTheme } from './colours.ts';
import { firstPicture, plainPicture } from './first-picture.ts';
import { isPlayerOutdated, loadPlayer } from './load-player.ts';
import { listenToPage, tellNeighbours, tellPage } from './page-line.ts';

/** How much of the frame has to be on the screen for time to run in it. */
const SEEN = 0.1;

/** What a frame remembers of itself while it has no engine. */
interface Rested {
  /** The frame keeps the height that its player had, so that the page around it does not jump. */
  readonly isAsking?: boolean;
  readonly picture: Still;
  readonly bookmark?: Bookmark;
  /** It has only left its build for a newer one, and goes on at once. */
  readonly goesOn?: boolean;
}

/** Shows the still picture of an embed, and plays it when it is asked to. */
export async function openFrame(asked: EmbedOptions): Promise<void> {
  let options = asked;
  document.documentElement.lang = tagOf(options.lang);
  showTheme(options.theme, options.background);
  if (options.accent !== undefined) showAccent(options.accent);
  addEventListener('hashchange', () => location.reload());
  const rested = takeRested();
  if (options.lang !== 'en') await loadFile(`./languages/${options.lang}-embed.js`).catch(() => {});
  try {
    if (options.yaml !== undefined) options = { ...options, lesson: await toPayload(options.yaml, 'lesson') };
    new Frame(options, rested ?? { picture: await firstPicture(options) }).open(
      rested ? rested.goesOn === true : options.autoplay,
    );
  } catch (error) {
    new Frame(options, { picture: plainPicture() }).open(false).fail(error);
  }
}

/** A window's name outlives a reload, also in a sandbox, where nothing can be stored. */
const restedName = (): string => `orrery ${location.href} `;

function takeRested(): Rested | undefined {
  if (!window.name.startsWith(restedName())) return undefined;
  const { picture, bookmark, isAsking, goesOn, name } = JSON.parse(window.name.slice(restedName().length));
  window.name = name;
  return { picture: readPicture(picture), bookmark, isAsking, goesOn };
}

class Frame {
  readonly #options: EmbedOptions;
  readonly #first: Rested;
  readonly #words: FrameWords;
  readonly #poster: Poster;
  #starting: Promise<Player> | undefined;
  #player: Player | undefined;
  /** When it was started; of two embeds the later one keeps its engine. */
  #since = 0;
  #isOnScreen = true;
  #height = 0;

  constructor(options: EmbedOptions, first: Rested) {
    this.#options = options;
    this.#first = first;
    this.#words = frameWords();
    this.#poster = posterOf({
      picture: first.picture,
      words: this.#words,
      hasSentence: options.caption,
      button: first.bookmark === undefined ? this.#words.play : this.#words.goOn,
      link: linkOf(options),
      problems: options.problems,
      onPlay: () => this.#obey({ command: 'play' }),
      onPress: (id) => {
        // An impatient second press would undo the first.
        if (this.#starting === undefined) this.#withPlayer((player) => player.press(id));
      },
      onCancel: () => this.#obey({ command: 'rest' }),
    });
  }

  open(playsWhenSeen: boolean): this {
    document.body.append(this.#poster.element);
    listenToPage(this.#options.allow, (command) => this.#obey(command));
    addEventListener('resize', () => this.#tellHeight());
    const observer = new IntersectionObserver(
      (entries) => {
        this.#isOnScreen = (entries.at(-1)?.intersectionRatio ?? 0) >= SEEN;
        this.#player?.see(this.#isOnScreen);
        if (playsWhenSeen && this.#isOnScreen && this.#since === 0) this.#obey({ command: 'play' });
      },
      { threshold: [0, SEEN] },
    );
    observer.observe(document.body);
    this.#obey({ command: 'hello' });
    return this;
  }

  fail(error: unknown): void {
    const message = this.#words.notShown((error as Error).message.replace(/\.$/, ''));
    this.#starting = undefined;
    this.#poster.fail(message);
    tellPage({ event: 'error', message });
  }

  #obey(said: Command): void {
    if (said.command === 'hello') {
      tellPage({ event: 'ready', title: this.#first.picture.title });
      this.#height = 0;
      this.#tellHeight();
    } else if (said.command === 'theme') showTheme(said.theme, said.background);
    else if (said.command === 'rest') void this.#rest(said.since ?? Number.POSITIVE_INFINITY);
    else if (said.command !== 'pause' || this.#starting !== undefined) this.#withPlayer((player) => player.obey(said));
  }

  #withPlayer(use: (player: Player) => void): void {
    this.#starting ??= this.#start();
    this.#starting.then(use, async (error) => {
      // A cache may answer the reload with the same page again.
      if (!this.#first.goesOn && (await isPlayerOutdated())) await this.#reload(true);
      else this.fail(error);
    });
  }

  async #start(): Promise<Player> {
    this.#since = Date.now() + Math.random();
    tellNeighbours(this.#since);
    tellPage({ event: 'start', since: this.#since });
    this.#poster.wait();
    const openPlayer = await loadPlayer(this.#options).catch(() => Promise.reject(new Error(this.#words.notLoaded)));
    const { bookmark } = this.#first;
    const player = await openPlayer({
      options: this.#options,
      bookmark,
      tell: tellPage,
      progress: this.#poster.progress,
      updates: { isOutdated: isPlayerOutdated, reload: () => void this.#reload(true) },
    });
    this.#poster.element.remove();
    this.#player = player;
    player.see(this.#isOnScreen);
    this.#tellHeight();
    return player;
  }

  /** Loading itself anew is the one way to give back all memory, the worker's and React's. */
  async #rest(since: number): Promise<void> {
    if (this.#starting === undefined || this.#since >= since) return;
    this.#starting = undefined;
    await this.#reload(false);
  }

  async #reload(goesOn: boolean): Promise<void> {
    const place = (await this.#player?.place()) ?? this.#first;
    // Several commands may have waited for the same player.
    if (window.name.startsWith(restedName())) return;
    window.name = restedName() + JSON.stringify({ ...place, isAsking: this.#isAsking, goesOn, name: window.name });
    location.reload();
  }

  get #isAsking(): boolean {
    return (this.#player ?? this.#first).isAsking === true;
  }

  #tellHeight(): void {
    const height = heightFor(innerWidth, this.#isAsking);
    if (height !== this.#height) tellPage({ event: 'height', height });
    this.#height = height;
  }
}
