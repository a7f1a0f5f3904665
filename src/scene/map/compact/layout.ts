/** Where everything on a figure's map stands. It has no gutter, and is only as high as its contents. */

import { objectsOf } from '../../../model/protocol/cluster-state.ts';
import { bottom, columns, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { widestOf } from '../../kit/sheet/type.ts';
import { localVolumeOf } from '../contents/chips.ts';
import { type Column, columnsOf } from '../contents/columns.ts';
import { alertsOf } from '../contents/components.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import { lanesOf } from '../contents/lanes.ts';
import { chipSize, type Heading, type HeadingRoom, hasNamesake, headingOf, stepperOf } from '../heading-layout.ts';
import { agentLinesOf, feetOf, type Layout, type Placed, type PlacedRow, placeAlerts, placeRow } from '../layout.ts';
import { AGENTS_SIDE_BY_SIDE, flow, GAP, LINE, NODE_HEAD } from '../measures.ts';
import { heightBelow, planeLayoutOf } from '../plane-layout.ts';
import { isPhone, remarksByRow, titledRemarks } from './contents.ts';
import type { CompactOptions, Remark } from './options.ts';
import { type PlacedRemark, remarkSize } from './remarks.ts';
import type { Reserve } from './reserve.ts';

export interface CompactLayout extends Layout {
  readonly remarks: readonly PlacedRemark[];
  readonly readings: readonly Placed<Remark>[];
  readonly height: number;
}

/** The heights of the strip for each row's pods, and of the free room below the last row. */
export interface Spacing {
  readonly cells: number;
  readonly spare: number;
}

const EDGE = 14;
const LEAST_COLUMN = { plain: 102, withPlug: 134 };
const USERS = { width: 420, height: 54 };
/** To the left of the rows, for the users' pipe and the calls. */
const LANES = 30;
/** Many lanes move closer together, so that they spread no further than `most`. */
const CALL_LANES = { wide: { first: 22, pitch: 12, most: 72 }, phone: { first: 13, pitch: 8, most: 28 } };
/** From a row's remarks down to the row. */
const STEM = 10;
const WIRE_ROOM = 22;
const CLOCK_WIDTH = 104;

function spanOf(sheet: Sheet, { hasUsers, calls, layers }: Contents): Rect {
  const margin = isPhone(sheet) ? 6 : 10;
  const left = hasUsers || (layers.has('traffic') && calls.length > 0) ? LANES : margin;
  return rect(left, 0, sheet.width - margin - left, 0);
}

/** The rows give way until every call has a lane. */
function withLanes(sheet: Sheet, contents: Contents, reserve: Reserve): Pick<Layout, 'lanes'> & { span: Rect } {
  const { rows, calls, layers, hasUsers } = contents;
  const span = spanOf(sheet, contents);
  const count = reserve.keep('lanes', layers.has('traffic') ? lanesOf(rows, calls, hasNamesake).length : 0);
  if (count === 0) return { span };
  const { first, pitch: usual, most } = isPhone(sheet) ? CALL_LANES.phone : CALL_LANES.wide;
  const pitch = Math.min(usual, most / Math.max(1, count - 1));
  const left = Math.max(LANES, (hasUsers ? 9 + usual : GAP) + first + pitch * (count - 1));
  return { span: rect(left, 0, right(span) - left, 0), lanes: { first, pitch } };
}

export function compactColumns(sheet: Sheet, contents: Contents): Column[] {
  const needsWidth = sheet.canAct || contents.layers.has('capacity') || contents.layers.has('rules');
  const least = needsWidth ? LEAST_COLUMN.withPlug : LEAST_COLUMN.plain;
  return columnsOf(sheet, contents.nodes, contents.important, Math.floor(spanOf(sheet, contents).width / least));
}

/** Works out what does not depend on the spacing, and returns the layout for any. */
export function compactLayout(
  sheet: Sheet,
  contents: Contents,
  shown: readonly Column[],
  options: CompactOptions,
  reserve: Reserve,
): (spacing: Spacing) => CompactLayout {
  const { span, lanes } = withLanes(sheet, contents, reserve);
  const strip = (y: number, height = 0): Rect => ({ ...span, y, height });
  const { users, readings } = topOf(sheet, contents, options.readings, span);
  const top = endOf(readings, bottom(users)) + 2;
  const headEnd = top + NODE_HEAD + options.nodeLines * LINE + GAP;
  const cellWidth = span.width / Math.max(1, shown.length);
  const room: HeadingRoom = { width: span.width, cellWidth, isThin: false, hasGutter: false };
  const headings = contents.rows.map((row) => compactHeading(sheet, contents, row, room));
  const ofRows = remarksByRow(sheet, contents, options);
  const footnotes = footnotesOf(sheet, contents, options, [...ofRows.values()].flat());
  const isSlim = cellWidth < AGENTS_SIDE_BY_SIDE;
  const feet = feetOf(contents, isSlim, true);
  const broken = alertsOf(sheet.state, shown, contents.plane !== undefined).filter(
    ({ fault }) => !isInPlane(sheet, contents, fault),
  );
  const placeRemarks = (some: readonly Remark[], y: number): Placed<Remark>[] =>
    flow(some, rect(span.x + GAP, y, span.width - 2 * GAP, 0), (one) => remarkSize(one, span.width - 2 * GAP));

  return ({ cells, spare }) => {
    let y = headEnd + (contents.layers.has('rules') && contents.hasUsers ? 14 : 0);
    const remarks: PlacedRemark[] = [];
    const rows = contents.rows.map((row, i): PlacedRow => {
      const own = placeRemarks(ofRows.get(row.id) ?? [], y);
      y += reserve.keep(`remarks ${row.id}`, own.length > 0 ? endOf(own, y) - y + STEM : 0);
      const heading = headings[i] as Heading;
      const height = reserve.keep(`${heading.onBar ? 'foot' : 'heading'} ${row.id}`, heading.height);
      const placed = placeRow(row, { ...heading, height }, strip(y, cells), room);
      remarks.push(...pinnedTo(placed, own));
      y = bottom(placed.area) + 6;
      return {
        ...placed,
        heading: { ...heading, area: { ...placed.heading.area, height: heading.height } },
        fullest: reserve.keep(`pods ${row.id}`, mostInOneCell(row, shown)),
      };
    });
    const capacity = strip(y + spare + (rows.length === 0 ? cells : 0), feet.capacity);
    const rules = strip(bottom(capacity), feet.rules);
    const agents = strip(bottom(rules), feet.agents);
    const areas = columns(strip(top, bottom(agents) - top), shown.length, isPhone(sheet) ? 5 : GAP);
    const plane = contents.plane
      ? rect(6, bottom(agents) + WIRE_ROOM, right(span) - 6, heightBelow(contents.plane))
      : agents;
    const shelf = strip(bottom(plane) + GAP);
    y = endOf(flow(contents.shelf, shelf, chipSize), bottom(plane));
    remarks.push(...placeRemarks(footnotes, y + GAP));
    y = endOf(remarks, y);
    const alerts = placeAlerts(broken, strip(y + GAP));
    return {
      hasGutter: false,
      isThin: false,
      alerts,
      users,
      lanes,
      headEnd,
      columns: shown.map((column, i) => ({ ...column, area: areas[i] as Rect })),
      rows,
      capacity,
      rules,
      agents,
      agentLines: agentLinesOf(contents, isSlim),
      plane: contents.plane && planeLayoutOf(sheet, contents.plane, plane, false),
      isPlaneBeside: false,
      history: strip(y),
      shelf,
      remarks,
      readings,
      height: endOf(alerts, y) + EDGE,
    };
  };
}

const mostInOneCell = (row: ShownRow, all: readonly Column[]): number =>
  Math.max(0, ...all.map(({ nodes }) => row.shown.filter(({ pod }) => nodes.includes(pod.spec.nodeName ?? '')).length));

/** A row's remarks stand above its right end, where no entrance is. */
function pinnedTo(row: PlacedRow, remarks: readonly Placed<Remark>[]): PlacedRemark[] {
  const shift = right(row.area) - GAP - Math.max(...remarks.map(({ area }) => right(area)));
  return remarks.map((remark) => ({ ...remark, row, area: { ...remark.area, x: remark.area.x + shift } }));
}

/** A component that is drawn as down needs no alert as well. */
function isInPlane({ state }: Sheet, { plane }: Contents, id: string | undefined): boolean {
  const { kind, target } = state.faults.find((one) => one.id === id)?.fault ?? {};
  const parts = plane && kind === 'component-crash' ? [...plane.controllers, plane.apiserver, plane.etcd] : [];
  return parts.some((part) => part?.mode === 'down' && `${target}`.includes(part.id));
}

const endOf = (things: readonly { readonly area: Rect }[], least: number): number =>
  Math.max(least, ...things.map(({ area }) => bottom(area)));

/** The readings stand at the right of the users. On a phone, a counter needs a line of its own. */
function topOf(
  sheet: Sheet,
  { hasUsers }: Contents,
  all: readonly Remark[],
  span: Rect,
): Pick<CompactLayout, 'users' | 'readings'> {
  const isBelow = isPhone(sheet) && all.some(({ id }) => id !== 'clock');
  const beside = all.length === 0 || isBelow ? 0 : CLOCK_WIDTH;
  const users = rect(4, EDGE, Math.min(USERS.width, sheet.width - 10 - beside), hasUsers ? USERS.height : 0);
  const y = isBelow ? bottom(users) : EDGE;
  let x = span.x + span.width;
  const readings = all.toReversed().map((reading) => {
    const left = hasUsers && !isBelow ? users.x + users.width : span.x;
    const width = Math.min(x - left, widestOf([reading.words.replace(/\d/g, '0')]) + 2 * GAP);
    x -= width;
    return { ...reading, area: rect(x, y, width, LINE + 4) };
  });
  return { users, readings };
}

function compactHeading(sheet: Sheet, contents: Contents, row: ShownRow, room: HeadingRoom): Heading {
  // The disk inside its node stands for the claim of a local volume.
  const chips = row.chips.filter(({ key }) => !localVolumeOf(sheet.state, key));
  return headingOf(sheet, contents, { ...row, chips }, { ...room, stepper: stepperOf(sheet, row) });
}

function footnotesOf(
  { state }: Sheet,
  contents: Contents,
  options: CompactOptions,
  taken: readonly Remark[],
): Remark[] {
  const keys = [...contents.nodes.map((node) => `Node//${node}`), ...contents.shelf.map(({ key }) => key)];
  const all = [...options.footnotes, ...objectsOf(state, keys).flatMap((object) => titledRemarks(object, options))];
  return all.filter(({ id }, i) => ![...taken, ...all.slice(0, i)].some((other) => other.id === id));
}
