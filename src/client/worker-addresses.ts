/** The addresses from which a page may be able to start a script as a worker, the best first. */
export function workerAddresses(script: string): [best: () => string, ...others: (() => string)[]] {
  // A Blob belongs to the page, and may import a script from anywhere.
  const throughBlob = (): string => {
    const text = `importScripts(self.engineUrl = ${JSON.stringify(script)})`;
    return URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
  };
  return isForeign(script) ? [throughBlob] : [() => script, throughBlob];
}

/**
 * No browser starts a worker from another origin, and Firefox logs an error for the attempt even if the page handles it.
 * A sandboxed frame and a local file have the origin `null`, which equals no other.
 */
function isForeign(script: string): boolean {
  // Inside orrery.html, `Worker` takes its scripts from the file itself: see src/single-file/loading.ts.
  if ('orreryFile' in globalThis || !URL.canParse(script)) return false;
  return origin === 'null' || new URL(script).origin !== origin;
}
