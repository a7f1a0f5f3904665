/**
 * Where everything stands, in the units of the sheet. It follows the room and the cluster's shape, and never a status.
 * The components' names get the largest type that fits.
 */

import { textWidth } from '../../kit/drawing/measure.ts';
import { bottom, centre, clamp, inset, point, type Rect, rect, right, type Size } from '../../kit/geometry.ts';
import { SMALL } from '../../kit/sheet/type.ts';
import { flow, LINE, type Placed, RECORD_PITCH, widthOf } from '../measures.ts';
import type { Agent, Client } from './cast.ts';
import { CONTROLLERS, WORDS } from './text.ts';

/** What there is to place. */
export interface Shape {
  readonly hasYou: boolean;
  readonly clients: readonly Client[];
  /** 0 if etcd is left out. */
  readonly members: number;
  readonly workloads: number;
  readonly nodes: readonly string[];
  readonly agents: readonly Agent[];
  /** Users, or a load balancer, stand above the nodes. */
  readonly hasTop: boolean;
}

export interface Card {
  readonly area: Rect;
  readonly tile: Rect;
  /** The room for its name, and for what it says below that. */
  readonly words: Rect;
  readonly align: 'start' | 'middle';
  readonly nameSize: number;
  readonly nameLines: number;
}

export interface PlaneLayout {
  readonly tray: Rect;
  readonly plate: Rect;
  /** The tile of kubectl. */
  readonly you?: Rect;
  readonly clients: ReadonlyMap<Client, Card>;
  /** In a list, the clients' wires share one line at this place. */
  readonly trunkX?: number;
  readonly chips: readonly Placed<{ readonly actor: string; readonly name: string }>[];
  /** The line that says that there are more controllers. */
  readonly more: Rect;
  readonly apiserver: Card;
  readonly records: { readonly workloads: Rect; readonly service: Rect; readonly nodes: Rect };
  readonly etcd?: EtcdLayout;
}

export interface EtcdLayout {
  readonly area: Rect;
  readonly name: Rect;
  readonly nameSize: number;
  readonly job: Rect;
  readonly members: readonly Rect[];
  readonly majority: Rect;
}

export interface NodeLayout {
  readonly name: string;
  /** Nodes that do not fit side by side stand in several lines. */
  readonly line: number;
  readonly tray: Rect;
  readonly plate: Rect;
  readonly rule: Rect;
  readonly pods: Rect;
  readonly agents: ReadonlyMap<Agent, Card>;
  /** The height of its agents' line to the API server. */
  readonly busY: number;
}

export interface Layout extends Size {
  readonly plane: PlaneLayout;
  readonly nodes: readonly NodeLayout[];
  /** The strip above the nodes. */
  readonly top: Rect;
  /** Where the nodes' wires run to the API server's height. */
  readonly riserX: number;
}

/** The sheet on which two nodes have the largest names. Those have 24 px where the smallest type has 15. */
export const FULL: Size = { width: 1564, height: 690 };
const LARGEST_NAME = 30.5;
/** With smaller names than this, the API server's clients rather stand in a list. */
const LEAST_IN_ROW = 21;
const MARGIN = 4;
const GUTTER = 26;
const INSET = 8;
const PLATE = 46;
const YOU = 38;
const WIRE = 26;
const CHIP = { height: 26, pitch: 29 };
const TOP = 136;
/** The room beside nodes in several lines, for the pipes that join them. */
const LANE = 18;
const RULE = { width: 104, height: 54 };

export const lineHeight = (size: number): number => Math.round(1.08 * size);

const padFor = (size: number): number => (size >= 26 ? 7 : 5);
const linkFor = (size: number): number => (size >= 26 ? 20 : 10);

/** The longest line of each name. */
const LONGEST: Readonly<Record<Client | Agent, string>> = {
  'controller-manager': 'kube-controller-',
  scheduler: 'scheduler',
  'cloud-controller-manager': 'controller-',
  'kube-proxy': 'kube-',
  kubelet: 'kubelet',
  containerd: 'containerd',
};

