/** The service worker: keeps the files of one build, so that the page opens without a network. */
import { createFetchInTime } from './fetch-in-time.ts';

/** Written by the build: scripts/build/classic-scripts.ts. */
declare const BUILD: { readonly id: string; readonly files: readonly string[] };

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
/** Several copies of Orrery may live below one origin. */
const OWN = `orrery ${scope} `;
const cacheName = OWN + BUILD.id;
const fetchInTime = createFetchInTime();

// It waits until the tabs of the build before are closed: they may still ask for its files.
worker.addEventListener('install', (event) => event.waitUntil(keepAll()));
worker.addEventListener('activate', (event) => event.waitUntil(takeOver()));
worker.addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  const file = url
    .replace(/[?#].*/, '')
    .replace(/\/$/, '/index.html')
    .replace(scope, '');
  // A page of a newer build is served by this worker too, and asks for assets that this build does not have.
  if (method === 'GET' && (neverChanges(file) || BUILD.files.includes(file)))
    event.respondWith(answer(event.request, file));
});

/** An asset has its content's hash in its name. */
const neverChanges = (file: string): boolean => file.startsWith('assets/');

/** Of all builds that were seen here, the newest first. */
const cacheNames = async (): Promise<string[]> =>
  (await caches.keys()).filter((name) => name.startsWith(OWN)).reverse();

async function keepAll(): Promise<void> {
  const cache = await caches.open(cacheName);
  await cache.addAll(
    BUILD.files.map((file) => new Request(file, { cache: neverChanges(file) ? 'force-cache' : 'no-cache' })),
  );
}

async function takeOver(): Promise<void> {
  const { installing, waiting } = worker.registration;
  // One of the others belongs to a successor, if there is one already. That worker will clear up.
  const old = (installing ?? waiting) ? [] : (await cacheNames()).filter((name) => name !== cacheName);
  await Promise.all(old.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

/** A build's cache is filled all at once, so the newest page that is found has all of its assets too. */
async function newestKept(file: string): Promise<Response | undefined> {
  for (const name of await cacheNames()) {
    const kept = await caches.match(file, { cacheName: name, ignoreVary: true });
    if (kept !== undefined) return kept;
  }
  return undefined;
}

/** Pages come from the server while it answers, so that a new version is seen at once. */
async function answer(request: Request, file: string): Promise<Response> {
  const kept = await newestKept(file);
  if (kept === undefined) return fetch(request);
  if (neverChanges(file)) return kept;
  // A copy, as a browser opens no page from an answer that was redirected.
  return (await fetchInTime(request)) ?? new Response(kept.body, kept);
}
