/** Source: Node's lib/net.js and lib/_http_server.js. */
import EventEmitter from 'node:events';
import type { NodeRequest, NodeResponse } from '../../../protocol.ts';
import { codedError, described, errnoOf, meaningOf } from '../core/errors.ts';
import { noteRead, started, system } from '../core/host.ts';
import { nextTick } from '../core/loop.ts';
import { answered, hasEnded, lacks } from '../core/output.ts';
import { Queue } from '../core/queue.ts';
import { IncomingMessage, type Peer, Socket } from './incoming.ts';
import { ServerResponse } from './response.ts';

interface Binding {
  readonly server: Server;
  readonly address: string;
  readonly port: number;
}

const bindings = new Queue<Binding>();
const connections = new Queue<{ readonly server: Server; readonly socket: Socket }>();

const isLoopback = (address: string): boolean => /^(127\.|::1$)/.test(address);
const bindingOf = (server: Server): Binding | undefined => bindings.list().find((one) => one.server === server);
const socketsOf = (server: Server): Socket[] =>
  connections.list().flatMap((one) => (one.server === server ? one.socket : []));

export const listening = (): { port: number; isLocal: boolean }[] =>
  bindings.list().map(({ port, address }) => ({ port, isLocal: isLoopback(address) }));

export const waitsForRequests = (): boolean =>
  !connections.isEmpty || bindings.list().some(({ server }) => server.isReferenced);

export class Server extends EventEmitter {
  timeout = 0;
  keepAliveTimeout = 5_000;
  headersTimeout = 60_000;
  requestTimeout = 300_000;
  isReferenced = true;

  constructor(...args: unknown[]) {
    super();
    const listener = args.find((one) => typeof one === 'function');
    if (listener) this.on('request', listener as () => void);
  }

  get listening(): boolean {
    return bindingOf(this) !== undefined;
  }

  listen(...args: unknown[]): this {
    if (this.listening)
      throw codedError('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.');
    if (typeof args.at(-1) === 'function') this.once('listening', args.pop() as () => void);
    const [first, second] = args;
    const options: { port?: unknown; host?: unknown; path?: unknown } =
      typeof first === 'object' && first !== null ? first : { port: first, host: second };
    const path = options.path ?? (typeof first === 'string' && !(Number(first) >= 0) ? first : undefined);
    const failure = path === undefined ? this.#bind(portOf(options.port), options.host) : socketFileError(String(path));
    nextTick(() => (failure ? this.emit('error', failure) : this.emit('listening')));
    return this;
  }

  #bind(wanted: number, host: unknown): Error | undefined {
    const names: Record<string, string> = { '': '::', localhost: '127.0.0.1', [started.hostname]: started.address };
    const given = typeof host === 'string' ? host : '';
    const address = names[given] ?? given;
    if (!/^[\d.]+$|:/.test(address)) return lookupError(address);
    const isTaken = (port: number): boolean =>
      bindings.list().some((one) => one.port === port) || system.isPortTaken(port);
    // Linux's net.ipv4.ip_local_port_range.
    let port = wanted || 32_768 + Math.floor(system.random() * 28_000);
    while (wanted === 0 && isTaken(port)) port++;
    const isOwn = isLoopback(address) || ['::', '0.0.0.0', started.address].includes(address);
    if (!isOwn || isTaken(port)) return listenError(isOwn ? 'EADDRINUSE' : 'EADDRNOTAVAIL', address, port);
    bindings.add({ server: this, address, port });
    return undefined;
  }

  address(): object | null {
    const { address, port } = bindingOf(this) ?? {};
    return address === undefined ? null : { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port };
  }

  close(callback?: (error?: Error) => void): this {
    const wasListening = bindings.remove(({ server }) => server === this) !== undefined;
    if (typeof callback === 'function')
      this.once(
        'close',
        wasListening ? callback : () => callback(codedError('ERR_SERVER_NOT_RUNNING', 'Server is not running.')),
      );
    closeIfDrained(this);
    return this;
  }

  closeAllConnections(): void {
    for (const socket of socketsOf(this)) socket.destroy();
  }

  /** A connection ends with its request, so none is ever idle. */
  closeIdleConnections(): void {}

  getConnections(callback: (error: null, count: number) => void): void {
    nextTick(callback, null, socketsOf(this).length);
  }

  setTimeout(ms: number, callback?: () => void): this {
    this.timeout = ms;
    return callback ? this.on('timeout', callback) : this;
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }
}

