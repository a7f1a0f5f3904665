/** The offline copies, one cache for each build. A copy holds the files that the reader has used, unless it is whole. */
import type { NotKeptWords } from '../../loading/offline-messages.ts';
import { languageOfFile } from '../../loading/translated-files.ts';

export interface Build {
  readonly id: string;
  /** All that a copy may hold, by their paths in the site. */
  readonly files: readonly string[];
}

interface State {
  /** Set if the copy is whole: the languages that it has beside English. */
  readonly wholeIn?: readonly string[];
}

/** Not files of the site. */
const STATE = 'offline-state.json';
const WORDS = 'offline-words.json';
/** The copies that releases up to d65f34aa made have no state. They are whole, and have these languages. */
const RELEASED: State = { wholeIn: ['de', 'es'] };
/** A page that the reader has used needs the scripts of its own build, until it is opened again with a network. */
const EARLIER_COPIES_KEPT = 2;
const DOWNLOADS_AT_ONCE = 6;
const DOWNLOAD_PATIENCE_MS = 120_000;

/** An asset has its content's hash in its name. */
export const neverChanges = (file: string): boolean => file.startsWith('assets/');

export class Copies {
  readonly #build: Build;
  /** Several copies of Orrery may live below one origin. */
  readonly #prefix: string;
  readonly #own: string;
  /** By file: what is being written to this build's copy. */
  readonly #writes = new Map<string, Promise<void>>();
  /** By their languages: the downloads under way. On a slow network, a page asks again before its download has ended. */
  readonly #downloads = new Map<string, Promise<boolean>>();

  constructor(build: Build, scope: string) {
    this.#build = build;
    this.#prefix = `orrery ${scope} `;
    this.#own = this.#prefix + build.id;
  }

  /** This build's copy is whole if an earlier one is. Rejects if it cannot be made so. */
  async begin(): Promise<void> {
    const states = await Promise.all((await this.#names()).map(stateOf));
    const languages = states.find(({ wholeIn }) => wholeIn)?.wholeIn;
    await (await caches.open(this.#own)).put(STATE, Response.json({}));
    if (languages) await this.makeWhole(languages);
  }

  /** From the newest copy that has the file. */
  async find(file: string): Promise<Response | undefined> {
    for (const cacheName of await this.#names()) {
      const kept = await caches.match(file, { cacheName, ignoreVary: true });
      if (kept !== undefined) return kept;
    }
    return undefined;
  }

  /** The server may have a newer build by now, whose pages must not replace those of a whole copy. */
  keepAnswer(file: string, response: Response): Promise<void> {
    return this.#write(file, async (cache) => {
      const isSettled = (await stateOf(this.#own)).wholeIn && (await cache.match(file, { ignoreVary: true }));
      if (!isSettled) await cache.put(file, response);
    });
  }

  keepWords(words: NotKeptWords): Promise<void> {
    return this.#write(WORDS, (cache) => cache.put(WORDS, Response.json(words)));
  }

  /** In the language of the last page that was open. */
  async words(): Promise<NotKeptWords | undefined> {
    return (await this.find(WORDS))?.json();
  }

  /** A whole copy follows the reader's language. */
  async keepUsed(files: readonly string[], language: string): Promise<void> {
    const own = files.filter((file) => this.#build.files.includes(file));
    await Promise.allSettled(own.map((file) => this.#add(file)));
    if ((await stateOf(this.#own)).wholeIn && language !== 'en') await this.makeWhole([language]);
  }

  /** Resolves to whether anything was missing. What has arrived before a failure is not fetched again. */
  makeWhole(languages: readonly string[]): Promise<boolean> {
    const key = languages.join();
    const download = this.#downloads.get(key) ?? this.#download(languages).finally(() => this.#downloads.delete(key));
    this.#downloads.set(key, download);
    return download;
  }

  async #download(languages: readonly string[]): Promise<boolean> {
    const { wholeIn } = await stateOf(this.#own);
    const all = ['en', ...languages];
    const cache = await caches.open(this.#own);
    const isLacking = !wholeIn || languages.some((one) => one !== 'en' && !wholeIn.includes(one));
    if (isLacking) {
      const files = this.#build.files.filter((file) => all.includes(languageOfFile(file) ?? 'en'));
      const waiting = files.filter(neverChanges);
      const work = async (): Promise<void> => {
        for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) await this.#add(file);
      };
      await Promise.all(Array.from({ length: DOWNLOADS_AT_ONCE }, work));
      // The pages come last and all at once, so that none is found before its assets.
      const others = files.filter((file) => !neverChanges(file) && !(wholeIn && !languageOfFile(file)));
      const signal = AbortSignal.timeout(2 * DOWNLOAD_PATIENCE_MS);
      await cache.addAll(others.map((file) => new Request(file, { cache: 'no-cache', signal })));
    }
    await cache.put(STATE, Response.json({ wholeIn: languages } satisfies State));
    return isLacking;
  }

  async removeEarlier(): Promise<void> {
    const earlier = (await this.#names()).filter((name) => name !== this.#own);
    const kept = (await stateOf(this.#own)).wholeIn ? 0 : EARLIER_COPIES_KEPT;
    await Promise.all(earlier.slice(kept).map((name) => caches.delete(name)));
  }

  /** Of all builds that were seen here, the newest first. */
  async #names(): Promise<string[]> {
    return (await caches.keys()).filter((name) => name.startsWith(this.#prefix)).reverse();
  }

  /** Takes the file from an earlier copy or from the browser's cache, if either has it. */
  #add(file: string): Promise<void> {
    return this.#write(file, async (cache) => {
      if (await cache.match(file, { ignoreVary: true })) return;
      const kept = neverChanges(file) ? await this.find(file) : undefined;
      if (kept !== undefined) return cache.put(file, kept);
      // A page was opened with a query, and the browser may have an older one without.
      const mode = file.endsWith('.html') ? 'no-cache' : 'force-cache';
      await cache.add(new Request(file, { cache: mode, signal: AbortSignal.timeout(DOWNLOAD_PATIENCE_MS) }));
    });
  }

  /** One after the other for each file, so that it is not fetched while it is being written. */
  #write(file: string, write: (cache: Cache) => Promise<void>): Promise<void> {
    const next = async (): Promise<void> => write(await caches.open(this.#own));
    const written = this.#writes.get(file)?.then(next, next) ?? next();
    this.#writes.set(file, written);
    return written;
  }
}

async function stateOf(cacheName: string): Promise<State> {
  const state = await caches.match(STATE, { cacheName });
  if (state !== undefined) return state.json();
  return (await caches.match('index.html', { cacheName, ignoreVary: true })) ? RELEASED : {};
}