const nameWidth = (words: string, size: number): number => textWidth(words, { size, isBold: true });
const sum = (all: readonly number[]): number => all.reduce((one, other) => one + other, 0);

const agentWidth = (part: Agent, size: number): number => nameWidth(LONGEST[part], size) + 2 * padFor(size);
const clientWidth = (part: Client, size: number): number =>
  Math.max(part === 'controller-manager' ? 250 : 146, nameWidth(LONGEST[part], size) + 2 * padFor(size));

const nodeWidth = ({ agents }: Shape, size: number): number =>
  Math.max(270, sum(agents.map((part) => agentWidth(part, size))) + 6 + linkFor(size) + 2 * padFor(size));

const planeWidth = ({ clients }: Shape, size: number, isList: boolean): number =>
  isList
    ? Math.max(316, nameWidth('cloud-controller-', size) + 150)
    : Math.max(500, sum(clients.map((part) => clientWidth(part, size))) + 22 + 2 * INSET);

const nodesWidth = (shape: Shape, size: number, perLine: number): number =>
  perLine * (nodeWidth(shape, size) + INSET) - INSET + (perLine < shape.nodes.length ? 2 * LANE : 0);

function largest(fits: (size: number) => boolean, least = SMALL): number | undefined {
  for (let size = LARGEST_NAME; size >= least; size -= 0.5) if (fits(size)) return size;
  return undefined;
}

export function layoutOf(shape: Shape, room: Size): Layout {
  const count = Math.max(1, shape.nodes.length);
  const free = room.width - 2 * MARGIN - GUTTER;
  for (const perLine of [count, ...[4, 3, 2].filter((one) => one < count)])
    for (const isList of [false, true]) {
      const needs = (size: number): number => planeWidth(shape, size, isList) + nodesWidth(shape, size, perLine);
      const size = largest((one) => needs(one) <= free, isList ? SMALL : LEAST_IN_ROW);
      if (size === undefined) continue;
      const stretch = Math.min(1.25, free / needs(size));
      const plane = planeWidth(shape, size, isList) * stretch;
      const nodes = nodesWidth(shape, size, perLine) * stretch;
      return sideBySide(shape, room, { size, isList, perLine }, plane, nodes);
    }
  return upright(shape, room.width);
}

interface Form {
  readonly size: number;
  readonly isList: boolean;
  readonly perLine: number;
}

function sideBySide(shape: Shape, room: Size, form: Form, planeRoom: number, nodesRoom: number): Layout {
  const x = (room.width - planeRoom - GUTTER - nodesRoom) / 2;
  const left = rect(x, 0, planeRoom, 0);
  const span = rect(right(left) + GUTTER, shape.hasTop ? TOP : YOU + 4, nodesRoom, 0);
  const planeEnd = bottom(planeIn(shape, left, form, 0).tray);
  const nodesEnd = bottom(nodesIn(shape, span, form, 0).at(-1)?.tray ?? span);
  const end = Math.max(planeEnd, nodesEnd, Math.min(room.height - MARGIN, planeEnd + MOST_SPARE));
  const plane = planeIn(shape, left, form, end - planeEnd);
  // Nodes in one line stand on the same ground as the control plane.
  const spare = form.perLine < shape.nodes.length ? 0 : Math.min(end - nodesEnd, 170);
  const placed = { ...span, y: form.perLine < shape.nodes.length ? span.y : span.y + end - nodesEnd - spare };
  return {
    width: room.width,
    height: end + MARGIN,
    plane,
    nodes: nodesIn(shape, placed, form, spare),
    top: rect(span.x, Math.max(0, placed.y - TOP), span.width, Math.min(TOP, placed.y)),
    riserX: right(left) + GUTTER - 8,
  };
}

