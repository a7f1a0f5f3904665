/** The modules http, https and net. */
import { lacking, withLacking } from '../core/output.ts';
import { Agent, ClientRequest } from './client.ts';
import { METHODS, STATUS_CODES } from './codes.ts';
import { IncomingMessage, Socket } from './incoming.ts';
import { OutgoingMessage, validateHeaderName, validateHeaderValue } from './outgoing.ts';
import { ServerResponse } from './response.ts';
import { Server } from './server.ts';

const clientOf = (protocol: string): object => ({
  Agent,
  globalAgent: new Agent(),
  request: (...args: unknown[]) => new ClientRequest(protocol, args),
  get: (...args: unknown[]) => new ClientRequest(protocol, args).end(),
});

export const http = {
  ...clientOf('http:'),
  createServer: (...args: unknown[]) => new Server(...args),
  /** Apps call it with and without `new`. */
  Server: new Proxy(Server, { apply: (_target, _self, args) => new Server(...args) }),
  ClientRequest,
  IncomingMessage,
  OutgoingMessage,
  ServerResponse,
  METHODS,
  STATUS_CODES,
  maxHeaderSize: 16_384,
  validateHeaderName,
  validateHeaderValue,
};

export const https = withLacking(clientOf('https:'), 'https.', 'createServer Server');

const isIPv4 = (text: string): boolean => /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/.test(text);

function isIPv6(text: string): boolean {
  const halves = String(text)
    .replace(/:([\d.]+)$/, (all, tail) => (isIPv4(tail) ? ':0:0' : all))
    .split('::');
  const groups = halves.filter(Boolean).flatMap((half) => half.split(':'));
  const fits = halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
  return fits && groups.every((group) => /^[\da-f]{1,4}$/i.test(group));
}

export const net = withLacking(
  {
    isIPv4,
    isIPv6,
    isIP: (text: string): number => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0),
    Socket: Object.assign(lacking('net.Socket'), { prototype: Socket.prototype }),
  },
  'net.',
  'BlockList Server SocketAddress connect createConnection createServer',
);
