import { createServer } from 'node:http';
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import type { RestRequest } from '../../model/api/rest.ts';
import { messageOf } from './refusal.ts';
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

/** The model's pods speak HTTP and nothing else, so requests are read here and answered one by one. */
function serve({ port, data, errors }: Connection, head: RestRequest, board: Switchboard): void {
  const server = createServer(({ url: path = '/', method = 'GET', headers: { host = '' } }, out) => {
    board.open({ ...head, method: 'POST', query: { ports: String(port), path, method, host } }, (piece) => {
      if (piece.is !== 'answer') return;
      const { status, body } = piece.response;
      if (typeof body === 'string') {
        const type = body.startsWith('<') ? 'text/html' : 'text/plain';
        out.writeHead(status, { 'content-type': type, 'content-length': Buffer.byteLength(body) }).end(body);
      } else errors.write(messageOf(body), () => data.destroy());
    });
  });
  data.on('close', () => errors.end());
  // A client may have finished writing before its answer comes.
  Object.assign(server, { httpAllowHalfOpen: true }).emit('connection', data);
}
