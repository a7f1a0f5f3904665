import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import type { BridgeResponse, ToPage } from '../../model/protocol/bridge.ts';
import type { Extension } from '../extension.ts';
import type { Api } from './api.ts';
import { isLocal, refuseUpgrade } from './guards.ts';
import { Refusal } from './refusal.ts';

export { openApi } from './api.ts';

/** Lets a page on this computer be the cluster behind the API: the first that asks, and the next when that one leaves. */
export function bridgeToPages({ board, exportLine }: Api): Extension {
  const sockets = new WebSocketServer({ noServer: true });
  let holder: WebSocket | undefined;
  const tell = (page: WebSocket, message: ToPage): void => page.send(JSON.stringify(message));
  const hand = (page: WebSocket | undefined): void => {
    holder = page;
    board.plug(page && ((visit) => tell(page, visit)));
    if (page !== undefined) tell(page, { do: 'greet', isYours: true, exportLine });
  };
  const welcome = (page: WebSocket): void => {
    if (holder === undefined) hand(page);
    else tell(page, { do: 'greet', isYours: false, exportLine });
    page.on('message', (data) => {
      const said = pieceOf(String(data));
      if (said === undefined) page.close(1007, 'that is no piece of an answer');
      else if (page === holder) board.hear(said);
    });
    page.on('error', () => page.terminate());
    page.on('close', () => page === holder && hand([...sockets.clients].findLast((other) => other !== page)));
  };
  return {
    name: 'bridge',
    offer: (request) => (isLocal(request) ? 'on' : undefined),
    upgrade(request: IncomingMessage, wire: Duplex, unread: Buffer): void {
      const isOwn = isLocal(request) && request.headers.origin === `http://${request.headers.host}`;
      if (isOwn) sockets.handleUpgrade(request, wire, unread, welcome);
      else refuseUpgrade(wire, new Refusal(403, "only this server's own page, on this computer, can be the cluster"));
    },
  };
}

function pieceOf(text: string): BridgeResponse | undefined {
  try {
    const said = JSON.parse(text) as BridgeResponse;
    return typeof said.piece.is === 'string' ? said : undefined;
  } catch {
    return undefined;
  }
}
