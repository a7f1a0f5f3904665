/** fetch, with the headers and errors of undici, which is Node's (lib/web/fetch/index.js there). */
import type { NodeReply, NodeResponse } from '../../../protocol.ts';
import { lacks } from '../core/output.ts';
import { call, connectionError } from '../http/calls.ts';
import { STATUS_CODES } from '../http/codes.ts';
import { byteLength, bytesOf, readable, written } from '../modules/buffer.ts';
import { URLSearchParams } from './search-params.ts';
import { URL } from './url.ts';

type Pairs = Iterable<readonly unknown[]> | Record<string, unknown>;

class Headers {
  readonly #values = new Map<string, string>();

  constructor(given: Pairs = {}) {
    for (const [name, value] of Symbol.iterator in given ? given : Object.entries(given))
      this.append(String(name), value);
  }

  get(name: string): string | null {
    return this.#values.get(name.toLowerCase()) ?? null;
  }

  has(name: string): boolean {
    return this.#values.has(name.toLowerCase());
  }

  set(name: string, value: unknown): void {
    this.#values.set(name.toLowerCase(), String(value));
  }

  append(name: string, value: unknown): void {
    this.set(name, this.has(name) ? `${this.get(name)}, ${value}` : value);
  }

  delete(name: string): void {
    this.#values.delete(name.toLowerCase());
  }

  getSetCookie(): string[] {
    return this.get('set-cookie')?.split(/, (?=[\w-]+=)/) ?? [];
  }

  forEach(visit: (value: string, name: string) => void): void {
    for (const [name, value] of this) visit(value, name);
  }

  keys(): Iterator<string> {
    return [...this].map(([name]) => name).values();
  }

  values(): Iterator<string> {
    return [...this].map(([, value]) => value).values();
  }

  entries(): Iterator<[string, string]> {
    return [...this.#values].sort(([a], [b]) => (a < b ? -1 : 1)).values();
  }

  [Symbol.iterator](): Iterator<[string, string]> {
    return this.entries();
  }
}

const TEXT = Symbol('text');

class Body {
  readonly headers: Headers;
  bodyUsed = false;
  declare readonly [TEXT]: string;

  constructor(body: unknown, headers: Pairs | undefined) {
    this.headers = new Headers(headers);
    const bytes = body instanceof ArrayBuffer ? new Uint8Array(body) : body;
    const isBinary = ArrayBuffer.isView(bytes);
    Object.defineProperty(this, TEXT, { value: isBinary ? written(bytes) : String(body ?? '') });
    const type = body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain';
    if (body !== undefined && body !== null && !isBinary && !this.headers.has('content-type'))
      this.headers.set('content-type', `${type};charset=UTF-8`);
  }

  #read<Value>(convert: (text: string) => Value): Promise<Value> {
    if (this.bodyUsed) return Promise.reject(new TypeError('Body is unusable: Body has already been read'));
    this.bodyUsed = true;
    return Promise.resolve(this[TEXT]).then(convert);
  }

  get body(): never {
    return lacks('ReadableStream');
  }

  blob(): never {
    return lacks('Blob');
  }

  text(): Promise<string> {
    return this.#read(readable);
  }

  json(): Promise<unknown> {
    return this.#read((text) => JSON.parse(text));
  }

  bytes(): Promise<Uint8Array> {
    return this.#read((text) => new Uint8Array(bytesOf(text).buffer));
  }

  arrayBuffer(): Promise<ArrayBufferLike> {
    return this.#read((text) => bytesOf(text).buffer);
  }
}

interface RequestOptions {
  readonly method?: string;
  readonly headers?: Pairs;
  readonly body?: unknown;
  readonly signal?: AbortSignal;
  readonly redirect?: string;
}

class Request extends Body {
  readonly url: string;
  readonly method: string;
  readonly signal: AbortSignal | undefined;
  readonly redirect: string;