/** On a phone the nodes stand below the control plane. */
function upright(shape: Shape, width: number): Layout {
  const span = rect(MARGIN + 16, 0, width - 2 * MARGIN - 16, 0);
  const inRow = largest((size) => planeWidth(shape, size, false) <= span.width, LEAST_IN_ROW);
  const perLine = shape.nodes.length > 1 && nodesWidth(shape, SMALL, 2) <= span.width ? 2 : 1;
  const fitting = largest((size) => nodesWidth(shape, size, perLine) <= span.width) ?? SMALL;
  const form = { size: Math.min(fitting, inRow ?? 23), isList: inRow === undefined, perLine };
  const plane = planeIn(shape, span, form, 0);
  const top = { ...span, y: bottom(plane.tray) + 10, height: shape.hasTop ? TOP : 4 };
  const nodes = nodesIn(shape, { ...span, y: bottom(top) }, form, 0);
  return { width, height: bottom(nodes.at(-1)?.tray ?? top) + MARGIN, plane, nodes, top, riserX: MARGIN };
}

const MOST_SPARE = 110;

/** It is higher by `spare`, which goes to the tiles first and then to the wires. */
function planeIn(shape: Shape, span: Rect, { size, isList }: Form, spare: number): PlaneLayout {
  const inner = inset(span, INSET, 0);
  const growth = isList ? 0 : Math.min(spare / 4, 26);
  const slack = (spare - 3 * growth) / (shape.members > 0 ? 2 : 1);
  const tile = (isList ? 42 : 46) + growth;
  const trayTop = shape.hasYou ? YOU + 4 : MARGIN;
  const room = { ...inner, y: trayTop + INSET };
  const clients = isList ? clientsInList(shape, room, size, tile) : clientsInRow(shape, room, size, tile);
  const cards = [...clients.values()];
  const y = Math.max(room.y, ...cards.map(({ area }) => bottom(area))) + WIRE + slack;

  const isWide = inner.width >= 560;
  const lines = clamp(shape.workloads, 2, MOST_WORKLOADS);
  const sign = rect(inner.x + 12, y + 11, tile, tile);
  const line = (i: number): Rect => rect(sign.x, bottom(sign) + 3 + i * RECORD_PITCH, inner.width - 22, RECORD_PITCH);
  const half = line(lines).width / 2;
  const records = {
    workloads: { ...line(0), height: lines * RECORD_PITCH },
    service: isWide ? { ...line(lines), width: half - 12 } : line(lines),
    nodes: isWide ? { ...line(lines), x: sign.x + half - 2, width: half } : line(lines + 1),
  };
  const area = { ...inner, y, height: bottom(records.nodes) + 6 - y };
  const words = rect(right(sign) + 12, sign.y, right(area) - right(sign) - 42, tile);
  const nameSize = Math.round((isList ? 1.25 : 1.36) * size);
  const etcd =
    shape.members > 0 ? etcdIn({ ...inner, y: bottom(area) + WIRE - 4 + slack }, shape.members, size, tile) : undefined;
  const plate = { ...span, y: bottom(etcd?.area ?? area) + INSET, height: PLATE };
  const [first, second] = cards;
  const trunkX = isList ? inner.x + 12 : undefined;
  const youX = trunkX ?? (first ? right(first.area) + (second ? 8 : 12) : centre(inner).x);
  return {
    tray: { ...span, y: trayTop, height: bottom(plate) - trayTop },
    plate,
    you: shape.hasYou ? rect(youX - 17, 3, 34, 34) : undefined,
    clients,
    trunkX,
    ...controllersIn(clients.get('controller-manager')),
    apiserver: { area, tile: sign, words, align: 'start', nameSize, nameLines: 1 },
    records,
    etcd,
  };
}

export const MOST_WORKLOADS = 4;

