/** Source: Node's lib/_http_incoming.js. */
import EventEmitter from 'node:events';
import { timers } from '../core/timers.ts';
import { bytesOf } from '../modules/buffer.ts';
import { Readable } from '../modules/stream.ts';

export interface Peer {
  address(): string;
  port(): number;
}

/** The model carries whole requests, so a connection only says who is at its ends. */
export class Socket extends EventEmitter {
  readable = true;
  writable = true;
  destroyed = false;
  server: { readonly keepAliveTimeout: number } | undefined = undefined;
  localAddress: string | undefined = undefined;
  localPort: number | undefined = undefined;
  readonly #peer: Peer;
  readonly #onDestroy: (error?: Error) => void;
  #timer: unknown;

  constructor(peer: Peer, onDestroy: (error?: Error) => void) {
    super();
    this.#peer = peer;
    this.#onDestroy = onDestroy;
  }

  get remoteAddress(): string {
    return this.#peer.address();
  }

  get remotePort(): number {
    return this.#peer.port();
  }

  get remoteFamily(): string {
    return this.remoteAddress.includes(':') ? 'IPv6' : 'IPv4';
  }

  address(): object {
    return { address: this.localAddress, family: this.remoteFamily, port: this.localPort };
  }

  setTimeout(ms: number, callback?: () => void): this {
    timers.clearTimeout(this.#timer);
    if (callback) this.once('timeout', callback);
    if (ms > 0 && !this.destroyed) this.#timer = timers.setTimeout(() => this.emit('timeout'), ms).unref();
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  end(): this {
    return this.destroy();
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.readable = false;
    this.writable = false;
    timers.clearTimeout(this.#timer);
    this.#onDestroy(error);
    if (this.listenerCount('close') > 0) process.nextTick(() => this.emit('close', error !== undefined));
    return this;
  }
}

export class IncomingMessage extends Readable {
  httpVersion = '1.1';
  httpVersionMajor = 1;
  httpVersionMinor = 1;
  complete = false;
  aborted = false;
  url = '';
  method: string | null = null;
  statusCode: number | null = null;
  statusMessage: string | null = null;
  headers: Record<string, string | string[]>;
  socket: Socket;
  readonly #body: string;

  constructor(socket: Socket, headers: Record<string, string | string[]> = {}, body = '') {
    super();
    this.socket = socket;
    this.headers = headers;
    this.#body = body;
  }

  get connection(): Socket {
    return this.socket;
  }

  get rawHeaders(): string[] {
    const spelled = (name: string): string => name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
    return Object.entries(this.headers).flatMap(([name, value]) => [spelled(name), String(value)]);
  }

  get trailers(): object {
    return {};
  }

  setTimeout(ms: number, callback?: () => void): this {
    this.socket.setTimeout(ms, callback);
    return this;
  }

  override _read(): void {
    this.complete = true;
    if (this.#body !== '') this.push(bytesOf(this.#body));
    this.push(null);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.readableEnded) this.socket.destroy();
    done(this.listenerCount('error') > 0 ? error : null);
  }
}
