/** Whose code is split into classic scripts: that of the engine, an embed's player or figures. They may share a page. */
export type PartsOwner = 'engine' | 'player' | 'orreryFigure';

/** What those scripts leave for each other (scripts/build/part-scripts.ts), by the names of their files. */
interface Scripts {
  /** The address of the folder that they are in. */
  readonly folder: string;
  /** In a page: settles once the first script has got the code that it shares with another one, and has run. */
  readonly started?: Promise<void>;
  /** The exports of those that have run. */
  readonly loaded: Record<string, object>;
  readonly arrived: Readonly<Record<string, (exports: object, require: Scripts['require']) => void>>;
  /** The scripts that each one needs beside the first, in the order in which they have to run. */
  readonly needs: Readonly<Record<string, readonly string[]>>;
  /** For figures: the script of each part of the engine, by the part's name. */
  readonly parts?: Readonly<Record<string, string>>;
  /** Gives what is loaded, and otherwise calls `load`. */
  require(file: string): object;
  load(file: string): Promise<object>;
}

/** A worker or a page. */
interface Scope extends Partial<Record<`${PartsOwner}Scripts`, Scripts>> {
  /** In a worker that was started from a Blob, which has no address of its own. */
  readonly engineUrl?: string;
  readonly document?: {
    readonly head: { append(script: object): void };
    createElement(tag: 'script'): object;
  };
  importScripts(...urls: string[]): void;
}

/**
 * Lets a built script load what it imports on demand, as classic scripts beside its own. With `beforeRetry`, an import
 * whose scripts do not arrive waits for that and asks again, instead of failing.
 */
export function allowParts(owner: PartsOwner, beforeRetry?: () => Promise<void>): void {
  const scope = self as unknown as Scope;
  const scripts = scope[`${owner}Scripts`];
  // The development server has modules.
  if (scripts === undefined) return;
  const fetchAll = scope.document ? pageLoader(scope.document) : workerLoader(scope);
  scripts.load = async (file) => {
    try {
      await fetchAll(missingUrls(scripts, file));
    } catch (error) {
      if (beforeRetry === undefined) throw error;
      await beforeRetry();
      return scripts.load(file);
    }
    return run(scripts, file);
  };
}

/** Undefined where that owner's scripts are not loaded. */
export const folderOfParts = (owner: PartsOwner): string | undefined =>
  (globalThis as unknown as Scope)[`${owner}Scripts`]?.folder;

/** For a page that has loaded an engine's first script: rejects if the rest of that engine does not arrive. */
export const untilStarted = async (owner: PartsOwner, page: object = globalThis): Promise<void> =>
  (page as Scope)[`${owner}Scripts`]?.started;

/** Blocks a worker until a part of the engine has arrived, and gives its exports. Undefined if it does not arrive. */
export function importPartNow(owner: PartsOwner, name: string): { readonly default?: unknown } | undefined {
  const scope = self as unknown as Scope;
  const scripts = scope[`${owner}Scripts`];
  const file = scripts?.parts?.[name];
  if (scripts === undefined || file === undefined) return undefined;
  try {
    scope.importScripts(...missingUrls(scripts, file));
  } catch {
    return undefined;
  }
  return run(scripts, file);
}

const filesFor = ({ needs }: Scripts, file: string): string[] => [...(needs[file] ?? []), file];

const missingUrls = (scripts: Scripts, file: string): string[] =>
  filesFor(scripts, file).flatMap((one) => (one in scripts.arrived ? [] : new URL(one, scripts.folder).href));

function run(scripts: Scripts, file: string): object {
  const { loaded, arrived } = scripts;
  for (const one of filesFor(scripts, file)) {
    if (one in loaded) continue;
    const exports = {};
    (arrived[one] as Scripts['arrived'][string])(exports, scripts.require);
    loaded[one] = exports;
  }
  return loaded[file] as object;
}

type Loader = (urls: readonly string[]) => Promise<unknown>;

function pageLoader(document: NonNullable<Scope['document']>): Loader {
  const underWay = new Map<string, Promise<unknown>>();
  const add = (src: string): Promise<unknown> => {
    const arrival =
      underWay.get(src) ??
      new Promise((onload, reject) => {
        const onerror = (): void => reject(new Error(`${src} could not be loaded`));
        document.head.append(Object.assign(document.createElement('script'), { src, onload, onerror }));
      }).finally(() => underWay.delete(src));
    underWay.set(src, arrival);
    return arrival;
  };
  return (urls) => Promise.all(urls.map(add));
}

function workerLoader(scope: Scope): Loader {
  return async (urls) => {
    // Chromium imports scripts one after the other, so they are fetched into its cache first.
    if (urls.length > 1 && scope.engineUrl === undefined)
      await Promise.allSettled(urls.map(async (url) => (await fetch(url)).blob()));
    scope.importScripts(...urls);
  };
}