/** The chips lie at the foot of the controller manager's card. */
function controllersIn(card: Card | undefined): Pick<PlaneLayout, 'chips' | 'more'> {
  if (card === undefined) return { chips: [], more: rect(0, 0, 0, 0) };
  const { area } = card;
  const room = rect(area.x + 7, bottom(area) - CONTROLLERS_HEIGHT, area.width - 14, 0);
  const all = Object.entries(CONTROLLERS).map(([actor, name]) => ({ actor, name }));
  const chips = [all.slice(0, 2), all.slice(2)].flatMap((pair, i) => {
    const spare = Math.min(56, room.width - sum(pair.map(({ name }) => widthOf(name))) - 7) / 2;
    const line = flow(pair, room, ({ name }) => ({ width: widthOf(name) + spare, height: CHIP.height }));
    const indent = (right(room) - right(line.at(-1)?.area ?? room)) / 2;
    return line.map((chip) => ({
      ...chip,
      area: { ...chip.area, x: chip.area.x + indent, y: room.y + i * CHIP.pitch },
    }));
  });
  return { chips, more: { ...room, y: room.y + 2 * CHIP.pitch - 1, height: LINE } };
}

const CONTROLLERS_HEIGHT = 2 * CHIP.pitch + LINE + 3;

/** A card with its tile above its name. */
function standing(area: Rect, tileSize: number, nameSize: number, nameLines: number): Card {
  const side = Math.min(tileSize, area.width - 14);
  const tile = rect(centre(area).x - side / 2, area.y + 9 + (tileSize - side) / 2, side, side);
  const y = area.y + 13 + tileSize;
  const words = rect(area.x + 3, y, area.width - 6, bottom(area) - y);
  return { area, tile, words, align: 'middle', nameSize, nameLines };
}

function clientsInRow({ clients }: Shape, room: Rect, size: number, tile: number): Map<Client, Card> {
  const widths = clients.map((part) => clientWidth(part, size));
  const stretch = Math.min(1.3, (room.width - (clients.length > 2 ? 22 : 16)) / sum(widths));
  const below = Math.max(2 * lineHeight(size) + CONTROLLERS_HEIGHT + 5, 3 * lineHeight(size) + 2 * LINE + 4);
  let x = room.x + (room.width - stretch * sum(widths) - (clients.length > 2 ? 22 : 16)) / 2;
  return new Map(
    clients.map((part, i) => {
      const area = rect(x, room.y, (widths[i] as number) * stretch, 13 + tile + below);
      // The wire of kubectl passes through the first gap.
      x = right(area) + (i === 0 ? 16 : 6);
      return [part, standing(area, tile, size, part === 'cloud-controller-manager' ? 3 : 2)];
    }),
  );
}

function clientsInList({ clients }: Shape, room: Rect, size: number, tile: number): Map<Client, Card> {
  const x = room.x + 28;
  const width = right(room) - x;
  const nameRoom = width - tile - 18 - 22;
  let { y } = room;
  return new Map(
    clients.map((part) => {
      const nameLines = part === 'scheduler' || nameWidth('cloud-controller-manager', size) <= nameRoom ? 1 : 2;
      const wraps = part === 'cloud-controller-manager' && widthOf(WORDS.optional) > nameRoom + 22;
      const remark = part === 'controller-manager' ? 0 : (wraps ? 2 : 1) * (LINE - 2);
      const head = Math.max(tile, nameLines * lineHeight(size) + remark);
      const area = rect(x, y, width, head + 12 + (part === 'controller-manager' ? CONTROLLERS_HEIGHT : 0));
      const words = rect(x + tile + 15, y + 6, width - tile - 18, head);
      y = bottom(area) + 6;
      const sign = rect(x + 7, centre(words).y - tile / 2, tile, tile);
      return [part, { area, tile: sign, words, align: 'start', nameSize: size, nameLines }];
    }),
  );
}

