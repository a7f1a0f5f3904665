import english from '../../../languages/en/offline.json' with { type: 'json' };
import { LOADED_CHANNEL, type OfflineRequest } from '../../../loading/offline-messages.ts';
import { watchLoads } from '../../../loading/watch-loads.ts';
import { catalogue, PAGE_TRANSLATION } from '../../../words/catalogue.ts';
import { AFTER_MS, keepWholeOnceInstalled } from './installed.ts';

/** Has the browser keep the files that the reader uses, and all of them once the page is installed as an app. */
export function keepForOffline(): void {
  keepWholeOnceInstalled();
  setTimeout(async () => {
    const registration = await register();
    if (registration !== undefined) reportLoads(registration);
  }, AFTER_MS);
}

/** Undefined on plain http, in a private window or in a sandbox: the page then needs its server, as any other. */
export async function register(): Promise<ServiceWorkerRegistration | undefined> {
  if (import.meta.env.DEV) return undefined;
  try {
    // This script is in assets/, whichever page has loaded it.
    return await navigator.serviceWorker.register(import.meta.url.replace(/assets\/[^/]*$/, 'offline.js'));
  } catch {
    // Without a network, a worker that is installed already may fail to register again.
    return navigator.onLine ? undefined : navigator.serviceWorker?.getRegistration().catch(() => undefined);
  }
}

/** The newest worker knows this page's build, even while an earlier one still serves it. */
export function ask(
  { installing, waiting, active }: ServiceWorkerRegistration,
  request: OfflineRequest,
  ...ports: MessagePort[]
): void {
  (installing ?? waiting ?? active)?.postMessage(request, ports);
}

function reportLoads(registration: ServiceWorkerRegistration): void {
  const { title, text, retry, home } = catalogue('offline', english).notKept;
  const words = { title, text, retry, home, tag: document.documentElement.lang };
  const report = (addresses: readonly string[]): void =>
    ask(registration, { keep: 'used', language: PAGE_TRANSLATION.code, addresses, words });
  watchLoads(report);
  const engines = new BroadcastChannel(LOADED_CHANNEL);
  engines.onmessage = ({ data }) => Array.isArray(data) && report(data);
  engines.postMessage('ask');
  // After the tour, the page begins with other scripts than it did this time.
  const { main = '', later = '' } = document.querySelector<HTMLElement>('script[data-main]')?.dataset ?? {};
  report(`${main} ${later}`.split(' ').map((file) => new URL(file, location.href).href));
}
