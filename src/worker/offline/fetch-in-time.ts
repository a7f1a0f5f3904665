/** How long a server has to deliver a file of which there is an offline copy. */
export const PATIENCE_MS = 3_000;

/**
 * Returns a `fetch` that resolves to undefined when the server fails, or has not delivered the whole file in time. Once
 * the server has been too slow, only the next page asks it again, so the files of one page share a single wait.
 */
export function createFetchInTime(): (request: Request) => Promise<Response | undefined> {
  let isSilent = false;
  return async (request) => {
    if (request.mode === 'navigate') isSilent = false;
    if (isSilent) return undefined;
    const attempt = new AbortController();
    const timer = setTimeout(() => {
      isSilent = true;
      attempt.abort();
    }, PATIENCE_MS);
    try {
      const response = await fetch(request, { signal: attempt.signal });
      if (response.status >= 500) return undefined;
      // A server may also stall after the headers.
      await response.clone().arrayBuffer();
      return response;
    } catch {
      return undefined;
    } finally {
      clearTimeout(timer);
    }
  };
}
