/** The service worker: keeps what the reader has used, and on request the whole site, so that it opens without a network. */

import type { OfflineAnswer, OfflineRequest } from '../../loading/offline-messages.ts';
import { type Build, Copies, neverChanges } from './copies.ts';
import { createFetchInTime } from './fetch-in-time.ts';
import { notKeptPage } from './not-kept.ts';

/** Written by the build: scripts/build/classic-scripts.ts. */
declare const BUILD: Build;

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
const copies = new Copies(BUILD, scope);
const fetchInTime = createFetchInTime();
/** A page's request may arrive during the installation. */
let begun: Promise<void> = Promise.resolve();

// It waits until the tabs of the build before are closed: they may still ask for its files.
worker.addEventListener('install', (event) => {
  begun = copies.begin();
  event.waitUntil(begun);
});
worker.addEventListener('activate', (event) => event.waitUntil(takeOver()));
worker.addEventListener('message', (event) => event.waitUntil(serve(event.data, event.ports[0])));
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const file = fileAt(request.url);
  // A page of a newer build is served by this worker too, and asks for assets that this build does not have.
  const isOwn = neverChanges(file) || BUILD.files.includes(file);
  if (request.mode === 'navigate') event.respondWith((isOwn ? answer(event, file) : fetch(request)).catch(explain));
  else if (isOwn) event.respondWith(answer(event, file));
});

function fileAt(address: string): string {
  const path = address
    .replace(/[?#].*/, '')
    .replace(/\/$/, '/index.html')
    .replace(scope, '');
  // Some hosts, such as Cloudflare Pages, redirect `a.html` to `a`.
  return BUILD.files.includes(`${path}.html`) ? `${path}.html` : path;
}

async function explain(): Promise<Response> {
  const words = await copies.words();
  if (words === undefined) return Response.error();
  const homes = ['learn/index.html', 'index.html'];
  const kept = await Promise.all(homes.map((file) => copies.find(file)));
  const home = homes.find((_, i) => kept[i] !== undefined);
  return notKeptPage(words, home && scope + home);
}

async function takeOver(): Promise<void> {
  const { installing, waiting } = worker.registration;
  // One of the other copies belongs to a successor, if there is one already. That worker will clear up.
  if (!(installing ?? waiting)) await copies.removeEarlier();
  await worker.clients.claim();
}

async function serve(request: OfflineRequest, port: MessagePort | undefined): Promise<void> {
  const say = (said: OfflineAnswer): void => port?.postMessage(said);
  say('working');
  try {
    await begun;
    if (request.keep === 'used' && request.words) await copies.keepWords(request.words);
    if (request.keep === 'used') await copies.keepUsed(request.addresses.map(fileAt), request.language);
    else say((await copies.makeWhole([request.language])) ? 'ready' : 'already');
  } catch {
    say('failed');
  }
}

/** Pages come from the server while it answers, so that a new version is seen at once. */
async function answer(event: FetchEvent, file: string): Promise<Response> {
  const kept = await copies.find(file);
  if (kept !== undefined && neverChanges(file)) return kept;
  const fresh = await (kept === undefined ? fetch(event.request) : fetchInTime(event.request));
  // A copy, as a browser opens no page from an answer that was redirected.
  if (fresh === undefined) return new Response(kept?.body, kept);
  // Some servers answer with a page for any file that they do not have.
  const isPage = fresh.headers.get('content-type')?.startsWith('text/html') ?? false;
  // Without room for the copy, the page still gets its file.
  if (fresh.status === 200 && isPage === file.endsWith('.html'))
    event.waitUntil(copies.keepAnswer(file, fresh.clone()).catch(() => {}));
  return fresh;
}
