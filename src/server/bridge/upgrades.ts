import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws';
import { isLastPiece } from '../../engine/inputs/calls/pieces.ts';
import type { RestRequest } from '../../model/api/rest.ts';
import { type Channels, overSpdy, overWebSocket } from './channels.ts';
import { forwardOverChannels, forwardOverSpdy } from './port-forward.ts';
import { Refusal } from './refusal.ts';
import { headOf, MAX_BODY_BYTES, valuesOf } from './requests.ts';
import { Session } from './session.ts';
import type { Switchboard } from './switchboard.ts';

const TUNNEL = 'SPDY/3.1+portforward.k8s.io';
const BASE64 = 'base64.binary.k8s.io';
const SESSIONS = ['v5.', 'v4.', 'v4.base64.', '', 'base64.'].map((version) => `${version}channel.k8s.io`);
const PROTOCOLS = [TUNNEL, ...SESSIONS, 'binary.k8s.io', BASE64];
const SPDY_SESSIONS = ['v4.', 'v3.', 'v2.'].map((version) => `${version}channel.k8s.io`);

const sockets = new WebSocketServer({
  noServer: true,
  clientTracking: false,
  maxPayload: MAX_BODY_BYTES,
  handleProtocols: (offered) => PROTOCOLS.find((protocol) => offered.has(protocol)) ?? false,
});

/** Serves what leaves HTTP behind: sessions, forwarded ports, and watches and logs over a WebSocket. Throws a `Refusal`. */
export function upgrade(incoming: IncomingMessage, wire: Duplex, unread: Buffer, board: Switchboard): void {
  const head = headOf(incoming);
  const way = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(exec|attach|portforward)$/.exec(head.path)?.[1];
  const startSession = (channels: Channels): unknown =>
    new Session(channels, head, valuesOf(incoming, 'command'), board);
  if (incoming.headers.upgrade?.toLowerCase() !== 'websocket') {
    const offered = String(incoming.headers['x-stream-protocol-version']).split(/, */);
    const protocol = way === 'portforward' ? 'portforward.k8s.io' : SPDY_SESSIONS.find((one) => offered.includes(one));
    if (way === undefined || protocol === undefined)
      throw new Refusal(400, `this needs a WebSocket, or SPDY with one of ${SPDY_SESSIONS.join(', ')}`);
    wire.write(
      `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
    );
    if (way === 'portforward') forwardOverSpdy(wire, head, board);
    else overSpdy(wire, protocol, head, startSession);
    return;
  }
  sockets.handleUpgrade(incoming, wire, unread, (socket) => {
    // ws has already closed it, with the code that says what was wrong with the frame.
    socket.on('error', () => {});
    if (way === undefined) stream(socket, head, board);
    else if (way !== 'portforward') startSession(overWebSocket(socket));
    else if (socket.protocol === TUNNEL) forwardOverSpdy(createWebSocketStream(socket), head, board);
    else forwardOverChannels(socket, valuesOf(incoming, 'ports').join().split(',').map(Number), head, board);
  });
}

/** As dashboards read them. Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/watch.go (HandleWS) */
function stream(socket: WebSocket, request: RestRequest, board: Switchboard): void {
  const sendText = (text: string): void =>
    socket.send(socket.protocol === BASE64 ? Buffer.from(text).toString('base64') : Buffer.from(text));
  const { close } = board.open(request, (piece) => {
    if (piece.is === 'events') for (const event of piece.events) socket.send(JSON.stringify(event));
    if (piece.is === 'data') sendText(piece.text);
    if (piece.is === 'answer') {
      const { status, body } = piece.response;
      if (typeof body === 'string') sendText(body);
      else socket.send(JSON.stringify(status === 200 ? body : { type: 'ERROR', object: body }));
    }
    if (isLastPiece(piece)) socket.close(1000);
  });
  socket.on('close', close);
}
