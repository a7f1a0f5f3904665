/** The way of a request: from the users through a node's rules, and along the Service's pipe to a pod on any node. */

import { PENDING_BALANCER } from '../../../model/architecture.ts';
import { viewOf } from '../../../model/views/components.ts';
import { BAD, BAD_SURFACE, BRAND, CANVAS, INK, mix, ON_APP, pipeOf, SOFT, SURFACE, WARN } from '../../kit/colours.ts';
import { bottom, centre, clamp, inset, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { customers } from '../../kit/sheet/customers.ts';
import { box, faded, icon, line, shifted } from '../../kit/sheet/marks.ts';
import { shopfrontOf } from '../../kit/sheet/shopfront.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { replicasOf } from '../../kit/status.ts';
import { type Bar, serviceLabel } from '../contents/bars.ts';
import { isOff } from '../contents/columns.ts';
import { firstNodeOf } from '../contents/failures.ts';
import type { ShownRow } from '../contents/index.ts';
import { modeOn, ruleOn } from '../contents/node-rules.ts';
import { hasDrop } from '../drawing/pipes.ts';
import { ruleLabel, rulePaint, targetsShape } from '../drawing/rule-shapes.ts';
import { FAILING_PIPE } from '../drawing/shapes.ts';
import { type MapSheet, noteText } from '../drawing/shared.ts';
import { usersLabel, usersNotes } from '../drawing/users.ts';
import { fitting, LINE, PIPE, RECORD, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { agentHero, isOut } from './cast.ts';
import type { Layout, NodeLayout } from './layout.ts';
import { effectOf, type PlacedPods } from './nodes.ts';
import { WORDS } from './text.ts';

/** The one Service that has a pipe. */
export interface Served {
  readonly row: ShownRow;
  readonly bar: Bar;
}

const WAY = 12;
const FACES = { scale: 0.8, half: 66, height: 52 };
const MOST_REQUESTS = 12;

const pipeY = ({ rule }: NodeLayout): number => centre(rule).y;
const firstLine = ({ nodes }: Layout): NodeLayout[] => nodes.filter(({ line: own }) => own === 0);
/** Nodes in several lines are joined at their right. */
const jointX = ({ top }: Layout): number => right(top) - 8;

/** The users stand above the rules of a node near the middle. */
function exitOf(layout: Layout): Point {
  const nodes = firstLine(layout);
  const { x } = centre(nodes[Math.floor(nodes.length / 2)]?.rule ?? layout.top);
  return point(x, layout.top.y + 6 + FACES.height);
}

export function addTraffic(
  map: MapSheet,
  layout: Layout,
  served: Served | undefined,
  pods: readonly PlacedPods[],
): void {
  if (served) {
    addService(map, layout, served, pods);
    const ways = addWays(map, layout, served);
    if (!map.sheet.focus.staging?.hides?.('rules')) for (const node of layout.nodes) addRule(map, node, served);
    addBeads(map, layout, served, ways, pods);
  }
  if (map.contents.way) addUsers(map, layout);
}

/** A band through all nodes holds their rules, because that is all that a Service is. */
function addService(map: MapSheet, layout: Layout, { row, bar }: Served, pods: readonly PlacedPods[]): void {
  const { sheet, contents } = map;
  const stroke = pipeOf(row.colour);
  const drops = pods.filter((item) => hasDrop(bar, item));
  const hasLines = layout.nodes.some(({ line: own }) => own > 0);
  const starts = layout.nodes.filter((node, i) => node.line !== layout.nodes[i - 1]?.line);
  for (const first of starts) {
    const last = layout.nodes.findLast((node) => node.line === first.line) ?? first;
    const band = rect(first.tray.x + 5, first.rule.y - 9, right(last.tray) - first.tray.x - 10, first.rule.height + 18);
    sheet.backdrop(`band/${first.name}`, box(band, { radius: 20, fill: mix(row.colour, 24, 'transparent') }));
    const ends = drops.filter(({ node }) => node.line === first.line).map(({ area }) => centre(area).x);
    const rules = layout.nodes.filter(({ name }) => !isOff(sheet.state, name)).map(({ rule }) => centre(rule).x);
    const end = hasLines ? jointX(layout) : Math.max(centre(first.rule).x, ...rules, ...ends);
    const top = hasLines ? [point(end, pipeY(starts[0] ?? first))] : [];
    const points = [centre(first.rule), point(end, pipeY(first)), ...(first.line > 0 ? top : [])];
    sheet.backdrop(`pipe/${bar.id}/${first.name}`, line(points, { stroke, strokeWidth: hasLines ? WAY : PIPE }));
  }
  for (const { id, area, node, pods: own } of drops) {
    const isFailing = own.some((pod) => pod.isFailing) || isOff(sheet.state, node.name);
    const width = Math.min(hasLines ? WAY : PIPE, area.width / 3);
    const drop = rect(centre(area).x - width / 2, pipeY(node) - width / 2, width, centre(area).y - pipeY(node));
    sheet.backdrop(`drop/${id}`, box(drop, { radius: width / 2, fill: isFailing ? FAILING_PIPE : stroke }));
  }
  const [first, second] = firstLine(layout);
  if (first === undefined) return;
  const { name } = bar.service.metadata;
  const width = Math.min(widthOf('Service ') + widthOf(name, true) + 28, right(first.tray) - right(first.rule));
  // It lies across the gap between two nodes, so that it belongs to neither.
  const end = second ? centre(second.rule).x - WAY - 2 : right(first.tray) - 14;
  const area = rect(end - width, first.rule.y - 32, width, 29);
  const sign = [
    contents.roles.concerns(bar.key) && box(inset(area, -3), { radius: 18, stroke: BRAND, strokeWidth: 3 }),
    box(area, { radius: 15, fill: mix(row.colour, 68, '#ffffff') }),
    named(centre(area), 'Service', name, { width: width - 16, size: SMALL, colour: ON_APP, kindColour: ON_APP }),
  ];
  sheet.add(bar.id, sign, { area, label: serviceLabel(sheet.state, bar.service, contents.failures) });
}

/** kube-proxy writes the rules, and no request passes through it. */
function addRule(map: MapSheet, { name, rule: area, agents }: NodeLayout, { row, bar }: Served): void {
  const { sheet } = map;
  const rule = ruleOn(sheet.state, name, bar.service);
  if (rule === undefined) return;
  const proxy = agentHero(map, 'kube-proxy', name);
  const card = agents.get('kube-proxy')?.area;
  if (card && !isOut(proxy)) {
    const x = clamp(centre(card).x, area.x + 16, right(area) - 16);
    const paint = effectOf(proxy.mood === 'acts');
    const tip = point(x, bottom(area) + 4);
    const head = line([shifted(tip, -7, 8), tip, shifted(tip, 7, 8)], { ...paint, isDotted: false, radius: 0 });
    sheet.lines(`writes/${name}`, [line([point(x, card.y), tip], paint), head]);
  }
  const isStale = rule.staleSince !== undefined;
  const mode = modeOn(sheet.state, name) || TEXT.rules.title;
  const title = isStale ? fitting(area.width - 6, [TEXT.oldRules, TEXT.row.old], true) : mode;
  const usual = { fill: SURFACE, stroke: SOFT, strokeWidth: 1.6, isDashed: rule.targets === undefined };
  const drawing = [
    box(area, { radius: 14, ...(rulePaint(rule, proxy.mood === 'acts') ?? usual) }),
    text(shifted(centre(area), 0, -11), title, { width: area.width - 6, colour: isStale ? BAD : INK, isBold: isStale }),
    targetsShape(shifted(centre(area), 0, 13), rule, () => row.colour, area.width).shape,
  ];
  sheet.add(`rules/${name}`, drawing, { area, label: ruleLabel(sheet.state, rule, bar.service) });
}

/** Users may enter at any node, unless they were sent to one. */
function addWays(map: MapSheet, layout: Layout, { row }: Served): Map<string, readonly Point[]> {
  const { sheet, contents } = map;
  const { users, way } = contents;
  if (!way || !users?.isAsking) return new Map();
  const pinned = layout.nodes.filter(({ name }) => name === users.spec.via);
  const exit = exitOf(layout);
  const laneY = bottom(layout.top) - 14;
  const ways = (pinned.length > 0 ? pinned : layout.nodes).map((node) => {
    const { x } = centre(node.rule);
    const [side, y] = [layout.top.x + 8, node.tray.y - 13];
    const detour = node.line > 0 ? [point(side, laneY), point(side, y), point(x, y)] : [point(x, laneY)];
    const turn = node.line === 0 && x === exit.x ? [] : [point(exit.x, laneY), ...detour];
    return { name: node.name, points: [exit, ...turn, centre(node.rule)], isDead: isOff(sheet.state, node.name) };
  });
  for (const { name, points, isDead } of ways.toSorted((one, other) => Number(other.isDead) - Number(one.isDead))) {
    if (isDead && !way.nodes.includes(name)) continue;
    const stroke = isDead ? FAILING_PIPE : pipeOf(row.colour);
    sheet.backdrop(`way/${name}`, line(points, { stroke, strokeWidth: WAY, radius: 14 }));
  }
  return new Map(ways.map(({ name, points }) => [name, points]));
}

function addBeads(
  { sheet, contents }: MapSheet,
  layout: Layout,
  { row, bar }: Served,
  ways: ReadonlyMap<string, readonly Point[]>,
  pods: readonly PlacedPods[],
): void {
  for (const request of contents.requests.filter(({ sender }) => !sender.startsWith('Pod/')).slice(-MOST_REQUESTS)) {
    const entry = layout.nodes.find(({ name }) => name === firstNodeOf(sheet.state, request));
    const way = entry && ways.get(entry.name);
    const item = pods.find((one) => hasDrop(bar, one) && one.pods.some(({ key }) => key === request.pod));
    if (entry === undefined || way === undefined || (item === undefined && request.end === 'answered')) continue;
    const joint = item && item.node.line !== entry.line ? [entry, item.node] : [];
    const rest = item ? [point(centre(item.area).x, pipeY(item.node)), centre(item.area)] : [];
    const points = [...way, ...joint.map((node) => point(jointX(layout), pipeY(node))), ...rest];
    const colour = request.end === 'answered' ? row.colour : BAD;
    sheet.beads.push({ id: String(request.id), sentAt: request.sentAt, points, colour, radius: 7 });
  }
}

function addUsers(map: MapSheet, layout: Layout): void {
  const { sheet } = map;
  const front = shopfrontOf(sheet);
  const notes = usersNotes(map, front);
  const exit = exitOf(layout);
  const x = exit.x + FACES.half + 12;
  const area = rect(exit.x - FACES.half, layout.top.y + 3, 0, FACES.height + 6);
  const width = Math.min(300, right(layout.top) - x);
  const { y } = centre(area);
  const people = customers(point(exit.x, y), front?.pleased ?? 100, FACES.scale);
  const words = notes.map((note, i) => noteText(point(x, y + (i - (notes.length - 1) / 2) * LINE), note, width));
  sheet.add('users', [faded(people, front === undefined || front.isOutdated === true), words], {
    area: { ...area, width: x + width - area.x },
    label: usersLabel(map, front, notes),
  });
}

const lacksAddress = ({ service: { spec, status } }: Bar): boolean =>
  spec.type === 'LoadBalancer' && !status?.loadBalancer?.ingress?.length;

/**
 * The load balancer that the cloud has made, on the users' way if they pass through it. One that nobody has ordered yet
 * is pending. Returns its box.
 */
export function addBalancer({ sheet, contents }: MapSheet, layout: Layout): { id: string; area: Rect } | undefined {
  const [cloud] = replicasOf(sheet.state, 'cloud');
  const [balancer] = viewOf(cloud, 'cloud')?.balancers ?? [];
  const isPending = balancer === undefined && contents.rows.some(({ bars }) => bars.some(lacksAddress));
  if (cloud === undefined || !(balancer || isPending) || !contents.parts.has('cloud')) return undefined;
  const { title } = SHARED.balancer;
  const { phase, address } = balancer ?? { phase: 'pending', address: WORDS.pending };
  const detail = phase === 'creating' ? TEXT.starting : phase === 'stopped' ? TEXT.service.stopped : address;
  const { top } = layout;
  const exit = exitOf(layout);
  const isPassed = contents.way?.isBalanced === true || !contents.users?.isAsking;
  const before = exit.x - top.x - 24;
  const most = isPassed ? top.width : Math.max(before, right(top) - exit.x - 24);
  const whole = widthOf(title, true) + widthOf(detail) + 62;
  const width = whole <= most ? whole : Math.min(most, widthOf(title, true) + 54);
  const x = isPassed ? exit.x - 60 : width <= before ? exit.x - 24 - width : exit.x + 24;
  const area = rect(clamp(x, top.x, right(top) - width), bottom(top) - 32 - RECORD, width, RECORD);
  const { y } = centre(area);
  const usual = isPending ? { fill: mix(WARN, 12), stroke: WARN, strokeWidth: 2.4 } : { fill: CANVAS, stroke: SOFT };
  const paint = phase === 'stopped' ? { fill: BAD_SURFACE, stroke: BAD } : usual;
  const drawing = [
    box(area, { radius: 10, strokeWidth: 1.6, isDashed: phase !== 'active', ...paint }),
    icon(point(area.x + 22, y), 'cloud', 26, isPending ? WARN : INK),
    text(point(area.x + 42, y), title, { width: width - 46, align: 'start', isBold: true, isName: true }),
    width === whole &&
      text(point(right(area) - 10, y), detail, { width, align: 'end', colour: isPending ? WARN : SOFT }),
  ];
  sheet.add(cloud.address, drawing, {
    area,
    aliases: isPending ? [PENDING_BALANCER] : [],
    label: `${title}, ${detail}`,
  });
  return { id: cloud.address, area };
}
