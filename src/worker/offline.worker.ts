/** The service worker: keeps the files of one build, so that the page opens without a network. */

/** Written by the build: scripts/classic-scripts.ts. */
declare const BUILD: { readonly id: string; readonly files: readonly string[] };

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
/** Several copies of Orrery may live below one origin. */
const OWN = `orrery ${scope} `;
const cacheName = OWN + BUILD.id;

// It waits until the tabs of the build before are closed: they may still ask for its files.
worker.addEventListener('install', (event) => event.waitUntil(keepAll()));
worker.addEventListener('activate', (event) => event.waitUntil(takeOver()));
worker.addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  const file = url
    .replace(/[?#].*/, '')
    .replace(/\/$/, '/index.html')
    .replace(scope, '');
  if (method === 'GET' && BUILD.files.includes(file)) event.respondWith(answer(event.request, file));
});

/** An asset has its content's hash in its name. */
const neverChanges = (file: string): boolean => file.startsWith('assets/');

async function keepAll(): Promise<void> {
  const cache = await caches.open(cacheName);
  await cache.addAll(
    BUILD.files.map((file) => new Request(file, { cache: neverChanges(file) ? 'force-cache' : 'no-cache' })),
  );
}

async function takeOver(): Promise<void> {
  const old = (await caches.keys()).filter((name) => name.startsWith(OWN) && name !== cacheName);
  await Promise.all(old.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

/** Pages come from the server while it answers, so that a new version is seen at once. */
async function answer(request: Request, file: string): Promise<Response> {
  const kept = await caches.match(file, { cacheName, ignoreVary: true });
  if (kept === undefined) return fetch(request);
  // A copy, as a browser opens no page from an answer that was redirected.
  return neverChanges(file) ? kept : fetch(request).catch(() => new Response(kept.body, kept));
}