  constructor(input: unknown, options: RequestOptions = {}) {
    const from = input instanceof Request ? input : undefined;
    super(options.body ?? (from?.[TEXT] || undefined), options.headers ?? from?.headers);
    try {
      this.url = new URL(from?.url ?? input).href;
    } catch (cause) {
      throw new TypeError(`Failed to parse URL from ${input}`, { cause });
    }
    this.method = (options.method ?? from?.method ?? 'GET').toUpperCase();
    this.signal = options.signal ?? from?.signal;
    this.redirect = options.redirect ?? from?.redirect ?? 'follow';
    if (this[TEXT] !== '' && /^(GET|HEAD)$/.test(this.method))
      throw new TypeError('Request with GET/HEAD method cannot have body.');
  }
}

class Response extends Body {
  readonly status: number;
  readonly statusText: string;
  readonly ok: boolean;
  redirected = false;
  url = '';

  constructor(body?: unknown, options: { status?: number; statusText?: string; headers?: Pairs } = {}) {
    super(body, options.headers);
    this.status = options.status ?? 200;
    this.statusText = options.statusText ?? '';
    this.ok = this.status >= 200 && this.status < 300;
  }

  static json(value: unknown, options: { headers?: Pairs } = {}): Response {
    const headers = new Headers(options.headers);
    if (!headers.has('content-type')) headers.set('content-type', 'application/json');
    return new Response(JSON.stringify(value), { ...options, headers });
  }

  clone(): Response {
    return Object.assign(new Response(this[TEXT], this), { url: this.url, redirected: this.redirected });
  }
}

const MOST_REDIRECTS = 20;
const failed = (cause: Error): Error => new TypeError('fetch failed', { cause });

async function fetch(input: unknown, options?: RequestOptions): Promise<Response> {
  let request = new Request(input, options);
  for (let redirects = 0; redirects <= MOST_REDIRECTS; redirects++) {
    const { status, headers, body } = await send(request);
    const response = new Response(body, { status, statusText: STATUS_CODES[status], headers });
    if (!new Headers(headers).has('content-type')) response.headers.delete('content-type');
    const location = [301, 302, 303, 307, 308].includes(status) ? response.headers.get('location') : null;
    if (location === null || request.redirect === 'manual')
      return Object.assign(response, { url: request.url, redirected: redirects > 0 });
    if (request.redirect === 'error') throw failed(new Error('unexpected redirect'));
    const becomesGet = status === 303 || (status < 303 && request.method === 'POST');
    if (becomesGet) request.headers.delete('content-type');
    request = new Request(new URL(location, request.url), {
      method: becomesGet ? 'GET' : request.method,
      body: becomesGet ? undefined : request[TEXT] || undefined,
      headers: request.headers,
      signal: request.signal,
    });
  }
  throw failed(new Error('redirect count exceeded'));
}

function send(request: Request): Promise<NodeResponse> {
  const { method, signal, [TEXT]: body } = request;
  const url = request.url.replace(/#.*/, '');
  signal?.throwIfAborted();
  if (!/^https?:/.test(url)) throw failed(new Error('unknown scheme'));
  const headers = {
    host: new URL(url).host,
    connection: 'keep-alive',
    accept: '*/*',
    'accept-language': '*',
    'sec-fetch-mode': 'cors',
    'user-agent': 'node',
    ...Object.fromEntries(request.headers),
    ...((body !== '' || /^P/.test(method)) && { 'content-length': String(byteLength(body)) }),
  };
  return new Promise((resolve, reject) => {
    const giveUp = call({ url, method, headers, body }, (reply: NodeReply) => {
      signal?.removeEventListener('abort', abort);
      if ('error' in reply) reject(failed(connectionError(reply.error, url)));
      else resolve(reply);
    });
    const abort = (): void => {
      giveUp();
      reject(signal?.reason);
    };
    signal?.addEventListener('abort', abort);
  });
}

Object.assign(globalThis, { fetch, Headers, Request, Response });
