/** Source: Node's lib/_http_server.js. The engine adds the header `Date`, so that answering does not read the clock. */
import type { NodeResponse } from '../../../protocol.ts';
import { codedError } from '../core/errors.ts';
import { byteLength } from '../modules/buffer.ts';
import { STATUS_CODES } from './codes.ts';
import type { IncomingMessage } from './incoming.ts';
import { type HeaderValue, headersSent, OutgoingMessage, SEND, WIRE_HEADERS } from './outgoing.ts';

type Headers = Record<string, HeaderValue> | readonly (string | readonly string[])[];

export class ServerResponse extends OutgoingMessage {
  declare statusCode: number;
  declare statusMessage: string | undefined;
  req: IncomingMessage;
  readonly #deliver: (response: NodeResponse) => void;
  #status = 200;

  constructor(req: IncomingMessage, deliver: (response: NodeResponse) => void) {
    super();
    this.req = req;
    this.socket = req.socket;
    this.#deliver = deliver;
  }

  _implicitHeader(): void {
    this.writeHead(this.statusCode);
  }

  writeHead(status: number, reason?: string | Headers, more?: Headers): this {
    if (this._header !== null) throw headersSent('write');
    const code = status | 0;
    if (code < 100 || code > 999)
      throw codedError('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${status}`, RangeError);
    const headers = typeof reason === 'string' ? more : (more ?? reason);
    if (Array.isArray(headers)) {
      const flat = Array.isArray(headers[0]) ? headers.flat() : headers;
      for (let i = 0; i < flat.length; i += 2) this.appendHeader(flat[i], flat[i + 1]);
    } else if (headers) this.setHeaders(Object.entries(headers));
    this.statusCode = code;
    this.#status = code;
    this.statusMessage = typeof reason === 'string' ? reason : this.statusMessage || (STATUS_CODES[code] ?? 'unknown');
    this._header = `HTTP/1.1 ${code} ${this.statusMessage}\r\n`;
    return this;
  }

  writeContinue(): void {}

  [SEND](body: string, isWhole: boolean): void {
    const status = this.#status;
    const hasBody = this.req.method !== 'HEAD' && status !== 204 && status !== 304 && status >= 200;
    const headers = this[WIRE_HEADERS]();
    if (!this.hasHeader('connection')) {
      const closes = this.req.headers.connection === 'close';
      headers.Connection = closes ? 'close' : 'keep-alive';
      const timeoutMs = this.socket.server?.keepAliveTimeout;
      if (!closes && timeoutMs && !this.hasHeader('keep-alive'))
        headers['Keep-Alive'] = `timeout=${Math.floor(timeoutMs / 1000)}`;
    }
    if (hasBody && !this.hasHeader('content-length') && !this.hasHeader('transfer-encoding')) {
      if (isWhole) headers['Content-Length'] = String(byteLength(body));
      else headers['Transfer-Encoding'] = 'chunked';
    }
    this.#deliver({ status, headers, body: hasBody ? body : '' });
  }
}

ServerResponse.prototype.statusCode = 200;
