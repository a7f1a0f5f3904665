/** Each node's rule for each Service has a dot for each pod that it leads to. One of them is spelled out. */

import { isReady } from '../../../model/api/conditions.ts';
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { listed } from '../../../words/lists.ts';
import { ageText } from '../../kit/api-time.ts';
import { type App, selects } from '../../kit/apps.ts';
import {
  ACTING_SURFACE,
  BAD,
  BAD_SURFACE,
  BRAND,
  FAINT,
  INK,
  OUTLINE,
  SOFT,
  SURFACE,
  WARN,
} from '../../kit/colours.ts';
import {
  bottom,
  centre,
  clamp,
  distanceTo,
  inset,
  overlaps,
  type Point,
  pathOf,
  point,
  pointAt,
  type Rect,
  rect,
  right,
} from '../../kit/geometry.ts';
import type { Action, Colour, Paint } from '../../kit/scene.ts';
import { SHADOW } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { around, boundsOf, box, type Drawing, glyph, line, ornament, shifted } from '../../kit/sheet/marks.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { isStarting } from '../../kit/trouble.ts';
import { shortNodeName } from '../contents/node-names.ts';
import { modeOn, type NodeRule, type RuleLine, ruleOn, spelledOut, type Target } from '../contents/node-rules.ts';
import type { PlacedColumn } from '../layout/index.ts';
import type { PlacedBar, PlacedRow } from '../layout/rows.ts';
import { fitting, LINE, PIPE, TARGET, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { agentMode } from './agents.ts';
import { hasRuleDots, ruleReach } from './pipes.ts';
import { endpointDot, hueIn } from './shapes.ts';
import { isSelected, type MapDrawing } from './shared.ts';
import type { WayIn } from './way.ts';

const DOT_PITCH = 17;
const HEIGHT = 30;
const LEAST_WIDTH = 38;
const JUNCTION = 22;
const MOST_SPOKEN = 6;
const LEAST_FOR_MODE = 90;
/** From a rule's middle to its name, which leaves room for an outline around the rule. */
const BELOW_RING = 33;
const DOTS = {
  wrong: { fill: BAD, stroke: BAD },
  leaving: { fill: WARN, stroke: WARN },
  removed: { fill: SURFACE, stroke: OUTLINE },
};

export function addRules(map: MapDrawing, ways: readonly WayIn[]): void {
  const { sheet, contents, layout } = map;
  const columns = [layout.annex ?? [], layout.columns].flat();
  const opened = layout.top.rule && openedRule(map, columns);
  for (const row of layout.rows)
    for (const bar of row.bars.filter((one) => hasRuleDots(map, one)))
      for (const column of columns) {
        const rule = column.node === undefined ? undefined : ruleOn(sheet.state, column.node, bar.service);
        const isOpen = bar.service === contents.service && column === opened?.column;
        if (rule) addDots(map, row, bar, column, rule, isOpen);
      }
  if (opened && layout.top.rule) addCard(map, opened.rule, opened.column, layout.top.rule, ways);
}

/** That of the selected node, or one that is out of date, or else that of the node at which the users enter or run. */
function openedRule(
  { sheet, contents }: MapDrawing,
  columns: readonly PlacedColumn[],
): { rule: NodeRule; column: PlacedColumn } | undefined {
  const { service, way, users } = contents;
  const from = users?.spec.from ?? '';
  const origin = sheet.state.object<Pod>(from)?.spec.nodeName ?? from;
  const rules = columns.flatMap((column) => {
    const rule = service && column.node !== undefined && ruleOn(sheet.state, column.node, service);
    return rule ? { rule, column } : [];
  });
  return (
    rules.find(({ rule }) => isSelected(sheet, `Node//${rule.node}`)) ??
    rules.find(({ rule }) => rule.staleSince !== undefined) ??
    rules.find(({ rule }) => way?.nodes.includes(rule.node) && !way.isBalanced) ??
    rules.find(({ rule }) => rule.node === origin) ??
    rules.at(-1)
  );
}

const showing = ({ node }: NodeRule, key: string): Action => ({
  do: 'show-rules',
  node,
  service: key.slice('Service/'.length),
});

/** Without kube-proxy, a rule that is right is only the junction at which requests join the pipe. */
const isExplained = ({ sheet, contents: { parts } }: MapDrawing, node: string): boolean =>
  parts.has('rules') || parts.has('kube-proxy') || isSelected(sheet, `Node//${node}`);

function addDots(
  map: MapDrawing,
  row: PlacedRow,
  bar: PlacedBar,
  column: PlacedColumn,
  rule: NodeRule,
  isOpen: boolean,
): void {
  const { sheet, contents } = map;
  const { node, targets, staleSince } = rule;
  const isInFocus = bar.service === contents.service;
  const isStale = staleSince !== undefined;
  const isWritten = isInFocus && agentMode(map, 'kube-proxy', node) === 'acting';
  const count = targets?.length ?? 0;
  const at = point(column.ruleX, bar.y);
  const { shape, width } = targetsShape(at, rule, hueIn(row, row.colour), 2 * ruleReach(column.area.width));
  const area = around(at, width, HEIGHT);
  const usual = {
    fill: SURFACE,
    stroke: isOpen ? INK : row.stepsBack ? FAINT : SOFT,
    strokeWidth: isOpen ? 2.5 : 1.5,
    isDashed: targets === undefined,
  };
  const paint = rulePaint(rule, isWritten) ?? usual;
  const isJunction = !isExplained(map, node) && count > 0 && !isStale && worstOf(rule) === 'right';
  const drawing = isJunction
    ? box(around(at, JUNCTION), {
        radius: JUNCTION / 2,
        isSmooth: true,
        ...usual,
        stroke: hueIn(row, row.colour),
        strokeWidth: 4,
      })
    : [box(area, { radius: 15, isSmooth: true, ...paint }), shape];
  // The rule that is spelled out says so there.
  if (isExplained(map, node) && !isOpen) addMode(map, row, bar, column);
  const label = ruleLabel(sheet.state, rule, bar.service);
  const id = isInFocus && bar.id === bar.key ? `rules/${node}` : `rules/${node}/${bar.id}`;
  // Its area has one size, so that it stays in its place when a dot comes or goes.
  const whole = around(at, Math.max(area.width, 2 * ruleReach(column.area.width)), TARGET);
  sheet.add(id, drawing, { area: whole, glides: true, label, tooltip: label, action: showing(rule, bar.key) });
}

const worstOf = ({ targets = [] }: NodeRule): Target['state'] =>
  (['wrong', 'leaving'] as const).find((state) => targets.some((one) => one.state === state)) ?? 'right';

/** A dot for each pod that a rule leads to, or else their number, and the width of a box around that. */
export function targetsShape(
  at: Point,
  rule: NodeRule,
  colour: Colour,
  room: number,
): { shape: Drawing; width: number } {
  const { targets } = rule;
  if (!targets?.length) return { shape: targets && glyph(at, GLYPHS.ban, 18, SOFT), width: LEAST_WIDTH };
  const count = targets.length;
  const dot = (x: number, state: Target['state']): Drawing =>
    endpointDot(point(x, at.y), state === 'right' ? { fill: colour } : DOTS[state]);
  if (count * DOT_PITCH + 18 <= room) {
    const shape = targets.map(({ state }, i) => dot(at.x + (i - (count - 1) / 2) * DOT_PITCH, state));
    return { shape, width: Math.max(LEAST_WIDTH, count * DOT_PITCH + 18) };
  }
  const many = count < 100 ? `×${count}` : String(count);
  const width = widthOf(many) + 34;
  const x = at.x - width / 2;
  return {
    shape: [dot(x + 15, worstOf(rule)), text(point(x + 25, at.y), many, { width: width - 25, align: 'start' })],
    width,
  };
}

/** Undefined for a rule that is neither out of date nor being written. */
export function rulePaint({ staleSince }: NodeRule, isWritten: boolean): Paint | undefined {
  if (staleSince !== undefined) return { fill: BAD_SURFACE, stroke: BAD, strokeWidth: 3 };
  return isWritten ? { fill: ACTING_SURFACE, stroke: BRAND, strokeWidth: 3.5 } : undefined;
}

export function ruleLabel(state: ClusterState, { node, targets, staleSince }: NodeRule, service: Service): string {
  const count = targets?.length ?? 0;
  const ips = (targets ?? []).slice(0, MOST_SPOKEN).map(({ ip }) => ip);
  if (count > MOST_SPOKEN) ips.push(TEXT.rules.more(count - MOST_SPOKEN));
  const lines = targets === undefined ? TEXT.rules.none : ips.join(', ') || SHARED.lists.noEndpoints;
  const spoken = TEXT.rules.label(modeOn(state, node) || 'kube-proxy', node, service.metadata.name, lines);
  return staleSince === undefined ? spoken : `${spoken}; ${TEXT.rules.stale(ageText(state.now, staleSince))}`;
}

/** Each node's first rule says what it is, where that has room beside the pods. */
function addMode({ sheet, layout, cells }: MapDrawing, row: PlacedRow, bar: PlacedBar, column: PlacedColumn): void {
  const mode = modeOn(sheet.state, column.node ?? '');
  const isFirst = row === layout.rows.find(({ bars }) => bars.length > 0) && bar === row.bars.at(-1);
  if (!mode || !isFirst || row.cells.height < LEAST_FOR_MODE) return;
  const at = point(Math.max(column.ruleX, column.area.x + 6 + widthOf(mode) / 2), bar.y + BELOW_RING);
  const words = text(at, mode, { width: widthOf(mode), colour: SOFT, isName: true });
  const items = cells.get(row.id)?.find((cell) => cell.column === column)?.items ?? [];
  // A pod's drop comes down to it from the pipe.
  const taken = items.map(({ area }) => rect(centre(area).x - PIPE / 2, bar.y, PIPE, area.y - bar.y));
  const letters = inset(boundsOf(words), 0, 4);
  if (![...taken, ...items.map(({ area }) => area)].some((area) => overlaps(area, letters)))
    sheet.add(`mode/${column.id}`, words, { glides: true });
}

function addCard(map: MapDrawing, rule: NodeRule, column: PlacedColumn, room: Rect, ways: readonly WayIn[]): void {
  const { sheet, contents, layout } = map;
  const { service, users } = contents;
  if (service === undefined) return;
  const { node, staleSince } = rule;
  const isStale = staleSince !== undefined;
  const most = Math.floor((room.height - 16) / LINE) - 1 - Number(isStale);
  const { title, lines } = spelledOut(sheet, rule, service, users, most);
  const count = Math.max(1, lines.length) + Number(isStale);
  const height = (count + 1) * LINE + 18;
  const area = { ...room, y: bottom(room) - height, height };
  const width = area.width - 26;
  const lineAt = (i: number) => point(area.x + 14, area.y + 20 + i * LINE + (i > 0 ? 3 : 0));
  const mode = modeOn(sheet.state, node) || TEXT.rules.title;
  const row = layout.rows.find(({ services }) => services.includes(service));
  const bar = row?.bars.find((one) => one.service === service);
  const isFirst = bar !== undefined && bar === layout.rows[0]?.bars[0] && hasRuleDots(map, bar);
  // A line to a lower row would cross the others, and one to the node would point at another Service.
  const bars = layout.rows.flatMap((one) => one.bars);
  const isNearest = bar === bars[0] && bar === (bars.find((one) => hasRuleDots(map, one)) ?? bar);
  const leader = isNearest ? leaderOf(area, column, isFirst ? bar : undefined) : [];
  const hasLeader = leader.length > 0 && !crosses(leader, ways);
  const host = shortNodeName(sheet.state, node);
  // Where no line leads to its rule, it has to say which Service it is about.
  const name = isFirst && hasLeader && title === service.metadata.name ? host : `${host} · ${title}`;
  const stale = isStale && fitting(width, [TEXT.rules.stale(ageText(sheet.state.now, staleSince)), TEXT.row.old], true);
  const refusal = !isStale && row && awaitsEndpoints(map, row, service) ? WARN : BAD;
  const drawing = [
    ornament(box({ ...area, y: area.y + 4 }, { fill: SHADOW })),
    box(area, { fill: SURFACE, stroke: isStale ? BAD : OUTLINE, strokeWidth: isStale ? 2.5 : 1.4 }),
    named(lineAt(0), TEXT.rules.on(mode), name, { width, size: SMALL, align: 'start' }),
    lines.map((one, i) => ruleLine(lineAt(i + 1), one, width, row?.colour ?? BRAND, refusal)),
    stale !== false && text(lineAt(count), stale, { width, align: 'start', isBold: true, colour: BAD, isName: true }),
  ];
  const current = lines.filter(({ state }) => state !== 'removed').map(({ wordings }) => wordings[0]);
  sheet.add('rule-card', drawing, {
    area,
    aliases: [`rules/${node}`],
    label: TEXT.rules.spelled(host, title, listed(current)),
    action: showing(rule, keyIn(service)),
  });
  if (hasLeader) sheet.lines('rule-card/line', line(leader, { stroke: SOFT, strokeWidth: 1.5, radius: 10 }));
}

/** From the card to a node's rule on this pipe, or else to the node. */
function leaderOf(card: Rect, { ruleX, area }: PlacedColumn, bar: PlacedBar | undefined): Point[] {
  const side = Math.sign(centre(card).x - ruleX) || 1;
  const end = point(ruleX + side * 22, bar ? bar.y - HEIGHT / 2 : area.y + 6);
  const start = point(clamp(end.x, card.x + 24, right(card) - 24), bottom(card));
  return [start, point(start.x, area.y - 5), point(end.x, area.y - 5), end];
}

function crosses(points: readonly Point[], ways: readonly WayIn[]): boolean {
  const path = pathOf(points);
  const steps = Math.ceil(path.length / (PIPE / 2));
  const places = Array.from({ length: steps + 1 }, (_, i) => pointAt(path, i / steps));
  return ways.some((way) => places.some((at) => distanceTo(way.points, at) < PIPE / 2));
}

/** Its pods are starting, or are ready and about to be in the rules, and no request has failed meanwhile. */
function awaitsEndpoints({ sheet, contents }: MapDrawing, { apps }: PlacedRow, service: Service): boolean {
  const isComing = (app: App): boolean => selects(service, app) && (isStarting(sheet, app) || app.sample.some(isReady));
  return !contents.failures.has(keyIn(service)) && apps.some(isComing);
}

function ruleLine(
  at: { x: number; y: number },
  { wordings, state }: RuleLine,
  width: number,
  colour: Colour,
  refusal: Colour,
): Drawing {
  const hasDot = state !== 'remark' && state !== 'refusal';
  const start = shifted(at, hasDot ? 20 : 0);
  const room = width - (hasDot ? 20 : 0);
  const inks = { right: INK, leaving: WARN, wrong: BAD, added: BRAND, removed: FAINT, remark: SOFT, refusal };
  const words = text(start, fitting(room, wordings), {
    width: room,
    colour: inks[state],
    align: 'start',
    isName: true,
  });
  return [
    hasDot && endpointDot(shifted(at, 6), state === 'right' || state === 'added' ? { fill: colour } : DOTS[state]),
    state === 'removed' && box(rect(start.x, at.y - 1, boundsOf(words).width, 1.6), { radius: 0, fill: FAINT }),
    words,
  ];
}
