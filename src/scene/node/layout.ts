/** Where the parts of a node stand, and the wires between them. */
import { keyOfObject } from '../apps.ts';
import { BAD, hueOf, SOFT, WARN, WIRE } from '../colours.ts';
import { CARD, ground } from '../drawing/boxes.ts';
import { code, type Item, icon, optional, row, SMALL, title } from '../drawing/row.ts';
import { bottom, centre, clamp, columns, type Point, point, type Rect, rect, right, type Size } from '../geometry.ts';
import type { Box, Mark, Scene, Wire } from '../scene.ts';
import { nodeLabel, nodeStatus, statusItem } from '../status.ts';
import { agentBox, apiServerBar } from './agents.ts';
import { imagesCard, podsCard, podsOf, resourcesCard, SUMMARY_HEIGHT } from './contents.ts';
import type { NodeContext } from './context.ts';
import { filterCard, filterOf } from './filter.ts';
import { otherNodes, routesCard } from './network.ts';
import { podCard } from './pod.ts';
import { hasProbes } from './probes.ts';
import { type Card, note, Sheet, type Slot } from './sheet.ts';
import { TEXT } from './text.ts';

export const MARGIN = 8;
export const TAB_HEIGHT = 28;
const BAR_HEIGHT = 32;
const HEADER = 32;
/** Between the frame and its parts, between two parts, and between two that a labelled wire joins. */
const [PAD, GAP, WIRED] = [14, 10, 20];
const [GUTTER, CRI_GAP] = [26, 38];
/** From this width on, the two halves stand side by side. */
const SIDE_BY_SIDE = 780;
/** From this width on, the other pods stand beside the open one. */
const [WITH_NEIGHBOURS, NEIGHBOURS_WIDTH] = [740, 232];
const [LEAST_PODS_HEIGHT, STACKED_HEIGHT] = [100, 240];

export function nodeScene(context: NodeContext, size: Size): Scene {
  const isWide = size.width >= SIDE_BY_SIDE;
  const bar = apiServerBar(context, rect(MARGIN, MARGIN, size.width - 2 * MARGIN, BAR_HEIGHT));
  const frame = new Sheet({ x: bar.x, y: bottom(bar) + PAD, width: bar.width }, PAD);
  frame.y = HEADER;
  const whole = frame.next();
  const rightWidth = isWide ? clamp(Math.round(whole.width * 0.4), 350, 560) : whole.width;
  const left = { ...whole, width: isWide ? whole.width - rightWidth - GUTTER : whole.width };
  const kubeletWidth = Math.round((left.width - CRI_GAP) * (isWide ? 0.46 : 0.5));
  const kubelet = agentBox(context, 'kubelet', { ...left, width: kubeletWidth });
  const runtimeX = right(kubelet) + CRI_GAP;
  const runtime = agentBox(context, 'containerd', { ...left, x: runtimeX, width: left.x + left.width - runtimeX });
  const routesHeight = routesCard(context, whole)[0].height;
  const floor = size.height - (MARGIN + TAB_HEIGHT + PAD + GAP + routesHeight + WIRED);
  const roomFrom = (y: number): number => (isWide ? floor - y : STACKED_HEIGHT);

  const filter = filterOf(context);
  const top = bottom(kubelet) + WIRED;
  const running = runningCards(context, filter.open, { ...left, y: top }, roomFrom(top));
  const runningEnd = Math.max(...running.map(([card]) => bottom(card)));
  const side = { x: right(bar) - PAD - rightWidth, y: isWide ? whole.y : runningEnd + WIRED, width: rightWidth };
  const proxy = agentBox(context, 'kube-proxy', side, filter.open && `Service/${filter.open}`);
  const rulesTop = bottom(proxy) + WIRED;
  const rules = filterCard(context, filter, { ...side, y: rulesTop }, roomFrom(rulesTop));
  const routes = routesCard(context, { ...whole, y: Math.max(runningEnd, bottom(rules[0])) + WIRED });
  const area = { ...frame.slot, height: bottom(routes[0]) + GAP - frame.slot.y };
  const tabsArea = rect(bar.x, bottom(area) + PAD, bar.width, TAB_HEIGHT);
  const tabs = otherNodes(context, tabsArea, filter.open);

  const parts = { bar, kubelet, runtime, proxy, rules: rules[0], routes: routes[0], running, tabs, isWide };
  const { wires, labels } = wiring(context, parts);
  const boxes = [bar, nodeFrame(context, area, parts, labels), kubelet, runtime, ...running.flat(), proxy, ...rules];
  const height = Math.max(size.height, bottom(tabsArea) + MARGIN);
  return { width: size.width, height, boxes: [...boxes, ...routes, ...tabs], wires };
}

