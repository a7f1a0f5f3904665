import { retryScripts, waitForRetry } from './missing-scripts.ts';

/** By address; what has failed is taken out again. */
const arrivals = new Map<string, Promise<void>>();
/** What the page loads at its start. */
let inHtml: ReadonlySet<string> | undefined;

/**
 * The build wraps every `import()` of the page in this function (scripts/build/patient-imports.ts), and names the files that
 * it needs. While one of them does not arrive, the import does not fail: it waits, and the page offers to try again.
 */
export async function loadModule<Module>(
  importModule: () => Promise<Module>,
  files: readonly string[] = [],
  importer?: string,
): Promise<Module> {
  // Whatever waits may well arrive now, and the new part must not be blamed for an old failure.
  retryScripts();
  // Many imports begin in a render, and each request would make that task longer.
  if (files.length > 2) await new Promise((resolve) => setTimeout(resolve));
  for (let failedImports = 0; ; ) {
    const arrived = await Promise.allSettled(files.map((file) => arrival(new URL(file, importer).href)));
    try {
      if (arrived.every(({ status }) => status === 'fulfilled')) return await importModule();
    } catch (error) {
      // Some servers answer with a page for any file that they do not have.
      if (!(error instanceof TypeError && /imported module|module script|MIME type/.test(error.message))) throw error;
      failedImports++;
    }
    await waitForRetry(failedImports > 1);
  }
}

function arrival(href: string): Promise<void> {
  const known = arrivals.get(href);
  if (known !== undefined) return known;
  inHtml ??= new Set([...document.querySelectorAll('link')].map((link) => link.href));
  if (inHtml.has(href)) return Promise.resolve();
  // Not `modulepreload`: many browsers remember a module that has failed, and never ask for it again.
  const kind = href.endsWith('.css') ? { rel: 'stylesheet' } : { rel: 'preload', as: 'script', crossOrigin: '' };
  const link = Object.assign(document.createElement('link'), { ...kind, href });
  const coming = new Promise<void>((resolve, reject) => {
    link.onload = () => resolve();
    link.onerror = async () => {
      link.remove();
      if (link.rel === 'preload') await discardPreload(href);
      arrivals.delete(href);
      reject(new Error(`${href} could not be loaded`));
    };
  });
  arrivals.set(href, coming);
  document.head.append(link);
  return coming;
}

/** Chromium hands a failed preload to the next request for its address. That must not be the import. */
function discardPreload(src: string): Promise<void> {
  const script = Object.assign(document.createElement('script'), { src, crossOrigin: '' });
  document.head.append(script);
  return new Promise((done) => {
    script.onload = script.onerror = () => done(script.remove());
  });
}
