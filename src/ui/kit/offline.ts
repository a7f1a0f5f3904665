/** Until then the line belongs to the engine and to the first act. */
const AFTER_MS = 4_000;

/** Has the browser keep all files of the page, where it can: on https and on localhost. */
export function keepForOffline(): void {
  if (import.meta.env.DEV) return;
  const register = async (): Promise<void> => {
    try {
      // This script is in assets/, whichever page has loaded it.
      await navigator.serviceWorker.register(import.meta.url.replace(/assets\/[^/]*$/, 'offline.js'));
    } catch {
      // Plain http, a private window or a sandbox: the page then needs its server, as any other.
    }
  };
  setTimeout(register, AFTER_MS);
}
