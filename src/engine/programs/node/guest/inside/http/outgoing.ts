/** What a response and a request that the app sends have in common. Source: Node's lib/_http_outgoing.js. */
import { codedError } from '../core/errors.ts';
import { nextTick } from '../core/loop.ts';
import { written } from '../modules/buffer.ts';
import { Stream } from '../modules/stream.ts';
import type { Socket } from './incoming.ts';

export type HeaderValue = string | number | readonly string[];

export function validateHeaderName(name: unknown): void {
  if (typeof name !== 'string' || !/^[\^_`a-zA-Z\-0-9!#$%&'*+.|~]+$/.test(name))
    throw codedError('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`, TypeError);
}

export function validateHeaderValue(name: string, value: unknown): void {
  if (value === undefined)
    throw codedError('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`, TypeError);
  if (/[^\t -~\x80-\xff]/.test(String(value)))
    throw codedError('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`, TypeError);
}

export const headersSent = (verb: string): Error =>
  codedError('ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`);

/** The methods that the two kinds of message fill in. Their names cannot clash with what frameworks add. */
export const SEND = Symbol('send');
export const WIRE_HEADERS = Symbol('headers');

export abstract class OutgoingMessage extends Stream {
  writable = true;
  finished = false;
  destroyed = false;
  writableFinished = false;
  /** Packages read it to learn whether the headers have been sent. */
  _header: string | null = null;
  declare socket: Socket;
  readonly #headers = new Map<string, readonly [name: string, value: HeaderValue]>();
  #body = '';

  /** `isWhole` says that the length was known before the headers were sent. */
  abstract [SEND](body: string, isWhole: boolean): void;
  abstract _implicitHeader(): void;

  get connection(): Socket {
    return this.socket;
  }

  get headersSent(): boolean {
    return this._header !== null;
  }

  get writableEnded(): boolean {
    return this.finished;
  }

  setHeader(name: string, value: HeaderValue): this {
    if (this._header !== null) throw headersSent('set');
    validateHeaderName(name);
    validateHeaderValue(name, value);
    this.#headers.set(name.toLowerCase(), [name, value]);
    return this;
  }

  setHeaders(headers: Iterable<readonly [string, HeaderValue]>): this {
    for (const [name, value] of headers) this.setHeader(name, value);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const before = this.getHeader(name);
    return this.setHeader(name, before === undefined ? value : [before, value].flat().map(String));
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase())?.[1];
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase());
  }

  getHeaderNames(): string[] {
    return [...this.#headers.keys()];
  }

  getHeaders(): Record<string, HeaderValue> {
    const headers = Object.create(null);
    for (const [key, [, value]] of this.#headers) headers[key] = value;
    return headers;
  }

  removeHeader(name: string): void {
    if (this._header !== null) throw headersSent('remove');
    this.#headers.delete(name.toLowerCase());
  }

  [WIRE_HEADERS](): Record<string, string> {
    const headers: Record<string, string> = {};
    for (const [name, value] of this.#headers.values())
      headers[name] = Array.isArray(value) ? value.join(', ') : `${value}`;
    return headers;
  }

  flushHeaders(): void {
    if (this._header === null) this._implicitHeader();
  }

  write(chunk: unknown, encoding?: unknown, callback: unknown = encoding): boolean {
    const text = written(chunk, typeof encoding === 'string' ? encoding : undefined);
    if (this.finished) return this.#writeAfterEnd();
    this.flushHeaders();
    this.#body += text;
    if (typeof callback === 'function') nextTick(callback);
    return true;
  }

  end(chunk?: unknown, encoding?: unknown, callback?: unknown): this {
    const hasData = Boolean(chunk) && typeof chunk !== 'function';
    const text = hasData ? written(chunk, typeof encoding === 'string' ? encoding : undefined) : '';
    if (this.finished) {
      if (hasData) this.#writeAfterEnd();
      return this;
    }
    const done = [chunk, encoding, callback].find((one) => typeof one === 'function');
    if (done) this.once('finish', done as () => void);
    const isWhole = this._header === null;
    this.flushHeaders();
    this.finished = true;
    if (!this.socket.destroyed) this[SEND](this.#body + text, isWhole);
    return this;
  }

  #writeAfterEnd(): false {
    const error = codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end');
    if (!this.destroyed) nextTick(() => this.emit('error', error));
    return false;
  }

  setTimeout(ms: number, callback?: () => void): this {
    if (callback) this.once('timeout', callback);
    this.socket.setTimeout(ms, () => this.emit('timeout'));
    return this;
  }

  destroy(error?: Error): this {
    this.destroyed = true;
    this.socket.destroy(error);
    return this;
  }

  cork(): void {}

  uncork(): void {}
}
