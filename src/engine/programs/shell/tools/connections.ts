import type { Question } from '../state.ts';
import { millisecondsOf } from './options.ts';

/** Why there is no answer: the name is not known, nothing came back, or nobody listens. */
export type Trouble = 'name' | 'silence' | 'refused';

/** The trouble that the network's own words tell of. */
export const troubleOf = (why: string): Trouble =>
  /bad address|resolve/.test(why) ? 'name' : /timed out/.test(why) ? 'silence' : 'refused';

/** The part of a question that says how long it may take; 0 seconds is no limit. */
export function within(seconds: string | undefined): { timeoutMs?: number } {
  const timeoutMs = Math.round(millisecondsOf(seconds ?? '0'));
  return timeoutMs > 0 ? { timeoutMs } : {};
}

/** Asks whether anybody listens there. */
export const connection = (host: string, port: string | number, seconds?: string): Question => ({
  for: 'http',
  url: `http://${host}:${port}`,
  isConnectOnly: true,
  ...within(seconds),
});

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Time-out',
};

/** `404 Not Found`. */
export const statusText = (status: number): string => `${status} ${REASONS[status] ?? ''}`.trim();
