/** Source: Node's lib/_http_client.js. */
import EventEmitter from 'node:events';
import type { NodeReply } from '../../../protocol.ts';
import { codedError } from '../core/errors.ts';
import { nextTick } from '../core/loop.ts';
import { base64Of, byteLength } from '../modules/buffer.ts';
import { abortError } from '../web/events.ts';
import { URL } from '../web/url.ts';
import { call, connectionError, hangUp, inLowerCase } from './calls.ts';
import { STATUS_CODES } from './codes.ts';
import { IncomingMessage, Socket } from './incoming.ts';
import { type HeaderValue, OutgoingMessage, SEND, WIRE_HEADERS } from './outgoing.ts';
import { lookupError } from './server.ts';

interface Options {
  protocol?: string;
  host?: string;
  hostname?: string;
  port?: number | string;
  path?: string;
  method?: string;
  headers?: Record<string, HeaderValue>;
  auth?: string;
  timeout?: number;
  signal?: AbortSignal;
}

/** The model has no connections to keep, so its options have no effect. */
export class Agent extends EventEmitter {
  readonly options: object;

  constructor(options: object = {}) {
    super();
    this.options = options;
  }

  destroy(): void {}
}

export function optionsOfUrl({ protocol, hostname, port, pathname, search, username, password }: URL): Options {
  const auth = username || password ? decodeURIComponent(`${username}:${password}`) : undefined;
  return { protocol, hostname, port, path: pathname + search, auth };
}

export class ClientRequest extends OutgoingMessage {
  readonly method: string;
  readonly path: string;
  readonly host: string;
  readonly protocol: string;
  aborted = false;
  res: IncomingMessage | null = null;
  readonly #url: string;
  #giveUp: (() => void) | undefined;

  constructor(protocol: string, args: readonly unknown[]) {
    super();
    const options: Options = {};
    for (const one of args) {
      if (typeof one === 'function') this.once('response', one as () => void);
      else Object.assign(options, typeof one === 'string' || one instanceof URL ? optionsOfUrl(new URL(one)) : one);
    }
    if (options.protocol && options.protocol !== protocol) {
      const message = `Protocol "${options.protocol}" not supported. Expected "${protocol}"`;
      throw codedError('ERR_INVALID_PROTOCOL', message, TypeError);
    }
    this.protocol = protocol;
    this.method = options.method?.toUpperCase() ?? 'GET';
    this.path = options.path || '/';
    this.host = options.hostname || options.host || 'localhost';
    if (/[^!-\xff]/.test(this.path))
      throw codedError('ERR_UNESCAPED_CHARACTERS', 'Request path contains unescaped characters', TypeError);
    const port = Number(options.port) || (protocol === 'https:' ? 443 : 80);
    const origin = URL.parse(`${protocol}//${this.host}:${port}`);
    this.#url = `${origin?.origin}${this.path}`;
    this.socket = new Socket({ address: () => this.host, port: () => port }, (error) => this.#onClose(error));
    this.setHeaders(Object.entries(options.headers ?? {}));
    if (!this.hasHeader('host')) this.setHeader('Host', origin?.host ?? this.host);
    if (options.auth && !this.hasHeader('authorization'))
      this.setHeader('Authorization', `Basic ${base64Of(options.auth, false)}`);
    if (options.timeout) this.setTimeout(options.timeout);
    const { signal } = options;
    if (signal?.aborted) this.destroy(abortError(signal.reason));
    signal?.addEventListener('abort', () => this.destroy(abortError(signal.reason)));
    // Such as a whole URL given as the host.
    if (origin === null || this.host.includes('/')) this.destroy(lookupError(this.host));
    nextTick(() => this.emit('socket', this.socket));
  }

  _implicitHeader(): void {
    this._header = `${this.method} ${this.path} HTTP/1.1\r\n`;
  }

  [SEND](body: string): void {
    const headers = { connection: 'keep-alive', ...inLowerCase(this[WIRE_HEADERS]()) } as Record<string, string>;
    if (body !== '' || /^P/.test(this.method)) headers['content-length'] ??= String(byteLength(body));
    this.#giveUp = call({ url: this.#url, method: this.method, headers, body }, (reply) => this.#onReply(reply));
    nextTick(() => {
      this.writableFinished = true;
      this.emit('finish');
    });
  }

  #onReply(reply: NodeReply): void {
    if ('error' in reply) {
      this.destroy(connectionError(reply.error, this.#url));
      return;
    }
    const headers: Record<string, string | string[]> = inLowerCase(reply.headers);
    if (typeof headers['set-cookie'] === 'string') headers['set-cookie'] = headers['set-cookie'].split(/, (?=[\w-]+=)/);
    const res = Object.assign(new IncomingMessage(this.socket, headers, reply.body), { req: this });
    res.statusCode = reply.status;
    res.statusMessage = STATUS_CODES[reply.status] ?? '';
    this.res = res;
    this.socket.setTimeout(0);
    res.once('close', () => this.destroy());
    if (!this.emit('response', res)) res.resume();
  }

  #onClose(error: Error | undefined): void {
    this.destroyed = true;
    this.#giveUp?.();
    nextTick(() => {
      if (this.res === null) this.emit('error', error ?? hangUp());
      this.emit('close');
    });
  }

  abort(): void {
    this.aborted = true;
    nextTick(() => this.emit('abort'));
    this.destroy();
  }

  setNoDelay(): void {}

  setSocketKeepAlive(): void {}
}