/** What the kubelet and containerd look after: the open pod beside the others, or all pods above the images and requests. */
function runningCards(context: NodeContext, service: string | undefined, slot: Slot, height: number): Card[] {
  const { open } = context;
  const notice = noticeOf(context, slot);
  const taken = notice.reduce((sum, [card]) => sum + card.height + GAP, 0);
  const rest = { ...slot, y: slot.y + taken };
  const pods = podsOf(context).filter((pod) => keyOfObject(pod) !== open?.key);
  if (open === undefined) {
    const list = podsCard(context, pods, rest, Math.max(LEAST_PODS_HEIGHT, height - taken - SUMMARY_HEIGHT - GAP));
    return [...notice, list, ...summaries(context, { ...rest, y: bottom(list[0]) + GAP })];
  }
  if (slot.width < WITH_NEIGHBOURS) return [...notice, podCard(context, open, service, rest)];
  const card = podCard(context, open, service, { ...rest, width: slot.width - NEIGHBOURS_WIDTH - GAP });
  const beside = { ...rest, x: right(card[0]) + GAP, width: NEIGHBOURS_WIDTH };
  return [...notice, card, podsCard(context, pods, beside, height - taken)];
}

function summaries(context: NodeContext, slot: Slot): Card[] {
  if (slot.width >= 500) {
    const [first, second] = columns({ ...slot, height: 0 }, 2, GAP) as [Rect, Rect];
    return [imagesCard(context, first), resourcesCard(context, second)];
  }
  const images = imagesCard(context, slot);
  return [images, resourcesCard(context, { ...slot, y: bottom(images[0]) + GAP })];
}

/** Says so when the machine has no power, or its Node has been deleted. */
function noticeOf({ state, node, isPowered }: NodeContext, slot: Slot): Card[] {
  if (isPowered && state.object(`Node//${node}`) !== undefined) return [];
  const [label, colour] = isPowered ? [TEXT.noNodeObject, WARN] : [TEXT.noPower, BAD];
  const sheet = new Sheet(slot);
  sheet.paragraph(label, { colour, isBold: true }, 4);
  return [sheet.finish({ id: 'notice', layer: 'card', label }, { stroke: colour })];
}

interface Parts extends Readonly<Record<'bar' | 'kubelet' | 'runtime' | 'proxy' | 'rules' | 'routes', Box>> {
  readonly running: readonly Card[];
  readonly tabs: readonly Box[];
  readonly isWide: boolean;
}

/** Words beside a wire, in the scene's coordinates. They belong to the node's frame. */
interface Label extends Point {
  readonly item: Item;
  readonly width: number;
}

/** How far from a box's corner a wire meets it. */
const INSET = 22;

function nodeFrame({ state, node, isPowered }: NodeContext, area: Rect, parts: Parts, labels: readonly Label[]): Box {
  const { kubelet, proxy, isWide } = parts;
  const ip = optional(1, code(state.machine(node)?.internalIP ?? '', { size: SMALL, colour: SOFT }));
  const name = [optional(2, icon('machine')), title(node, 15), ip];
  const status = [statusItem(nodeStatus(state, node))];
  const [y, end] = [HEADER / 2 + 1, area.width - PAD];
  // On a wide stage the wires from the API server cross the heading.
  const heading = isWide
    ? [
        ...row(PAD, right(kubelet) - INSET - 8 - area.x, y, name),
        ...row(proxy.x + INSET + 8 - area.x, end, y, [], status),
      ]
    : row(PAD, end, y, name, status);
  const words = labels.flatMap(({ x, y: middle, width, item }): Mark[] =>
    row(x - area.x, x - area.x + width, middle - area.y, [optional(1, item)]),
  );
  return {
    ...{ id: `node/${node}`, layer: 'frame', ...area, label: nodeLabel(state, node), opens: `node/${node}` },
    marks: [ground(area, 14, isPowered ? CARD : { ...CARD, stroke: BAD, isDashed: true }), ...heading, ...words],
    handle: rect(0, 0, area.width, HEADER),
    selects: { type: 'object', key: `Node//${node}` },
  };
}

