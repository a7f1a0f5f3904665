import type { RequestSpan } from '../runs/run.ts';

/** While only some requests fail, a few seconds may pass without one. They do not end the failure. */
const LUCKY_MS = 3_000;

/** The times in which requests have failed, oldest first. */
export function failuresIn(requests: readonly RequestSpan[]): RequestSpan[] {
  const failures: RequestSpan[] = [];
  for (const span of requests.filter(({ isBad }) => isBad)) {
    const last = failures.at(-1);
    if (last !== undefined && span.from - last.to <= LUCKY_MS) failures[failures.length - 1] = { ...last, to: span.to };
    else failures.push(span);
  }
  return failures;
}