function portOf(given: unknown): number {
  const port = Number(given ?? 0);
  if (Number.isInteger(port) && port >= 0 && port < 65_536 && given !== '') return port;
  const message = `options.port should be >= 0 and < 65536. Received ${described(given)}.`;
  throw codedError('ERR_SOCKET_BAD_PORT', message, RangeError);
}

function listenError(code: string, address: string, port: number): Error {
  const error = new Error(`listen ${code}: ${meaningOf(code)} ${address}${port < 0 ? '' : `:${port}`}`);
  return Object.assign(error, { code, errno: errnoOf(code), syscall: 'listen', address, port });
}

/** A Service named as the variable makes it something like `tcp://10.96.0.5:80`, which Node takes for a file. */
const socketFileError = (path: string): Error =>
  path.includes('://') ? listenError('EACCES', path, -1) : lacks('server.listen(path)');

export const lookupError = (hostname: string): Error =>
  Object.assign(new Error(`getaddrinfo ENOTFOUND ${hostname}`), {
    errno: errnoOf('ENOTFOUND'),
    code: 'ENOTFOUND',
    syscall: 'getaddrinfo',
    hostname,
  });

function closeIfDrained(server: Server): void {
  if (!server.listening && socketsOf(server).length === 0) nextTick(() => server.emit('close'));
}

export function receive(request: NodeRequest): void {
  const { id, port } = request;
  const binding = bindings.list().find((one) => one.port === port);
  if (binding === undefined) {
    answered.add({ id });
    return;
  }
  const { server } = binding;
  // A socket that listens on IPv6 sees an IPv4 address in this form.
  const prefix = binding.address === '::' ? '::ffff:' : '';
  const peer = peerOf(request.client, prefix);
  const socket = new Socket(peer, () => {
    if (!res.finished && !hasEnded()) answered.add({ id });
    connections.remove((one) => one.socket === socket);
    nextTick(closeMessages, req, res);
    closeIfDrained(server);
  });
  socket.localAddress = prefix + (isLoopback(binding.address) ? binding.address : started.address);
  socket.localPort = port;
  socket.server = server;
  const req = new IncomingMessage(socket, new Proxy(request.headers, NOTING_READS), request.body);
  req.method = request.method;
  req.url = request.path;
  const res: ServerResponse = new ServerResponse(req, (response: NodeResponse) => {
    if (!hasEnded()) answered.add({ id, response });
    nextTick(() => {
      res.writableFinished = true;
      res.emit('finish');
      socket.destroy();
    });
  });
  connections.add({ server, socket });
  if (server.timeout > 0) socket.setTimeout(server.timeout, () => server.emit('timeout', socket) || socket.destroy());
  server.emit('connection', socket);
  server.emit('request', req, res);
}

function closeMessages(req: IncomingMessage, res: ServerResponse): void {
  res.destroyed = true;
  res.emit('close');
  // Reading the request to its end takes time, and nobody else would notice.
  if (req.listenerCount('close') + req.listenerCount('end') > 0) req.resume();
}

function peerOf(client: string, prefix: string): Peer {
  const read = (field: string, index: number): string => {
    noteRead(field);
    return client.split(':')[index] ?? '';
  };
  return { address: () => prefix + read('address', 0), port: () => Number(read('client', 1)) };
}

function noted<Headers extends object>(headers: Headers, name: string | symbol): Headers {
  if (typeof name === 'string' && Object.hasOwn(headers, name)) noteRead(`header ${name}`);
  return headers;
}

const NOTING_READS: ProxyHandler<Record<string, string>> = {
  get: (headers, name) => Reflect.get(noted(headers, name), name),
  getOwnPropertyDescriptor: (headers, name) => Reflect.getOwnPropertyDescriptor(noted(headers, name), name),
};