function wiring({ open, details }: NodeContext, parts: Parts): { wires: Wire[]; labels: Label[] } {
  const { bar, kubelet, runtime, proxy, rules, routes, running, tabs, isWide } = parts;
  const wires: Wire[] = [];
  const labels: Label[] = [];
  const join = (from: Box, to: Box, points: Point[], style: Partial<Wire> = {}): void => {
    wires.push({ id: `${from.id} ${to.id}`, from: from.id, to: to.id, points, colour: WIRE, width: 1.25, ...style });
  };
  /** Straight down, with words beside its end. */
  const drop = (from: Box, to: Box, x: number, style: Partial<Wire> = {}, item?: Item): void => {
    join(from, to, [point(x, bottom(from)), point(x, to.y)], style);
    if (item) labels.push({ x: x + 10, y: to.y - WIRED / 2, width: right(from) - x - 10, item });
  };
  const call = { carries: 'control', end: 'arrow' } as const;
  for (const [agent, x] of [
    [kubelet, right(kubelet) - INSET],
    [proxy, proxy.x + INSET],
  ] as const) {
    const link = { from: [agent.id], to: [bar.selects?.type === 'component' ? bar.selects.address : bar.id] };
    const style = { carries: 'control', colour: hueOf('apiserver'), width: 1.5, end: 'plug', link } as const;
    const [rail, y] = [bar.x + PAD / 2 - 1, agent.y + INSET];
    if (isWide) drop(bar, agent, x, style);
    else join(bar, agent, [point(rail, bottom(bar)), point(rail, y), point(agent.x, y)], style);
  }
  const { y } = centre(kubelet);
  join(kubelet, runtime, [point(right(kubelet), y), point(runtime.x, y)], call);
  labels.push({ x: right(kubelet) + 8, y: y - 14, width: CRI_GAP - 8, item: note('CRI') });
  const rail = right(runtime) + (isWide ? GUTTER : PAD) / 2;
  const ends = isWide
    ? [point(rail, routes.y)]
    : [point(rail, routes.y + INSET), point(right(routes), routes.y + INSET)];
  join(runtime, routes, [point(right(runtime), y), point(rail, y), ...ends], call);
  const [first] = running[0] as Card;
  if (first.id !== 'notice') {
    drop(runtime, first, runtime.x + INSET, { end: 'arrow' });
    if (open?.pod?.spec.containers.some(hasProbes))
      drop(kubelet, first, kubelet.x + INSET, { end: 'arrow', colour: hueOf('kubelet') }, note(TEXT.probes));
  }
  const tool = details?.mode && note(TEXT.atOnce(details.mode === 'nftables' ? 'nft' : 'iptables-restore'));
  drop(proxy, rules, proxy.x + INSET, { end: 'arrow', colour: hueOf('kube-proxy') }, tool);
  drop(rules, routes, rules.x + INSET, {}, note(TEXT.network.order));
  const pod = running.find(([card]) => card.id === open?.key)?.[0];
  const veth = open && details?.veths[open.key.slice('Pod/'.length)];
  if (isWide && pod && veth) drop(pod, routes, pod.x + INSET, {}, code(veth, { size: SMALL, colour: SOFT }));
  // The routes lead out through eth0, whose name stands at their right end.
  const out = right(routes) - 2 * INSET;
  for (const tab of tabs) {
    const [level, x] = [tab.y - PAD / 2, tab.x + INSET];
    join(routes, tab, [point(out, bottom(routes)), point(out, level), point(x, level), point(x, tab.y)]);
  }
  return { wires, labels };
}
