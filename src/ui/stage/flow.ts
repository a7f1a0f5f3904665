/** A scene as React Flow's nodes and edges. What did not change keeps its identity, so it is not rendered again. */
import { type Edge, type Node, Position } from '@xyflow/react';
import type { Point } from '../../scene/geometry.ts';
import type { Box, Layer, Scene, Wire } from '../../scene/scene.ts';
import { MOST_TRAVELLERS, wayOf } from '../../scene/travel.ts';

export type FlowNode = Node<{
  readonly box: Box;
  readonly hasWires: boolean;
  /** The way by which it has just come to its place. */
  readonly way?: readonly Point[];
}>;
export type FlowEdge = Edge<{ readonly wire: Wire }>;

export interface FlowGraph {
  readonly nodes: FlowNode[];
  readonly edges: FlowEdge[];
  /** Each node and edge by its id, with the text by which a change is noticed. */
  readonly known: ReadonlyMap<string, readonly [text: string, element: FlowNode | FlowEdge]>;
}

const DEPTHS: Readonly<Record<Layer | 'wire', number>> = { frame: 1, card: 2, wire: 3, item: 4, control: 5 };

/** It passes above the other items, and does not glide to its place in a straight line. */
const TRAVELLING = { zIndex: DEPTHS.control, style: { transition: 'none' } };

/** Wires bring their own points, so where the handles are does not matter. */
const HANDLES = (['source', 'target'] as const).map((type) => ({ type, position: Position.Top, x: 0, y: 0 }));

/** `isContinuous`: the scene follows from the one before, and not from a jump in time. */
export function toFlow({ boxes, wires }: Scene, before: FlowGraph | undefined, isContinuous: boolean): FlowGraph {
  const known = new Map<string, readonly [string, FlowNode | FlowEdge]>();
  const keep = <T extends FlowNode | FlowEdge>(key: string, text: string, make: (old?: T) => T): T => {
    const [oldText, old] = before?.known.get(key) ?? [];
    const element = oldText === text ? (old as T) : make(old as T | undefined);
    known.set(key, [text, element]);
    return element;
  };
  const wired = new Set(wires.flatMap(({ from, to }) => [from, to]));
  let travellers = 0;
  const nodes = boxes.map(({ tiles: _paintedElsewhere, ...box }) =>
    keep<FlowNode>(`box ${box.id}`, `${wired.has(box.id)}${JSON.stringify(box)}`, (old) => {
      const { id, x, y, width, height, layer } = box;
      const way = isContinuous ? wayOf(old?.data.box, box) : undefined;
      const data = { box, hasWires: wired.has(id), way: way && travellers++ < MOST_TRAVELLERS ? way : undefined };
      const size = { width, height, measured: { width, height } };
      const look = data.way === undefined ? { zIndex: DEPTHS[layer] } : TRAVELLING;
      return { id, type: 'box', position: { x, y }, ...size, ...look, handles: HANDLES, data };
    }),
  );
  const edges = wires.map((wire) =>
    keep<FlowEdge>(`wire ${wire.id}`, JSON.stringify(wire), () => ({
      ...{ id: wire.id, type: 'wire', source: wire.from, target: wire.to, zIndex: DEPTHS.wire, data: { wire } },
      ariaRole: 'presentation',
      domAttributes: { 'aria-hidden': true },
    })),
  );
  return { nodes: sameOr(before?.nodes, nodes), edges: sameOr(before?.edges, edges), known };
}

const sameOr = <T>(old: T[] | undefined, next: T[]): T[] =>
  old?.length === next.length && old.every((one, i) => one === next[i]) ? old : next;
