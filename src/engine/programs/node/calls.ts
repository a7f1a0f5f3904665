/** The requests that an app sends, in the terms of the model's network. */
import { sizeOf } from '../../os/shell/bulk.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';
import { type HttpQuestion, type HttpReply, NO_ANSWER, urlOf } from '../../os/shell/network.ts';
import { hostsEntry } from '../../os/shell/tools/name-lookups.ts';
import type { NodeCall, NodeReply } from './protocol.ts';

/** `fetch` gives up a connection after this time, and `http.request` only when the kernel does. Source: nodejs/undici */
const FETCH_CONNECT_MS = 10_000;

/** Stands for an address that the model cannot read. No name server knows it. */
const NOWHERE = { scheme: 'http', host: 'name.invalid', port: 80, path: '/' };

export function questionOf({ url: text, method, headers: given, body }: NodeCall, files: FileSystem): HttpQuestion {
  const url = urlOf(text.replace(/#.*/s, '').replace('//[::1]', '//localhost')) ?? NOWHERE;
  const { scheme, host, port, path } = url;
  const headers: Record<string, string> = {
    host: port === (scheme === 'https' ? 443 : 80) ? host : `${host}:${port}`,
    ...(body !== '' && { 'content-length': String(sizeOf(body)) }),
  };
  for (const [name, value] of Object.entries(given)) headers[name.toLowerCase()] = value;
  return {
    for: 'http',
    url: { ...url, host: hostsEntry({ world: files }, host) ?? host },
    request: {
      method,
      path,
      headers,
      ...(body !== '' && { body }),
      ...(scheme === 'https' && { tls: { serverName: host } }),
    },
    ...(headers['user-agent'] === 'node' && { connectMs: FETCH_CONNECT_MS }),
  };
}

const ERRORS = { 'no-name': 'ENOTFOUND', refused: 'ECONNREFUSED', silence: 'ETIMEDOUT', empty: 'ECONNRESET' } as const;

export function replyOf(reply: HttpReply): NodeReply {
  if ('failure' in reply) return { error: ERRORS[reply.failure] };
  if (reply.status === NO_ANSWER) return { error: 'ECONNRESET' };
  // The model's own remarks begin with a colon, and are not sent.
  const headers = Object.entries(reply.headers ?? {}).filter(([name]) => !name.startsWith(':'));
  return { status: reply.status, headers: Object.fromEntries(headers), body: reply.text };
}
