/**
 * Each node has its rules inside it, with a dot for each pod that they lead to. They are spelled out where the users
 * enter, while they change and when they are stale, as far as there is room.
 */

import { isReady } from '../../../model/api/conditions.ts';
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { listed } from '../../../words/lists.ts';
import { ageText } from '../../kit/api-time.ts';
import { type App, selects } from '../../kit/apps.ts';
import { BAD, INK, inkOf, OUTLINE, pipeOf, SOFT, SURFACE, WARN } from '../../kit/colours.ts';
import { bottom, centre, clamp, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Action, Colour } from '../../kit/scene.ts';
import { card } from '../../kit/sheet/component-card.ts';
import { around, box, type Drawing, line } from '../../kit/sheet/marks.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import { text } from '../../kit/sheet/type.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { isStarting } from '../../kit/trouble.ts';
import { shortNodeName } from '../contents/node-names.ts';
import {
  hasJustChanged,
  modeOn,
  type NodeRule,
  ruleOn,
  type SpelledRule,
  spelledOut,
  writesRules,
} from '../contents/node-rules.ts';
import type { PlacedColumn } from '../layout/index.ts';
import type { PlacedBar, PlacedRow } from '../layout/rows.ts';
import { CARD, cardHeight, linesIn, opensBesideIn } from '../layout/rules.ts';
import { fitting, PIPE, TARGET, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';
import { agentMode } from './agents.ts';
import { thingsIn } from './free-room.ts';
import { BEND, hasCard, hasRuleDots, leadsNowhere, ruleReach } from './pipes.ts';
import { ruleLabel, ruleLine, ruleLineWidth, rulePaint, targetsShape, worstOf } from './rule-shapes.ts';
import { hueIn } from './shapes.ts';
import { areVersionsFirst, isSelected, type MapDrawing } from './shared.ts';

const PILL = px(20);
const JUNCTION = px(14);
/** Below an opened rule, a call has to find its way to the next one. */
const BELOW_CARD = px(10);
const BETWEEN_COLUMNS = px(12);

/** One node's rule for one Service. */
interface Placed {
  readonly row: PlacedRow;
  readonly bar: PlacedBar;
  readonly column: PlacedColumn;
  readonly rule: NodeRule;
}

interface Opened extends SpelledRule {
  readonly area: Rect;
  /** The lines stand in so many columns. */
  readonly across: number;
  /** That it is stale takes a line of its own, if there is one to spare. */
  readonly hasAgeLine: boolean;
}

export function addRules(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  for (const row of layout.rows)
    for (const bar of row.bars.filter((one) => hasRuleDots(map, one))) {
      const all = [layout.annex ?? [], layout.columns].flat().flatMap((column): Placed[] => {
        const rule = column.node === undefined ? undefined : ruleOn(sheet.state, column.node, bar.service);
        return rule ? [{ row, bar, column, rule }] : [];
      });
      const isInFocus = bar.service === contents.service;
      const first = isInFocus || bar.strip ? firstToOpen(map, all) : undefined;
      // If only other nodes had room to show a change, the users' rule would seem to have moved there.
      const showsChanges =
        isInFocus && (!first || writesRules(sheet, contents) || opening(map, first, true) !== undefined);
      for (const one of all) {
        const hasNews = one.rule.staleSince !== undefined || (showsChanges && hasJustChanged(sheet, one.rule.node));
        const isWanted = one === first || (first !== undefined && layout.rules.hasCards && isEntered(map, one));
        const isHeld = areVersionsFirst(map, row) && one.rule.staleSince === undefined;
        const opened = !isHeld && (isWanted || hasNews) ? opening(map, one, isWanted) : undefined;
        addRule(map, one, opened);
        if (opened) addLines(map, one, opened, one === first && isInFocus);
      }
    }
}

const isEntered = ({ contents: { way } }: MapDrawing, { rule }: Placed): boolean =>
  way?.isBalanced === false && way.nodes.includes(rule.node);

/** That of the selected node, or one that is out of date, or else that of the node at which the users enter or run. */
function firstToOpen(map: MapDrawing, all: readonly Placed[]): Placed | undefined {
  const { sheet, contents, layout } = map;
  const { users } = contents;
  const from = users?.spec.from ?? '';
  const origin = sheet.state.object<Pod>(from)?.spec.nodeName ?? from;
  const inNodes = all.filter(({ column }) => column !== layout.annex);
  return (
    inNodes.find(({ rule }) => isSelected(sheet, `Node//${rule.node}`)) ??
    inNodes.find(({ rule }) => rule.staleSince !== undefined) ??
    inNodes.find((one) => isEntered(map, one)) ??
    inNodes.find(({ rule }) => rule.node === origin) ??
    inNodes.at(-1)
  );
}

/** The card while it is closed. */
function cardOf({ layout }: MapDrawing, { strip, y }: PlacedBar, { area, ruleX }: PlacedColumn): Rect {
  const { cardWidth, hasCards } = layout.rules;
  const { grid } = layout;
  // In a narrow node, it reaches into the strips of the neighbours.
  const x = hasCards
    ? Math.max(area.x + CARD.margin, strip ? ruleX - cardWidth / 2 : 0)
    : clamp(centre(area).x - cardWidth / 2, grid.x + 4, right(grid) - cardWidth - 4);
  return rect(x, strip?.y ?? y - CARD.head / 2, cardWidth, CARD.head);
}

/** The most that a card may take, if it may open. */
function roomToOpen(map: MapDrawing, { row, bar, column }: Placed, isWanted: boolean): Rect | undefined {
  const { hasCards } = map.layout.rules;
  const closed = cardOf(map, bar, column);
  if (column === map.layout.annex) return undefined;
  if (bar.strip) {
    const width = hasCards ? column.area.width - 2 * CARD.margin : closed.width;
    const x = hasCards ? column.area.x + CARD.margin : closed.x;
    return hasCards || isWanted ? { ...closed, x, width, height: bar.strip.height } : undefined;
  }
  if (!opensBesideIn(map.layout.rules, row) || row.bars.some(({ y }) => y > bar.y)) return undefined;
  const below = rect(closed.x, bottom(closed), closed.width + 4, bottom(row.cells) - bottom(closed));
  const isLast = row === map.layout.rows.at(-1);
  const end = Math.min(
    bottom(below) - (isLast || map.contents.calls.length === 0 ? 0 : BELOW_CARD),
    ...thingsIn(map.sheet, below).map(({ y }) => y - 4),
  );
  // That of the first row may also rise, where the API server's name leaves room in the nodes.
  const top = row === map.layout.rows[0] ? Math.min(closed.y, map.layout.grid.y + px(8)) : closed.y;
  const above = { ...closed, y: top, height: bottom(closed) - top };
  const y = [above, closed].find((area) => thingsIn(map.sheet, area).length === 0)?.y;
  return y === undefined ? undefined : { ...closed, y, height: end - y };
}

function opening(map: MapDrawing, placed: Placed, isWanted: boolean): Opened | undefined {
  const { sheet, contents } = map;
  const { rule, bar } = placed;
  const room = roomToOpen(map, placed, isWanted);
  const down = room ? linesIn(room.height) : 0;
  const count = rule.targets?.length ?? 0;
  if (room === undefined || down < clamp(count, 1, 3)) return undefined;
  const isStale = rule.staleSince !== undefined;
  const hasAgeLine = isStale && down > Math.max(1, count);
  const spelled = (across: number): Opened => {
    const { title, lines } = spelledOut(sheet, rule, bar.service, contents.users, across * down - Number(hasAgeLine));
    const needed = across * (Math.max(0, ...lines.map(ruleLineWidth)) + BETWEEN_COLUMNS) - BETWEEN_COLUMNS;
    const width = Math.max(map.layout.rules.cardWidth, needed + 2 * CARD.padding);
    const height = cardHeight(Math.ceil(lines.length / across) + Number(hasAgeLine));
    const y = Math.min(cardOf(map, bar, placed.column).y, bottom(room) - height);
    const x = clamp(placed.column.ruleX - width / 2, room.x, Math.max(room.x, right(room) - width));
    return { title, lines, across, hasAgeLine, area: { x, y, width, height } };
  };
  const wide = count > down ? spelled(2) : undefined;
  const { area, ...rest } = wide && wide.area.width <= room.width ? wide : spelled(1);
  const hasNews = isStale || rest.lines.some(({ state }) => state === 'added' || state === 'removed');
  if (rest.lines.length === 0 || !(isWanted || hasNews)) return undefined;
  return { ...rest, area: { ...area, width: Math.min(area.width, room.width) } };
}

const showing = ({ node }: NodeRule, key: string): Action => ({
  do: 'show-rules',
  node,
  service: key.slice('Service/'.length),
});

/** Without kube-proxy, a rule that is right is only the junction at which requests join the pipe. */
const isExplained = ({ sheet, contents: { parts } }: MapDrawing, node: string): boolean =>
  parts.has('rules') || parts.has('kube-proxy') || isSelected(sheet, `Node//${node}`);

const isWritten = (map: MapDrawing, { bar, rule }: Placed): boolean =>
  bar.service === map.contents.service && agentMode(map, 'kube-proxy', rule.node) === 'acting';

/** A dot has the colour of its pod, which tells versions apart. */
function dotColours(row: PlacedRow): (ip: string) => Colour {
  const isUniform = row.apps.every(({ revisions }) => revisions.length === 0) && row.apps.length < 2;
  return (ip) => {
    const own = isUniform ? row.shown[0] : row.shown.find(({ pod }) => pod.status?.podIP === ip);
    return hueIn(row, own?.tile.colour ?? row.colour);
  };
}

function addRule(map: MapDrawing, placed: Placed, opened: Opened | undefined): void {
  const { sheet, contents, layout } = map;
  const { row, bar, column, rule } = placed;
  const isCard = (hasCard(map, row, bar) && column !== layout.annex) || (opened !== undefined && !bar.strip);
  const label = ruleLabel(sheet.state, rule, bar.service);
  const id =
    bar.service === contents.service && bar.id === bar.key ? `rules/${rule.node}` : `rules/${rule.node}/${bar.id}`;
  const options = { glides: true, label, tooltip: label, action: showing(rule, bar.key) };
  const area = opened?.area ?? cardOf(map, bar, column);
  if (bar.strip && (isCard || opened)) {
    const pipe = sheet.boxes.find((one) => one.id === `pipe/${bar.id}`);
    const x = pipe ? clamp(column.ruleX, pipe.x + PIPE / 2, right(pipe) - PIPE / 2) : column.ruleX;
    const isAboveDrop = sheet.boxes.some(
      (one) =>
        /^(drop|stray)\//.test(one.id) &&
        one.y <= bar.y &&
        bar.y < bottom(one) &&
        Math.abs(centre(one).x - column.ruleX) < 1,
    );
    const stem = [
      point(column.ruleX, centre(area).y),
      point(column.ruleX, bar.y),
      // Where the pipe bends down to a pod just below, the stem runs on into that drop.
      ...(x === column.ruleX ? [] : [isAboveDrop ? point(column.ruleX, bar.y + BEND) : point(x, bar.y)]),
    ];
    sheet.lines(
      `stem/${id}`,
      line(stem, { stroke: pipeOf(hueIn(row, row.colour)), strokeWidth: px(2), radius: px(12) }),
    );
  }
  if (isCard) {
    const handle = rect(0, 0, area.width, CARD.head);
    sheet.add(id, cardShape(map, placed, area, opened), { ...options, area, handle });
    return;
  }
  // Its area has one size, so that it stays in its place when a dot comes or goes.
  const whole = around(point(column.ruleX, bar.y), 2 * ruleReach(column.area.width), TARGET);
  sheet.add(id, pillShape(map, placed, whole), { ...options, area: whole });
  if (opened) sheet.add(`head/${id}`, cardShape(map, placed, area, opened), { area, glides: true });
}

function pillShape(map: MapDrawing, placed: Placed, room: Rect): Drawing {
  const { row, rule } = placed;
  const at = centre(room);
  const edge = { fill: SURFACE, stroke: inkOf(hueIn(row, row.colour)), strokeWidth: px(1), isSmooth: true };
  const isRight = Boolean(rule.targets?.length) && rule.staleSince === undefined && worstOf(rule) === 'right';
  if (isRight && !isExplained(map, rule.node)) return box(around(at, JUNCTION), { ...edge, strokeWidth: px(2) });
  if (rule.targets?.length === 0 && rule.staleSince === undefined && leadsNowhere(map, placed.bar))
    return cross(at, PILL / 2);
  const { shape, width } = targetsShape(at, rule, dotColours(row), room.width);
  const isRefusing = rule.targets?.length === 0 && map.contents.failures.has(placed.bar.key);
  const usual = { stroke: isRefusing ? BAD : OUTLINE, isDashed: rule.targets === undefined };
  const paint = rulePaint(rule, isWritten(map, placed)) ?? usual;
  return [box(around(at, width, PILL), { radius: PILL / 2, ...edge, ...paint }), shape];
}

/** Its ground, and its first line: what it is, and then its dots or its port. */
function cardShape(map: MapDrawing, placed: Placed, area: Rect, opened: Opened | undefined): Drawing {
  const { state } = map.sheet;
  const { row, bar, rule } = placed;
  const head = inset({ ...area, height: CARD.head }, CARD.padding, 0);
  const { y } = centre(head);
  const isStale = rule.staleSince !== undefined;
  const mode = modeOn(state, rule.node) || TEXT.rules.title;
  const saysAge = isStale && opened !== undefined && !opened.hasAgeLine;
  const title = saysAge ? ageOf(map, rule, head.width) : mode;
  const rest = head.width - widthOf(title, true) - px(4);
  const { width } = targetsShape(head, rule, dotColours(row), rest + 16);
  const port = opened?.title.slice(bar.service.metadata.name.length) ?? '';
  const usual = rule.targets === undefined ? 'absent' : isWritten(map, placed) ? 'acting' : 'idle';
  return [
    isStale ? box(area, { radius: px(10), ...rulePaint(rule, false) }) : card(area, usual),
    text(point(head.x, y), title, {
      width: head.width,
      align: 'start',
      isBold: true,
      isName: true,
      colour: isStale ? BAD : INK,
    }),
    opened
      ? !saysAge &&
        text(point(right(head), y), port, { width: rest, size: FINE, colour: SOFT, align: 'end', isName: true })
      : width - 16 <= rest &&
        targetsShape(point(right(head) + 10 - width / 2, y), rule, dotColours(row), rest + 16).shape,
  ];
}

const ageOf = ({ sheet }: MapDrawing, { staleSince = 0 }: NodeRule, width: number): string =>
  fitting(width, [TEXT.rules.stale(ageText(sheet.state.now, staleSince)), TEXT.oldRules, TEXT.row.old], true);

function addLines(map: MapDrawing, { row, bar, rule }: Placed, opened: Opened, isMain: boolean): void {
  const { sheet } = map;
  const { title, lines, across, hasAgeLine } = opened;
  const area = { ...opened.area, y: opened.area.y + CARD.head, height: opened.area.height - CARD.head };
  const down = Math.ceil(lines.length / across);
  const inner = inset(area, CARD.padding, 0);
  const width = (inner.width + BETWEEN_COLUMNS) / across - BETWEEN_COLUMNS;
  const lineAt = (i: number, place = 0): Rect =>
    rect(inner.x + place * (width + BETWEEN_COLUMNS), area.y - 2 + i * CARD.line, width, CARD.line);
  const refusal = rule.staleSince === undefined && awaitsEndpoints(map, row, bar.service) ? WARN : BAD;
  const age = { width: inner.width, size: FINE, align: 'start', colour: BAD, isName: true } as const;
  const drawing = [
    lines.map((one, i) => ruleLine(lineAt(i % down, Math.floor(i / down)), one, refusal)),
    hasAgeLine && text(point(inner.x, centre(lineAt(down)).y), ageOf(map, rule, inner.width + px(14)), age),
  ];
  const current = lines.flatMap(({ words, share, state }) =>
    state === 'removed' ? [] : share ? `${share} → ${words}` : words,
  );
  sheet.add(isMain ? 'rule-card' : `rule-card/${rule.node}/${bar.id}`, drawing, {
    area: { ...area, height: Math.max(TARGET, area.height) },
    glides: true,
    label: TEXT.rules.spelled(shortNodeName(sheet.state, rule.node), title, listed(current)),
    action: showing(rule, bar.key),
  });
}

/** Its pods are starting, or are ready and about to be in the rules, and no request has failed meanwhile. */
function awaitsEndpoints({ sheet, contents }: MapDrawing, { apps }: PlacedRow, service: Service): boolean {
  const isComing = (app: App): boolean => selects(service, app) && (isStarting(sheet, app) || app.sample.some(isReady));
  return !contents.failures.has(keyIn(service)) && apps.some(isComing);
}
