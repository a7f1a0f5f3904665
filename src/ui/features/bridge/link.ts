import { createStore } from 'zustand/vanilla';
import type { ToPage, Visit } from '../../../worker/protocol.ts';
import { socketOf } from '../../kit/offer.ts';
import { store, stored } from '../../kit/stored.ts';
import { cluster } from '../../session/cluster.ts';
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

export const bridge = createStore<Bridge>(() => ({ state: 'off', exportLine: '', clients: [], present: [] }));

const MOST_CLIENTS = 12;
/** A command is over before anybody could read its name. */
const SHOWN_MS = 8_000;
const REFUSED = 'orrery.bridge-refused';

let socket: WebSocket | undefined;
const fading = new Map<string | undefined, ReturnType<typeof setTimeout>>();
/** Whose each open request is. */
const owners = new Map<number, string>();

/** Connects, unless that was switched off in this tab before a reload. */
export function startBridge(): void {
  if (socket === undefined && !stored('sessionStorage', REFUSED)) allow(true);
}

/** Lets real programs into this page's cluster, or no longer. */
export function allow(isAllowed: boolean): void {
  store('sessionStorage', REFUSED, isAllowed ? undefined : 'yes');
  hangUp(isAllowed ? 'calling' : 'off');
  if (!isAllowed) return;
  const own = new WebSocket(socketOf('bridge'));
  socket = own;
  own.onclose = () => socket === own && hangUp('lost');
  own.onmessage = ({ data }) => {
    const said = JSON.parse(data) as ToPage;
    if (said.do === 'greet') bridge.setState({ state: said.isYours ? 'ours' : 'taken', exportLine: said.exportLine });
    else pass(said, own);
  };
}

function hangUp(state: Bridge['state']): void {
  if (socket !== undefined) cluster().visit(null);
  socket?.close();
  socket = undefined;
  owners.clear();
  bridge.setState({ state, clients: [], present: [] });
}

function pass(visit: Visit, from: WebSocket): void {
  if (visit.do === 'open') begin(visit);
  if (visit.do === 'close') end(visit.id);
  cluster().visit(visit, ({ id, piece }) => {
    if (from.readyState === WebSocket.OPEN) from.send(JSON.stringify({ id, piece }));
    if (piece.is === 'answer' || piece.is === 'end') end(id);
  });
}

function begin({ id, request: { method, path, headers } }: Visit & { do: 'open' }): void {
  const name = headers?.['user-agent']?.match(/^kubectl|^[^/ ]{1,24}/)?.[0] || TEXT.unnamed;
  owners.set(id, name);
  const { clients, present } = bridge.getState();
  const { requests = 0, open = 0 } = clients.find((one) => one.name === name) ?? {};
  const client = { name, requests: requests + 1, open: open + 1, last: `${method} ${path}` };
  bridge.setState({
    clients: [...clients.filter((one) => one.name !== name), client].slice(-MOST_CLIENTS),
    present: present.includes(name) ? present : [...present, name],
  });
}

function end(id: number): void {
  const name = owners.get(id);
  owners.delete(id);
  bridge.setState(({ clients }) => ({
    clients: clients.map((one) => (one.name === name ? { ...one, open: one.open - 1 } : one)),
  }));
  const fade = (): void => {
    fading.delete(name);
    if (![...owners.values()].some((one) => one === name))
      bridge.setState(({ present }) => ({ present: present.filter((one) => one !== name) }));
  };
  clearTimeout(fading.get(name));
  fading.set(name, setTimeout(fade, SHOWN_MS));
}
