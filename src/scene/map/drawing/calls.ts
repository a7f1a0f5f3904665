/** A call goes from the pod to its own node's rule for the Service that it calls. */

import { splitKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { isGood } from '../../../model/traffic/served.ts';
import { listed } from '../../../words/lists.ts';
import { BAD, GOOD, pipeOf, SOFT } from '../../kit/colours.ts';
import { bottom, centre, type Point, point } from '../../kit/geometry.ts';
import { arrow, line } from '../../kit/sheet/marks.ts';
import { px } from '../../kit/sheet/units.ts';
import { roomAround } from '../../kit/staging.ts';
import { isOff } from '../contents/columns.ts';
import { makesCall } from '../contents/order.ts';
import type { Cell, Item } from '../layout/cells.ts';
import { isUppermost, type PlacedBar, type PlacedRow } from '../layout/rows.ts';
import { CARD, opensBesideIn } from '../layout/rules.ts';
import { showsStatus } from '../parts.ts';
import { TEXT } from '../text.ts';
import { fromSide, isDrawn } from './pipes.ts';
import { arrowhead, hueIn } from './shapes.ts';
import { type MapDrawing, noteText } from './shared.ts';

/** The rest of a call's way from the height of its pod on, by the ids of the calling row, its column and the Service. */
export type CallTracks = ReadonlyMap<string, readonly Point[]>;

/** With more calls than this, those that pass other rows are drawn only for the row in focus. */
const FEW_CALLS = 6;

export function addCalls(map: MapDrawing): CallTracks {
  const { sheet, contents, layout } = map;
  const tracks = new Map<string, readonly Point[]>();
  const bars = layout.rows.flatMap((row) => row.bars.map((bar) => ({ row, bar })));
  // A lesson that names the calls is about them. A figure has room for only a few.
  const areAllWanted = sheet.focus.only?.includes('calls') === true && !roomAround(sheet.focus).isCompact;
  for (const call of contents.calls) {
    const { from: caller, service, isFailing } = call;
    const from = layout.rows.find(({ id }) => id === caller.id);
    const { row, bar } = bars.find((one) => one.bar.id === service) ?? {};
    if (from === undefined || row === undefined || bar === undefined || !isDrawn(map, row, bar)) continue;
    // On a phone, a call has to pass behind the headings of the rows.
    const isCrossed =
      layout.side === 'none' && row.heading !== undefined && !row.table && !roomAround(sheet.focus).isCompact;
    const isNext =
      layout.rows[layout.rows.indexOf(from) + 1] === row && isUppermost(row, bar) && row.remarks.length === 0;
    const isInFocus =
      from.isSelected || (!from.isThin && (from.isNamed || row.isSelected)) || (isFailing && !isCrossed);
    const isInTheWay = from.isThin || (!isNext && (isCrossed || contents.calls.length > FEW_CALLS));
    if (isInTheWay && !isInFocus && !areAllWanted) continue;
    const hue = pipeOf(hueIn(row, row.colour));
    const isRed = isFailing && showsStatus(contents.parts);
    const lane = isNext ? undefined : 5 + 5 * (bars.findIndex((one) => one.bar === bar) % 2);
    for (const cell of map.cells.get(from.id) ?? []) {
      const items = cell.items.filter(({ pods }) => makesCall(sheet, pods[0].pod, call));
      const running = items.filter(isRunning);
      // A job calls for a moment only, so its line stays for as long as its pods do.
      const isIdle = running.length === 0 && traitsOf(from.object.kind).pods === 'to-completion';
      const points = trackOf(map, from, { ...cell, items: isIdle ? items : running }, bar, lane);
      if (points === undefined) continue;
      const id = `${from.id} ${cell.column.id} ${service}`;
      tracks.set(id, points);
      const width = isRed ? px(1.5) : px(2.5);
      const tip = point(cell.column.ruleX, (bar.strip?.y ?? bar.y - (bar.isThin ? 0 : px(10))) - px(3));
      // Only one that comes straight down has room for a head.
      const hasHead = isNext && !isCrossed && !row.isStrung && (points.at(-2)?.y ?? tip.y) < tip.y - px(14);
      sheet.lines(`call/${id}`, [
        line(points, { stroke: isRed ? BAD : hue, strokeWidth: width, radius: 12, isDashed: isRed }),
        hasHead && arrowhead(tip, isRed ? BAD : hueIn(row, row.colour)),
      ]);
    }
  }
  if (areAllWanted) addDirectCalls(map);
  if (roomAround(sheet.focus).isSteady) for (const row of layout.rows) addComingCalls(map, row);
  return tracks;
}

/** A pod that calls another by its address passes no Service. */
function addDirectCalls({ sheet, contents, places }: MapDrawing): void {
  const latest = new Map(contents.requests.map((request) => [request.users, request]));
  for (const request of latest.values()) {
    const [from, to] = [request.sender, request.pod ?? ''].map((key) => places.get(key));
    if (request.service !== undefined || from === undefined || to === undefined || from.row === to.row) continue;
    const [start, end] = [centre(from.item.area), centre(to.item.area)];
    const x = to.column.area.x + 19;
    const points = [start, point(x, start.y), point(x, end.y), point(to.item.area.x - 3, end.y)];
    sheet.lines(`call/${request.sender}`, arrow(points, isGood(request) ? GOOD : BAD, 5));
  }
}

/** Until one of a CronJob's pods has made a call, there is nothing at which its line could begin. */
function addComingCalls({ sheet, contents, layout, cells }: MapDrawing, row: PlacedRow): void {
  if (row.object.kind !== 'CronJob') return;
  const names = contents.calls
    .filter((call) => call.from.id === row.id && !row.pods.some((pod) => makesCall(sheet, pod, call)))
    .map(({ service }) => splitKey(service).name);
  const taken = (cells.get(row.id) ?? []).filter(({ items }) => items.length > 0).map(({ column }) => column);
  const free = layout.columns.find((column) => !taken.includes(column));
  if (names.length === 0 || free === undefined) return;
  const note = { words: TEXT.row.nextRunCalls(listed(names)), short: `→ ${names.join(', ')}`, colour: SOFT };
  const at = point(centre(free.area).x, centre(row.cells).y);
  sheet.add(`coming-calls/${row.id}`, noteText(at, note, free.area.width - 48, 'middle'));
}

const isRunning = ({ pods }: Item): boolean =>
  pods.some(({ tile }) => tile.state === 'ready' || tile.state === 'unready');

/** One that has to pass other rows runs in a lane at the node's left edge. */
function trackOf(
  map: MapDrawing,
  from: PlacedRow,
  { column, items }: Cell,
  bar: PlacedBar,
  lane: number | undefined,
): Point[] | undefined {
  const [first] = items;
  if (first === undefined || column.nodes.every((node) => isOff(map.sheet.state, node))) return undefined;
  const y = centre(first.area).y + (from.isThin ? 0 : 0.2 * first.area.height);
  const start = point(
    Math.max(...items.filter(({ area }) => area.y === first.area.y).map(({ area }) => centre(area).x)),
    y,
  );
  const x = lane === undefined ? column.ruleX : column.area.x + lane;
  const end = lane === undefined ? [point(x, bar.y)] : fromSide(map, bar, x, column.ruleX);
  const { cardWidth } = map.layout.rules;
  const mayOpen = from.bars.some(({ service }) => service === map.contents.service);
  const beside = column.area.x + CARD.margin + cardWidth + px(6);
  if (!opensBesideIn(map.layout.rules, from) || !mayOpen || from.isThin || beside > first.area.x)
    return [start, point(x, y), ...end];
  // It goes around the place in which the caller's own rule opens.
  const low = bottom(from.cells) - px(3);
  return [start, point(beside, y), point(beside, low), point(x, low), ...end];
}
