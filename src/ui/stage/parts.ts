import { CLOUD } from '../session/cloud.ts';
import { componentOf, hostOf } from '../session/keys.ts';
import type { Selection } from '../session/view.ts';
import type { Rect } from './geometry.ts';
import { AGENTS, type Layout, type Part } from './layout/types.ts';

/** The parts that may stand for an address, the closest first; which of them is drawn is up to the layout. */
export function partsFor(address: string): readonly string[] {
  const node = `node/${hostOf(address)}`;
  const component = componentOf(address);
  switch (component) {
    case 'kubectl':
    case 'user':
      return ['kubectl'];
    case 'cloud-controller-manager':
      return ['cloud'];
    case 'cloud':
      return [address];
    // Pods that speak for their node: kindnet writes the CNI plugin's configuration, CoreDNS only listens.
    case 'kindnet':
      return [`cni@${hostOf(address)}`, node];
    case 'machine':
    case 'coredns':
      return [node];
    default:
      return [address, component, node];
  }
}

export type Places = ReadonlyMap<string, Rect>;

const known = new WeakMap<Layout, Places>();

/** Where each part is. */
export function placesOf(layout: Layout): Places {
  let places = known.get(layout);
  if (places === undefined) {
    places = new Map(partsOf(layout).map(({ id, rect }) => [id, rect]));
    known.set(layout, places);
  }
  return places;
}

/** The drawn part that stands for an address, if there is one. */
export const partIn = (places: Places, address: string): string | undefined =>
  partsFor(address).find((part) => places.has(part));

const CARDS = ['kubectl', 'etcd', 'scheduler', 'controller-manager', 'cloud', CLOUD, 'users'];

/** Every part that the keyboard can reach, pods excepted. */
export function partsOf(layout: Layout): readonly Part[] {
  const { cards, members, apiservers, controllers, loadBalancer, machines, services, systemServices } = layout;
  return [
    ...CARDS.flatMap((id) => (cards[id] === undefined ? [] : [{ id, rect: cards[id] }])),
    // A single member is etcd's card.
    ...(cards.etcd === undefined ? members : []),
    ...apiservers,
    ...controllers,
    ...(loadBalancer === undefined ? [] : [loadBalancer]),
    ...machines.flatMap(({ name, head, agents, processes }) => [
      // The card's own place is its name and state: the rest of it is other parts.
      { id: `node/${name}`, rect: head },
      ...AGENTS.flatMap((agent) =>
        agents[agent] === undefined ? [] : [{ id: `${agent}@${name}`, rect: agents[agent] }],
      ),
      ...processes,
    ]),
    ...(layout.tiles ?? []),
    ...services,
    ...systemServices,
  ];
}

/** What selecting a part selects; addresses of shared cards are looked up by the caller. */
export function selectionOf(part: string, addressOf: (component: string) => string | undefined): Selection | undefined {
  if (part.startsWith('node/')) return { type: 'object', key: `Node//${part.slice(5)}` };
  if (part.includes('@')) return { type: 'component', address: part };
  if (part.startsWith('controller/')) {
    const manager = addressOf('controller-manager');
    return manager === undefined ? undefined : { type: 'component', address: manager, actor: part.slice(11) };
  }
  if (part.includes('/')) return { type: 'object', key: part };
  const component = part === 'cloud' ? 'cloud-controller-manager' : part;
  const address = addressOf(component);
  return address === undefined ? { type: 'ghost', component } : { type: 'component', address };
}

/** Whether a part shows what is selected. */
export function isShownBy(part: string, selection: Selection | null): boolean {
  switch (selection?.type) {
    case 'component':
      if (selection.actor !== undefined) return part === `controller/${selection.actor}`;
      // A node's card stands for what has no mark of its own, but is not it.
      return partsFor(selection.address).some((one) => one === part && !one.startsWith('node/'));
    case 'ghost':
      return part === (selection.component === 'cloud-controller-manager' ? 'cloud' : selection.component);
    case 'machine':
      return part === `node/${selection.name}`;
    case 'object':
      return part === (selection.key.startsWith('Node//') ? `node/${selection.key.slice(6)}` : selection.key);
    default:
      return false;
  }
}
