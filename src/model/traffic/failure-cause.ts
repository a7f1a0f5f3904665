import type { Failure, SlowedBy } from '../views/users.ts';

/** What is behind a failed request: overload or an OOM kill where there was one, and otherwise what the request ran into. */
export function causeOfFailure(
  failure: Failure | undefined,
): Failure['because'] | SlowedBy | 'out-of-memory' | undefined {
  if (failure === undefined) return undefined;
  if ('isOutOfMemory' in failure) return 'out-of-memory';
  return ('slowedBy' in failure && failure.slowedBy) || failure.because;
}
