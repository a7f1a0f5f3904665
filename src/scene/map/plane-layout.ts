/** The control plane stands beside the nodes as a column, or below them with the API server on its left. */

import type { ClusterState } from '../../model/cluster-state.ts';
import { bottom, clamp, type Rect, rect, right } from '../kit/geometry.ts';
import { replicasOf } from '../kit/status.ts';
import type { Component } from './contents/components.ts';
import { GAP } from './measures.ts';

export type Spoke = Exclude<Component, 'apiserver'> | 'kubectl';

export interface PlaneLayout {
  readonly frame: Rect;
  /** A hosted control plane has no machines, and gets one heading without a name. */
  readonly machines: readonly { readonly name?: string; readonly area: Rect }[];
  readonly spokes: ReadonlyMap<Spoke, Rect>;
  readonly apiserver: Rect;
  readonly cards: readonly Rect[];
}

export const PART_HEIGHT = 56;
const REPLICAS_HEIGHT = 30;
const CARD_PITCH = 54;
const USUAL_CARDS = 3;
const MOST_CARDS = 6;
const YOU_HEIGHT = 38;
/** To the right of the components, for their wires. */
const RAILS = 40;

export function leastPlaneHeight(state: ClusterState, isBeside: boolean): number {
  const { frame, spokes } = planeLayoutOf(state, rect(0, 0, 0, 0), isBeside, 0);
  return Math.max(...[frame, ...spokes.values()].map(bottom));
}

export const cardWidth = ({ width }: Rect, isBeside: boolean): number =>
  (isBeside ? width - GAP - RAILS : width / 2 - 10) - 12;

const partHeight = (state: ClusterState, component: string): number =>
  PART_HEIGHT + (replicasOf(state, component).length > 1 ? REPLICAS_HEIGHT : 0);

export function planeLayoutOf(state: ClusterState, room: Rect, isBeside: boolean, cardCount: number): PlaneLayout {
  const spokes = new Map<Spoke, Rect>();
  let { y } = room;
  const take = (x: number, width: number, height: number, gap = GAP): Rect => {
    y += height + gap;
    return rect(x, y - height - gap, width, height);
  };
  const apiWidth = cardWidth(room, isBeside) + 12;
  const x = isBeside ? room.x + GAP : room.x + apiWidth + 30;
  const width = isBeside ? apiWidth : right(room) - GAP - x;
  if (isBeside) spokes.set('kubectl', take(x, width, YOU_HEIGHT));
  const top = y;
  const names = state.machineNames().filter((name) => state.machine(name)?.role === 'control-plane');
  y += GAP;
  const machines = (names.length > 0 ? names : [undefined]).map((name) => ({ name, area: take(x, width, 40, 3) }));
  y += 5;
  for (const component of ['controller-manager', 'scheduler', 'cloud-controller-manager'] as const)
    if (replicasOf(state, component).length > 0) spokes.set(component, take(x, width, partHeight(state, component)));

  const head = partHeight(state, 'apiserver');
  const etcd = partHeight(state, 'etcd');
  const free = isBeside ? bottom(room) - y - head - etcd - 32 : y + etcd - top - GAP - head - 4;
  const slots = clamp(Math.floor(free / CARD_PITCH), 1, clamp(cardCount, USUAL_CARDS, MOST_CARDS));
  const apiserver = isBeside
    ? take(x, width, head + slots * CARD_PITCH + 4, 20)
    : rect(room.x + GAP, top + GAP, apiWidth, y + etcd - top - GAP);
  spokes.set('etcd', take(x, width, etcd));
  const frame = rect(room.x, top, room.width, y - top);
  if (!isBeside) spokes.set('kubectl', rect(x, y + 6, width, YOU_HEIGHT));
  const cards = Array.from({ length: slots }, (_, i) =>
    rect(apiserver.x + 6, apiserver.y + head + i * CARD_PITCH, apiserver.width - 12, CARD_PITCH - 4),
  );
  return { frame, machines, spokes, apiserver, cards };
}
