// How Go's packages net and net/http connect, and what they say when that fails.
import { escapeHtmlInJson, withSortedKeys } from '../../api/json.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import {
  asGoError,
  type HttpQuestion,
  type HttpReply,
  NO_ANSWER,
  RAW,
  type Transport,
} from '../../os/shell/network.ts';

/** Of the clients in agnhost. */
export const DIAL_TIMEOUT_MS = 5_000;

export interface HostAndPort {
  readonly host: string;
  readonly port: number;
}

export function httpGet({ host, port }: HostAndPort, path: string): HttpQuestion {
  const headers = { host: `${host}:${port}`, 'user-agent': 'Go-http-client/1.1', 'accept-encoding': 'gzip' };
  const url = { scheme: 'http', host, port, path };
  return { for: 'http', url, request: { method: 'GET', path, headers }, timeoutMs: DIAL_TIMEOUT_MS };
}

/** Sends a text, and waits for one back. */
export function message(transport: Transport, { host, port }: HostAndPort, body: string): HttpQuestion {
  const request = { method: RAW, transport, path: '/', headers: {}, body };
  return { for: 'http', url: { scheme: transport, host, port, path: '/' }, request, timeoutMs: DIAL_TIMEOUT_MS };
}

/** What the server has sent; undefined if nothing has come back. */
export const textOf = (reply: HttpReply): string | undefined =>
  'status' in reply && reply.status !== NO_ANSWER ? reply.text : undefined;

export const noSuchHost = (host: string): string => `lookup ${host}: no such host`;

/** Why `httpGet` has brought no text. */
export function getError({ host, port }: HostAndPort, path: string, reply: HttpReply): string {
  const why = {
    'no-name': `dial tcp: ${noSuchHost(host)}`,
    refused: `dial tcp ${('address' in reply && reply.address) || host}:${port}: connect: connection refused`,
    silence: 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
    empty: asGoError('text' in reply ? reply.text : ''),
  }['failure' in reply ? reply.failure : 'empty'];
  return `Get "http://${host}:${port}${path}": ${why}`;
}

/** The server takes the message, and sends nothing. */
export const SILENCE: HttpAnswer = { status: NO_ANSWER, body: '' };

/** What an HTTP server sends back for a text that is no HTTP request. */
export const NOT_HTTP =
  'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request';

/** `json.Marshal` of a map. */
export const marshal = (value: unknown): string => escapeHtmlInJson(JSON.stringify(withSortedKeys(value)));
