/** The requests that the process has sent, until their replies come. */
import type { NodeCall, NodeReply } from '../../../protocol.ts';
import { errnoOf } from '../core/errors.ts';
import { calls, hasEnded } from '../core/output.ts';
import { Queue } from '../core/queue.ts';
import { URL } from '../web/url.ts';
import { lookupError } from './server.ts';

interface Pending {
  readonly id: number;
  /** Absent once the app has given up. The id stays taken until the reply comes. */
  onReply: ((reply: NodeReply) => void) | undefined;
}

const pending = new Queue<Pending>();

export const waitsForReplies = (): boolean => pending.list().some(({ onReply }) => onReply !== undefined);

/** Returns a function that gives up waiting. */
export function call(request: Omit<NodeCall, 'id'>, onReply: (reply: NodeReply) => void): () => void {
  const taken = pending.list().map(({ id }) => id);
  let id = 0;
  while (taken.includes(id)) id++;
  const entry: Pending = { id, onReply };
  pending.add(entry);
  if (!hasEnded()) calls.add({ id, ...request });
  return () => {
    entry.onReply = undefined;
  };
}

export function deliverReply(id: number, reply: NodeReply): void {
  pending.remove((one) => one.id === id)?.onReply?.(reply);
}

export const hangUp = (): Error => Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });

/** Node names the address that it has resolved. A reply does not have that, so this names the host. */
export function connectionError(code: string, url: string): Error {
  const { hostname, port: digits, protocol } = new URL(url);
  if (code === 'ENOTFOUND') return lookupError(hostname);
  if (code === 'ECONNRESET') return hangUp();
  const address = hostname === 'localhost' ? '127.0.0.1' : hostname;
  const port = Number(digits || (protocol === 'https:' ? 443 : 80));
  const error = new Error(`connect ${code} ${address}:${port}`);
  return Object.assign(error, { errno: errnoOf(code), code, syscall: 'connect', address, port });
}

export const inLowerCase = (headers: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