/** On a wide card the members stand between the name and the majority. On a narrow one, the name has a line above them. */
function etcdIn(room: Rect, count: number, size: number, tile: number): EtcdLayout {
  const inner = inset(room, 12, 0);
  const nameSize = Math.round(1.1 * size);
  const isWide = inner.width >= 300 + count * 54;
  const pitch = Math.min(tile + 22, (isWide ? inner.width - 290 : inner.width) / count);
  const side = Math.min(tile, pitch - 12);
  const membersAt = (x: number, y: number): Rect[] =>
    Array.from({ length: count }, (_, i) => rect(x + i * pitch, y, side, side));
  const across = (count - 1) * pitch + side;
  if (isWide) {
    const area = { ...room, height: tile + 26 };
    const middle = centre(area);
    const members = membersAt(middle.x - across / 2, middle.y - side / 2);
    const x = middle.x + across / 2 + 20;
    const name = rect(inner.x + 2, middle.y - 11 - nameSize / 2, (inner.width - across) / 2, nameSize);
    const majority = rect(x, middle.y - LINE, Math.min(150, right(area) - 4 - x), 2 * LINE);
    return { area, name, nameSize, job: { ...name, y: bottom(name) + 1, height: LINE }, members, majority };
  }
  const name = rect(inner.x, room.y + 5, nameWidth('etcd', nameSize) + 2, lineHeight(nameSize));
  const job = { ...name, x: right(name) + 8, width: right(inner) - right(name) - 8 };
  const y = bottom(name) + 15;
  const x = inner.x + across + 16;
  const isBeside = right(room) - x >= 110;
  const majority = isBeside
    ? rect(x, y + side / 2 - LINE, Math.min(150, right(room) - 4 - x), 2 * LINE)
    : rect(inner.x, y + side + 8, inner.width, LINE);
  const end = count > 1 && !isBeside ? bottom(majority) + 4 : y + side + 10;
  return { area: { ...room, height: end - room.y }, name, nameSize, job, members: membersAt(inner.x, y), majority };
}

/** Each is higher by `spare`. */
function nodesIn(shape: Shape, whole: Rect, { size, perLine }: Form, spare: number): NodeLayout[] {
  const span = perLine < shape.nodes.length ? inset(whole, LANE, 0) : whole;
  const width = (span.width + INSET) / perLine - INSET;
  const widths = shape.agents.map((part) => agentWidth(part, size));
  const gaps = shape.agents.map((part, i) => (i === 0 ? 0 : part === 'containerd' ? linkFor(size) : 6));
  const stretch = Math.min(1.35, (width - 2 * padFor(size) - sum(gaps)) / sum(widths));
  const wraps = (part: 'kubelet' | 'containerd', job: string): boolean =>
    widthOf(job) > agentWidth(part, size) * stretch - 6;
  const remark = wraps('containerd', WORDS.runtime) || wraps('kubelet', WORDS.startsPods) ? 2 : 1;
  const tile = 44 + Math.min(0.2 * spare, size - 4);
  const words = Math.max(2 * lineHeight(size), lineHeight(size) + remark * (LINE - 2));
  const card = shape.agents.length > 0 ? 13 + tile + words + 7 : 0;
  const pod = 54 + Math.min(0.22 * spare, 1.2 * size - 6);
  const slack = spare - (card > 0 ? tile - 44 : 0) - (pod - 54);
  const height = 104 + pod + 26 + card + 26 + PLATE + slack;
  return shape.nodes.map((name, i) => {
    const line = Math.floor(i / perLine);
    const tray = rect(span.x + (i % perLine) * (width + INSET), span.y + line * (height + 26), width, height);
    const plate = { ...tray, y: bottom(tray) - PLATE, height: PLATE };
    const y = plate.y - 26 - 0.12 * slack - card;
    let x = centre(tray).x - (stretch * sum(widths) + sum(gaps)) / 2;
    const agents = shape.agents.map((part, j): [Agent, Card] => {
      const area = rect(x + (gaps[j] as number), y, (widths[j] as number) * stretch, card);
      x = right(area);
      return [part, standing(area, tile, size, part === 'kube-proxy' ? 2 : 1)];
    });
    const rule = { ...point(tray.x + 12, tray.y + 34 + 0.15 * slack), ...RULE };
    const pods = rect(right(rule) + 4, bottom(rule) + 16 + 0.3 * slack, right(tray) - right(rule) - 14, pod);
    return { name, line, tray, plate, rule, pods, agents: new Map(agents), busY: plate.y - 11 };
  });
}
