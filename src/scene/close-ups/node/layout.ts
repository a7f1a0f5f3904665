/** Where the parts of a node stand. */

import { keyIn } from '../../../model/objects/keys.ts';
import { BAD, BAD_SURFACE, WARN } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { code, optional, row, SMALL, text } from '../../kit/drawing/row.ts';
import { bottom, clamp, columns, type Rect, rect, right, type Size } from '../../kit/geometry.ts';
import { TEXT } from '../../kit/node-text.ts';
import type { Box, Mark, Scene } from '../../kit/scene.ts';
import { DEAD_BAR, NODE_BAR, ON_NODE_BAR, TRAY } from '../../kit/sheet/colours.ts';
import { nodeLabel, nodeStatus, statusItem } from '../../kit/status.ts';
import { agentBox, apiServerBar } from './agents.ts';
import { imagesCard, podsCard, podsOf, resourcesCard, SUMMARY_HEIGHT } from './contents.ts';
import type { NodeContext } from './context.ts';
import { type Filter, filterCard, filterOf } from './filter.ts';
import { otherNodes, routesCard, usersOf } from './network.ts';
import { podCard } from './pod.ts';
import { type Card, CardWriter, type Slot } from './sheet.ts';
import { CRI_GAP, GUTTER, type NodeBoxes, OUTLET, PAD, WIRED, Wiring } from './wiring.ts';

export const MARGIN = 8;
export const TAB_HEIGHT = 28;
const BAR_HEIGHT = 32;
/** The node's name plate, at its foot as on the map. */
const PLATE = 34;
const GAP = 10;
/** From these widths on, the two halves stand side by side, and so do the images and the requests. */
const SIDE_BY_SIDE = 700;
const SUMMARIES_SIDE_BY_SIDE = 450;
/** From this width on, the other pods stand beside the open one. */
const WITH_NEIGHBOURS = 740;
const NEIGHBOURS_WIDTH = 232;
const LEAST_PODS_HEIGHT = 100;
const STACKED_HEIGHT = 300;

/** A lesson shows only the halves whose parts it names, and both if it names neither. */
function shownParts({ focus: { only }, open }: NodeContext): Record<'running' | 'steering' | 'routes', boolean> {
  const names = (...parts: string[]): boolean =>
    only?.some((name) => parts.includes(name.split('@')[0] ?? '')) === true;
  const running = names('kubelet', 'containerd', 'cni');
  const steering = names('kube-proxy', 'services');
  if (!running && !steering) return { running: true, steering: true, routes: true };
  return { running: running || open !== undefined, steering, routes: names('cni') };
}

export function nodeScene(context: NodeContext, size: Size): Scene {
  const shown = shownParts(context);
  const hasBoth = shown.running && shown.steering;
  const isSideBySide = hasBoth && size.width >= SIDE_BY_SIDE;
  const bar = apiServerBar(context, rect(MARGIN, MARGIN, size.width - 2 * MARGIN, BAR_HEIGHT));
  const top = bottom(bar) + GAP;
  const whole = { x: bar.x + PAD, y: top + GAP, width: bar.width - 2 * PAD };
  const below =
    MARGIN + TAB_HEIGHT + PAD + PLATE + GAP + (shown.routes ? routesCard(context, whole)[0].height + WIRED : 0);
  const floorOf = ({ y }: Slot): number => (hasBoth && !isSideBySide ? y + STACKED_HEIGHT : size.height - below);

  const filter = filterOf(context);
  const rightWidth = isSideBySide ? clamp(Math.round(whole.width * 0.4), 340, 560) : whole.width;
  const left = isSideBySide ? { ...whole, width: whole.width - rightWidth - GUTTER } : whole;
  const steeringAt = (y: number): NodeBoxes['steering'] => {
    const side = { x: whole.x + whole.width - rightWidth, y, width: rightWidth };
    return shown.steering ? steeringHalf(context, filter, side, floorOf(side)) : undefined;
  };
  const beside = isSideBySide ? steeringAt(whole.y) : undefined;
  // Where the rules need more height than the stage has, the pods may use it too.
  const floor = Math.max(floorOf(left), beside ? bottom(beside.rules[0]) : 0);
  const running = shown.running ? runningHalf(context, filter, left, floor) : undefined;
  const runningEnd = Math.max(0, ...(running?.cards.map(([card]) => bottom(card)) ?? []));
  const steering = beside ?? steeringAt(running ? runningEnd + WIRED : whole.y);
  const end = Math.max(runningEnd, steering ? bottom(steering.rules[0]) : 0);
  const routes = shown.routes ? routesCard(context, { ...whole, y: end + WIRED }) : undefined;
  const area = rect(bar.x, top, bar.width, (routes ? bottom(routes[0]) : end) + GAP + PLATE - top);
  const tabsArea = rect(bar.x, bottom(area) + PAD, bar.width, TAB_HEIGHT);
  const tabs = otherNodes(context, tabsArea, steering && filter.open);

  const wiring = new Wiring(context, { bar, running, steering, routes, tabs, isSideBySide });
  const boxes = [
    bar,
    nodeFrame(context, area, wiring),
    ...(running ? [running.kubelet, running.runtime, ...running.cards.flat()] : []),
    ...(steering ? [steering.proxy, ...steering.rules] : []),
    ...(routes ?? []),
    ...tabs,
  ];
  return { width: size.width, height: Math.max(size.height, bottom(tabsArea) + MARGIN), boxes, wires: wiring.wires };
}

