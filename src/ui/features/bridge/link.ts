import type { BridgeRequest, BridgeResponse, ToPage } from '../../../model/protocol/bridge.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { socketOf } from '../../kit/offer.ts';
import { store, stored } from '../../kit/stored.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { TEXT } from './text.ts';

/** A program, by its User-Agent. */
export interface Client {
  readonly name: string;
  readonly requests: number;
  readonly open: number;
  readonly last: string;
}

interface Bridge {
  readonly state: keyof typeof TEXT.states;
  readonly exportLine: string;
  /** The newest last. */
  readonly clients: readonly Client[];
  /** Who has a request open, or had one a moment ago. */
  readonly present: readonly string[];
}

export const bridgeStore = perSession(() =>
  createImmerStore<Bridge>({ state: 'off', exportLine: '', clients: [], present: [] }),
);

const MOST_CLIENTS = 12;
/** A command is over before anybody could read its name. */
const SHOWN_MS = 8_000;
const REFUSED = 'orrery.bridge-refused';

interface Connection {
  socket?: WebSocket;
  readonly fading: Map<string | undefined, ReturnType<typeof setTimeout>>;
  /** Whose each open request is. */
  readonly owners: Map<number, string>;
}

const connectionOf = perSession(
  (): Connection => ({
    fading: new Map<string | undefined, ReturnType<typeof setTimeout>>(),
    owners: new Map<number, string>(),
  }),
  (session) => session.source.subscribe((event) => event.type === 'visited' && answer(session, event)),
);

/** Connects, unless that was switched off in this tab before a reload. */
export function startBridge(session: Session): void {
  if (connectionOf(session).socket === undefined && !stored('sessionStorage', REFUSED)) allow(session, true);
}

/** Lets real programs into this page's cluster, or no longer. */
export function allow(session: Session, isAllowed: boolean): void {
  const connection = connectionOf(session);
  store('sessionStorage', REFUSED, isAllowed ? undefined : 'yes');
  hangUp(session, isAllowed ? 'calling' : 'off');
  if (!isAllowed) return;
  const own = new WebSocket(socketOf('bridge'));
  connection.socket = own;
  own.onclose = () => connection.socket === own && hangUp(session, 'lost');
  own.onmessage = ({ data }) => {
    const said = JSON.parse(data) as ToPage;
    if (said.do === 'greet')
      bridgeStore(session).setState({ state: said.isYours ? 'ours' : 'taken', exportLine: said.exportLine });
    else pass(session, said);
  };
}

function hangUp(session: Session, state: Bridge['state']): void {
  const connection = connectionOf(session);
  if (connection.socket !== undefined) session.source.visit(null);
  connection.socket?.close();
  connection.socket = undefined;
  connection.owners.clear();
  bridgeStore(session).setState({ state, clients: [], present: [] });
}

function pass(session: Session, visit: BridgeRequest): void {
  if (visit.do === 'open') begin(session, visit);
  if (visit.do === 'close') end(session, visit.id);
  session.source.visit(visit);
}

/** Sends a piece of the cluster's answer back to the program that asked. */
function answer(session: Session, { id, piece }: BridgeResponse): void {
  const { socket } = connectionOf(session);
  if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify({ id, piece }));
  if (piece.is === 'answer' || piece.is === 'end') end(session, id);
}

function begin(session: Session, { id, request: { method, path, headers } }: BridgeRequest & { do: 'open' }): void {
  const name = headers?.['user-agent']?.match(/^kubectl|^[^/ ]{1,24}/)?.[0] || TEXT.unnamed;
  connectionOf(session).owners.set(id, name);
  const { clients, present } = bridgeStore(session).getState();
  const { requests = 0, open = 0 } = clients.find((one) => one.name === name) ?? {};
  const client = { name, requests: requests + 1, open: open + 1, last: `${method} ${path}` };
  bridgeStore(session).setState({
    clients: [...clients.filter((one) => one.name !== name), client].slice(-MOST_CLIENTS),
    present: present.includes(name) ? present : [...present, name],
  });
}

function end(session: Session, id: number): void {
  const connection = connectionOf(session);
  const name = connection.owners.get(id);
  connection.owners.delete(id);
  bridgeStore(session).setState(({ clients }) => ({
    clients: clients.map((one) => (one.name === name ? { ...one, open: one.open - 1 } : one)),
  }));
  const fade = (): void => {
    connection.fading.delete(name);
    if (![...connection.owners.values()].some((one) => one === name))
      bridgeStore(session).setState(({ present }) => ({ present: present.filter((one) => one !== name) }));
  };
  clearTimeout(connection.fading.get(name));
  connection.fading.set(name, setTimeout(fade, SHOWN_MS));
}
