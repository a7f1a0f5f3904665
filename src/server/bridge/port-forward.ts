import { createServer, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import { NO_ANSWER } from '../../engine/os/shell/network.ts';
import type { RestRequest } from '../../model/api/rest.ts';
import { messageOf } from './refusal.ts';
import { bytesOf } from './requests.ts';
import { Spdy, streamTo } from './spdy.ts';
import type { Switchboard } from './switchboard.ts';

/** One connection to a port of the pod, and where it is told why that failed. */
interface Connection {
  readonly port: number;
  readonly data: Duplex;
  readonly errors: Duplex;
}

/** As kubectl does it: a pair of streams for each connection. Source: client-go/tools/portforward/portforward.go */
export function forwardOverSpdy(wire: Duplex, head: RestRequest, board: Switchboard): void {
  const waiting = new Map<string | undefined, Duplex>();
  new Spdy(wire, (stream, headers) => {
    const pair = headers.get('requestid');
    const errors = waiting.get(pair);
    waiting.delete(pair);
    if (errors === undefined) waiting.set(pair, stream);
    else serve({ port: Number(headers.get('port')), data: stream, errors }, head, board);
  });
}

/** As libraries do it: a pair of channels for each port. Source: kubelet/pkg/cri/streaming/portforward/websocket.go */
export function forwardOverChannels(
  socket: WebSocket,
  ports: readonly number[],
  head: RestRequest,
  board: Switchboard,
): void {
  const channel = (number: number, port: number): Duplex => {
    socket.send(Buffer.of(number, port & 0xff, port >> 8));
    const stream = streamTo((chunk) => socket.send(Buffer.concat([Buffer.of(number), chunk])));
    socket.on('message', (data: Buffer) => data[0] === number && stream.push(data.subarray(1)));
    socket.on('close', () => stream.destroy());
    return stream;
  };
  let open = ports.length;
  for (const [i, port] of ports.entries()) {
    const connection = { port, data: channel(2 * i, port), errors: channel(2 * i + 1, port) };
    connection.errors.on('close', () => --open === 0 && socket.close(1000));
    serve(connection, head, board);
  }
}

/** Only HTTP is carried: requests are read here and answered one by one. */
function serve({ port, data, errors }: Connection, head: RestRequest, board: Switchboard): void {
  const server = createServer((incoming, out) => {
    const { url: path = '/', method = 'GET', headers } = incoming;
    const fail = (why: string): unknown => errors.write(why, () => data.destroy());
    const send = (body: Buffer): void => {
      const more = JSON.stringify({ headers, ...(body.length > 0 && { body: body.toString() }) });
      const query = { ports: String(port), path, method, host: headers.host ?? '', more };
      board.open({ ...head, method: 'POST', query }, (piece) => {
        if (piece.is !== 'answer') return;
        const { page } = (piece.response.body ?? {}) as { page?: Page };
        if (page === undefined) fail(messageOf(piece.response.body));
        else if (page.status === NO_ANSWER) data.destroy();
        else writePage(out, page);
      });
    };
    bytesOf(incoming).then(send, (error) => fail(String(error)));
  });
  data.on('close', () => errors.end());
  // A client may have finished writing before its answer comes.
  Object.assign(server, { httpAllowHalfOpen: true }).emit('connection', data);
}

interface Page {
  readonly status: number;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

function writePage(out: ServerResponse, { status, body, headers = {} }: Page): void {
  out.setHeader('content-type', body.startsWith('<') ? 'text/html' : 'text/plain');
  // A pod chooses these, so one that HTTP cannot carry is left out.
  for (const [name, value] of Object.entries(headers))
    if (/^[\w-]+$/.test(name) && /^[ -~]*$/.test(value) && name !== 'Connection') out.setHeader(name, value);
  out.setHeader('content-length', Buffer.byteLength(body));
  out.writeHead(status >= 200 && status <= 999 ? status : 502).end(body);
}
