/** The wires between the parts of a node, and the words beside them. */
import { IDLE_WIRE, SOFT, WIRE } from '../../kit/colours.ts';
import { code, type Item, SMALL } from '../../kit/drawing/row.ts';
import { bottom, centre, type Point, point, right } from '../../kit/geometry.ts';
import { TEXT } from '../../kit/node-text.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import type { NodeContext } from './context.ts';
import { hasProbes } from './probes.ts';
import { type Card, note } from './sheet.ts';

/** Between the frame and its parts, and between two parts that a labelled wire joins. */
export const PAD = 14;
export const WIRED = 20;
export const GUTTER = 26;
export const CRI_GAP = 38;
/** How far from a box's corner a wire meets it. */
export const INSET = 22;
/** The wire to the other nodes leaves the routes so far from their right end. */
export const OUTLET = 2 * INSET;

/** The parts that are drawn. A lesson may leave out a half, or the routes. */
export interface NodeBoxes {
  readonly bar: Box;
  readonly running?: { readonly kubelet: Box; readonly runtime: Box; readonly cards: readonly Card[] };
  readonly steering?: { readonly proxy: Box; readonly rules: Card };
  readonly routes?: Card;
  readonly tabs: readonly Box[];
  readonly isSideBySide: boolean;
}

/** Words beside a wire, in the scene's coordinates. They belong to the node's frame. */
export interface Label extends Point {
  readonly item: Item;
  readonly width: number;
}

const CALL = { carries: 'control', colour: IDLE_WIRE, width: 1.8, end: 'arrow' } as const;

export class Wiring {
  readonly wires: Wire[] = [];
  readonly labels: Label[] = [];
  readonly #context: NodeContext;
  readonly #parts: NodeBoxes;

  constructor(context: NodeContext, parts: NodeBoxes) {
    this.#context = context;
    this.#parts = parts;
    if (parts.running) this.#running(parts.running);
    if (parts.steering) this.#steering(parts.steering);
    if (parts.routes) this.#network(parts.routes[0]);
  }

  #running({ kubelet, runtime, cards }: NonNullable<NodeBoxes['running']>): void {
    const { open, details } = this.#context;
    const { isSideBySide, steering, routes: [routes] = [] } = this.#parts;
    this.#fromApiServer(kubelet, kubelet.x + INSET);
    const { y } = centre(kubelet);
    this.#join(kubelet, runtime, [point(right(kubelet), y), point(runtime.x, y)], CALL);
    this.labels.push({ x: right(kubelet) + 8, y: y - 14, width: CRI_GAP - 8, item: note('CRI') });
    const [first] = cards[0] as Card;
    if (first.id !== 'notice') {
      this.#drop(runtime, first, runtime.x + INSET, { end: 'arrow' });
      if (open?.pod?.spec.containers.some(hasProbes))
        this.#drop(kubelet, first, kubelet.x + INSET, { end: 'arrow' }, note(TEXT.probes));
    }
    if (routes === undefined) return;
    const rail = right(runtime) + (isSideBySide ? GUTTER : PAD) / 2;
    const level = routes.y + INSET;
    const end = isSideBySide ? [point(rail, routes.y)] : [point(rail, level), point(right(routes), level)];
    this.#join(runtime, routes, [point(right(runtime), y), point(rail, y), ...end], CALL);
    const pod = cards.find(([card]) => card.id === open?.key)?.[0];
    const veth = open && details?.veths[open.key.slice('Pod/'.length)];
    if (pod && veth && (isSideBySide || steering === undefined))
      this.#drop(pod, routes, pod.x + INSET, {}, code(veth, { size: SMALL, colour: SOFT }));
  }

  #steering({ proxy, rules: [rules] }: NonNullable<NodeBoxes['steering']>): void {
    const { isSideBySide, routes } = this.#parts;
    const mode = this.#context.details?.mode;
    const tool = mode && note(TEXT.atOnce(mode === 'nftables' ? 'nft' : 'iptables-restore'));
    this.#fromApiServer(proxy, isSideBySide || this.#parts.running === undefined ? proxy.x + INSET : undefined);
    this.#drop(proxy, rules, proxy.x + INSET, { end: 'arrow' }, tool);
    if (routes) this.#drop(rules, routes[0], rules.x + INSET, {}, note(TEXT.network.order));
  }

  /** The routes lead out through eth0, whose name stands at their right end. */
  #network(routes: Box): void {
    const out = right(routes) - OUTLET;
    for (const tab of this.#parts.tabs) {
      const level = tab.y - PAD / 2;
      const x = tab.x + INSET;
      this.#join(routes, tab, [point(out, bottom(routes)), point(out, level), point(x, level), point(x, tab.y)]);
    }
  }

  /** Straight down at `x`, or else along the frame's left edge. */
  #fromApiServer(agent: Box, x: number | undefined): void {
    const { bar } = this.#parts;
    const link = { from: [agent.id], to: [bar.selects?.type === 'component' ? bar.selects.address : bar.id] };
    const style = { carries: 'control', colour: IDLE_WIRE, width: 1.8, link } as const;
    if (x === undefined) {
      const rail = bar.x + PAD / 2 - 1;
      const y = agent.y + INSET;
      this.#join(bar, agent, [point(rail, bottom(bar)), point(rail, y), point(agent.x, y)], style);
      return;
    }
    this.#drop(bar, agent, x, style);
  }

  /** Straight down, with words beside its end. */
  #drop(from: Box, to: Box, x: number, style: Partial<Wire>, item?: Item): void {
    this.#join(from, to, [point(x, bottom(from)), point(x, to.y)], style);
    if (item) this.labels.push({ x: x + 10, y: to.y - WIRED / 2, width: right(from) - x - 10, item });
  }

  #join(from: Box, to: Box, points: readonly Point[], style: Partial<Wire> = {}): void {
    this.wires.push({
      id: `${from.id} ${to.id}`,
      from: from.id,
      to: to.id,
      points,
      colour: WIRE,
      width: 1.25,
      ...style,
    });
  }
}
