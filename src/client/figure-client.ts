/** The page's end of the one worker that all its figures share. It runs one job at a time, in one language. */

import type { FigureEngineScope, FromFigureWorker } from '../figures/figure.worker.ts';
import type { Job, Results } from '../figures/jobs.ts';
import { untilStarted } from '../loading/part-scripts.ts';
import { uncached } from '../loading/updates.ts';
import type { FigureMistake } from '../model/figures/figure.ts';
import { workerAddresses } from './worker-addresses.ts';

export type { Job };

export class FigureMistakes extends Error {
  readonly mistakes: readonly FigureMistake[];

  constructor(mistakes: readonly FigureMistake[]) {
    super(mistakes.map(({ line, what }) => `Line ${line}: ${what}`).join('\n'));
    this.mistakes = mistakes;
  }
}

/** The engine's scripts do not arrive. */
export class EngineMissing extends Error {}

const ownUrl = (document.currentScript as HTMLScriptElement).src;
/** The engine's first script names the others, so after a deploy it has to be fetched past every cache. */
let query = '';
const engineScript = (): string => new URL(`engine.js${query}`, ownUrl).href;
const languageScript = (name: string): string => new URL(`../languages/${name}.js${query}`, ownUrl).href;

/** The worker takes about 90 MB, and gives them back when it has had nothing to do for so long. */
const IDLE_MS = 500;
/** A reader who has used a figure's controls will probably do so again, and should not wait for a new worker. */
const IDLE_IN_USE_MS = 10_000;
/** The worker holds the cluster of a live run, which a new one would have to rebuild. */
const IDLE_LIVE_MS = 60_000;

let worker: Worker | undefined;
let workerLanguage: string | undefined;
let idle: ReturnType<typeof setTimeout> | undefined;
let keptUntil = 0;
let queue: Promise<unknown> = Promise.resolve();

function inWorker(job: Job, address: () => string): Promise<FromFigureWorker> {
  return new Promise((resolve, reject) => {
    if (job.lang !== workerLanguage) endWorker();
    workerLanguage = job.lang;
    worker ??= new Worker(address());
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      endWorker();
      reject(new Error(event.message));
    };
    worker.postMessage(job);
  });
}

function endWorker(): void {
  worker?.terminate();
  worker = undefined;
}

/** A browser is slow to free what a worker has used for other live figures, unless the worker ends. */
export function renewWorker(): void {
  queue = queue.then(endWorker);
}

type Page = Window & FigureEngineScope;

/** Where no worker can start: the hidden frames that have the engine in a translation, by its code. */
const frames: Record<string, Page> = {};

async function anywhere(job: Job): Promise<FromFigureWorker> {
  const { lang } = job;
  let page: Page | undefined = lang ? frames[lang] : window;
  for (const address of page?.orreryReplyTo
    ? []
    : workerAddresses(lang ? languageScript(`${lang}-engine`) : engineScript())) {
    const reply = await inWorker(job, address).catch(() => undefined);
    if (reply !== undefined) return reply;
  }
  page ??= await frameIn(lang as string);
  if (page.orreryReplyTo === undefined) {
    await runIn(page, engineScript());
    await untilStarted('orreryFigure', page);
  }
  return (await page.orreryReplyTo?.(job)) as FromFigureWorker;
}

/** If a script is missing, the host may have deployed another build. The job is then done by that one's engine. */
async function inLatestEngine(job: Job): Promise<Exclude<FromFigureWorker, { missing: true }>> {
  for (let attempts = 0; attempts < 2; attempts++) {
    const reply = await anywhere(job).catch(() => undefined);
    if (reply !== undefined && !('missing' in reply)) return reply;
    endWorker();
    for (const page of [window as Page, ...Object.values(frames)]) page.orreryReplyTo = undefined;
    query = uncached('');
  }
  throw new EngineMissing();
}

/** A translation is a global variable, so each gets a window of its own. */
async function frameIn(lang: string): Promise<Page> {
  const frame = document.createElement('iframe');
  await new Promise((onload) => document.head.append(Object.assign(frame, { onload })));
  const page = frame.contentWindow as Page;
  await runIn(page, languageScript(lang));
  frames[lang] = page;
  return page;
}

const runIn = ({ document }: Page, src: string): Promise<unknown> =>
  new Promise((onload, reject) => {
    const onerror = (): void => reject(new Error(`${src} could not be loaded`));
    document.head.append(Object.assign(document.createElement('script'), { src, onload, onerror }));
  });

/** Rejects with `FigureMistakes` where the figure is wrong. A job that `isWanted` no longer when its turn comes is dropped. */
export function ask<Want extends keyof Results>(
  job: Job & { readonly want: Want },
  isWanted: () => boolean = () => true,
): Promise<Results[Want] | undefined> {
  const answer = queue.then(async () => {
    if (!isWanted()) return undefined;
    clearTimeout(idle);
    const reply = await inLatestEngine(job);
    const isInUse = job.value !== undefined || Boolean(job.moves?.length);
    if (job.order) keptUntil = performance.now() + IDLE_LIVE_MS;
    idle = setTimeout(endWorker, Math.max(keptUntil - performance.now(), isInUse ? IDLE_IN_USE_MS : IDLE_MS));
    if ('failure' in reply) throw new Error(reply.failure);
    if ('mistakes' in reply) throw new FigureMistakes(reply.mistakes);
    return isWanted() ? (reply.result as Results[Want]) : undefined;
  });
  queue = answer.catch(() => {});
  return answer;
}
