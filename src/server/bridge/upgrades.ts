import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws';
import { isLastPiece } from '../../engine/inputs/calls/pieces.ts';
import type { RestRequest } from '../../model/api/rest.ts';
import { forwardOverChannels, forwardOverSpdy } from './port-forward.ts';
import { Refusal } from './refusal.ts';
import { headOf, MAX_BODY_BYTES, valuesOf } from './requests.ts';
import { Session } from './session.ts';
import type { Switchboard } from './switchboard.ts';

const TUNNEL = 'SPDY/3.1+portforward.k8s.io';
const BASE64 = 'base64.binary.k8s.io';
const PROTOCOLS = [TUNNEL, 'v5.channel.k8s.io', 'v4.channel.k8s.io', 'channel.k8s.io', 'binary.k8s.io', BASE64];
const TO_SPDY =
  'HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: portforward.k8s.io\r\n\r\n';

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
  if (incoming.headers.upgrade?.toLowerCase() !== 'websocket') {
    if (way !== 'portforward')
      throw new Refusal(400, 'this needs a WebSocket, which kubectl uses from version 1.30 on');
    wire.write(TO_SPDY);
    forwardOverSpdy(wire, head, board);
    return;
  }
  sockets.handleUpgrade(incoming, wire, unread, (socket) => {
    // ws has already closed it, with the code that says what was wrong with the frame.
    socket.on('error', () => {});
    if (way === undefined) stream(socket, head, board);
    else if (way !== 'portforward') new Session(socket, head, valuesOf(incoming, 'command'), board);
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