/** `floor`: where the half should end. It goes further if what it holds needs more. */
function runningHalf(context: NodeContext, filter: Filter, slot: Slot, floor: number): NodeBoxes['running'] {
  const [first, second] = columns({ ...slot, height: 0 }, 2, CRI_GAP) as [Rect, Rect];
  const kubelet = agentBox(context, 'kubelet', first);
  const runtime = agentBox(context, 'containerd', second);
  const y = bottom(kubelet) + WIRED;
  return { kubelet, runtime, cards: runningCards(context, filter.open, { ...slot, y }, floor - y) };
}

function steeringHalf(context: NodeContext, filter: Filter, slot: Slot, floor: number): NodeBoxes['steering'] {
  const proxy = agentBox(context, 'kube-proxy', slot, filter.open && `Service/${filter.open}`);
  const y = bottom(proxy) + WIRED;
  return { proxy, rules: filterCard(context, filter, { ...slot, y }, floor - y) };
}

/** What the kubelet and containerd look after: the open pod beside the others, or all pods above the images and requests. */
function runningCards(context: NodeContext, service: string | undefined, slot: Slot, height: number): Card[] {
  const { open } = context;
  const notice = noticeOf(context, slot);
  const taken = notice.reduce((sum, [card]) => sum + card.height + GAP, 0);
  const rest = { ...slot, y: slot.y + taken };
  const pods = podsOf(context).filter((pod) => keyIn(pod) !== open?.key);
  if (open === undefined) {
    const beneath = (slot.width >= SUMMARIES_SIDE_BY_SIDE ? 1 : 2) * (SUMMARY_HEIGHT + GAP);
    const list = podsCard(context, pods, rest, Math.max(LEAST_PODS_HEIGHT, height - taken - beneath));
    return [...notice, list, ...summaries(context, { ...rest, y: bottom(list[0]) + GAP })];
  }
  if (slot.width < WITH_NEIGHBOURS) return [...notice, podCard(context, open, service, rest)];
  const card = podCard(context, open, service, { ...rest, width: slot.width - NEIGHBOURS_WIDTH - GAP });
  const beside = { ...rest, x: right(card[0]) + GAP, width: NEIGHBOURS_WIDTH };
  return [...notice, card, podsCard(context, pods, beside, height - taken)];
}

function summaries(context: NodeContext, slot: Slot): Card[] {
  if (slot.width >= SUMMARIES_SIDE_BY_SIDE) {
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
  const sheet = new CardWriter(slot);
  sheet.paragraph(label, { colour, isBold: true }, 4);
  return [sheet.finish({ id: 'notice', layer: 'card', label }, { stroke: colour })];
}

function nodeFrame(context: NodeContext, area: Rect, { labels }: Wiring): Box {
  const { state, node, isPowered } = context;
  const plate = rect(0, area.height - PLATE, area.width, PLATE);
  const status = nodeStatus(state, node);
  const name = [
    text(node, { size: 15, colour: ON_NODE_BAR, isBold: true, isName: true }),
    optional(3, code(state.machine(node)?.internalIP ?? '', { size: SMALL, colour: ON_NODE_BAR })),
    statusItem(status, 13, ON_NODE_BAR),
  ];
  const heading = row(PAD, area.width - PAD - OUTLET - GAP, plate.y + PLATE / 2, name, usersOf(context), GAP);
  const words = labels.flatMap(({ x, y: middle, width, item }): Mark[] =>
    row(x - area.x, x - area.x + width, middle - area.y, [optional(1, item)]),
  );
  return {
    id: `node/${node}`,
    layer: 'frame',
    ...area,
    label: nodeLabel(state, node),
    opens: `node/${node}`,
    marks: [
      ground(area, 14, { fill: isPowered ? TRAY : BAD_SURFACE }),
      { type: 'rect', ...plate, radius: 12, fill: isPowered ? NODE_BAR : DEAD_BAR },
      ...heading,
      ...words,
    ],
    handle: plate,
    selects: { type: 'object', key: `Node//${node}` },
  };
}
