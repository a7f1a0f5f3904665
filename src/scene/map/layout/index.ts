/**
 * Where everything on the map stands, in the units of its sheet. It follows the room, the parts and the cluster's
 * structure. Only a related object in trouble, or a dead node at which users enter, takes room because of its status.
 * On a steady map, the columns' left, right and upper edges follow only the window, the parts, the nodes and the workloads.
 */

import { groupBy } from '../../../model/lists.ts';
import { FAINT } from '../../kit/colours.ts';
import { bottom, clamp, inset, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { roomAround } from '../../kit/staging.ts';
import { nodeStatus } from '../../kit/status.ts';
import { type Column, columnsOf, isOff, poolsOf } from '../contents/columns.ts';
import type { Contents, Remark, ShownRow } from '../contents/index.ts';
import type { ShownPod } from '../contents/pod-looks.ts';
import { presentsRules } from '../contents/presented-rules.ts';
import { endOf, GAP, LINE, METERS, PLATE, type Placed, RECORD_PITCH, TABLE_LINE } from '../measures.ts';
import { isUncomposed } from '../parts.ts';
import { limitsBesideNodes, stripFor, type TileStrip } from '../tiles/grid.ts';
import { type AgentsLayout, agentName, agentsLayoutOf } from './agents.ts';
import { headOf, PAD, type PlaneLayout, planeBeside, recordsIn, roomBelowRows } from './plane.ts';
import { heightBelow, planeBelow } from './plane-below.ts';
import { placeRemarks } from './remarks.ts';
import { type Fit, MOST_ROOMY, type PlacedRow, placeRows, rowsHeight, type Side } from './rows.ts';
import { CARD, cardHeight, type RulesLayout, rulesLayoutOf } from './rules.ts';
import { chipSize, placeShelf, type ShelfLayout } from './shelf.ts';
import { withTables } from './table.ts';
import { linesBelow, withoutRecords, withTablesBelow } from './table-below.ts';
import { type Top, topHeightOf, topOf } from './top.ts';

export interface Layout {
  /** What stands to the left of the nodes: the API server's records, the rows' names, or nothing. */
  readonly side: Side['kind'];
  readonly columns: readonly PlacedColumn[];
  /** The pods of a row that stand in each column. */
  podsByColumn(row: Pick<ShownRow, 'shown' | 'opened'>): (column: PlacedColumn) => readonly ShownPod[];
  /** The machine of the control plane at which the users enter, where that is drawn beside the nodes. */
  readonly annex?: PlacedColumn;
  readonly hasRuleDots: boolean;
  readonly rules: RulesLayout;
  /** The rules stand in the middle of their nodes, straight above the pods. */
  readonly isOnAxis: boolean;
  readonly rows: readonly PlacedRow[];
  /** The part of the nodes that is for the rows. */
  readonly grid: Rect;
  readonly top: Top;
  /** The strips at the foot of the nodes. That of a part which is not shown has no height. */
  readonly tiles: TileStrip & { readonly y: number };
  readonly notes: Rect;
  readonly capacity: Rect;
  readonly agents: AgentsLayout;
  readonly plane?: PlaneLayout;
  readonly shelf: ShelfLayout;
  readonly footnotes: readonly Placed<Remark>[];
  /** It has a height only in a fleet. */
  readonly footer: Rect;
  readonly height: number;
}

export interface PlacedColumn extends Column {
  readonly area: Rect;
  readonly plate: Rect;
  /** The middle of its rules. */
  readonly ruleX: number;
}

const MOST_COLUMNS = 6;
const COLUMN = { least: 150, beside: 172, withDots: 240, wide: 300, withDotsAndWords: 360, forAll: 400, alone: 700 };
const PLANE = { least: 380, most: 600 };
const GUTTER = { least: 250, most: 340, ofList: 440, ofPool: 300, ofRecords: 402 };
const ANNEX = 104;
const BELOW_PLATES = { usual: 20, tight: 10 };
/** Below this height, everything above and below the rows is as low as it can be. */
const LOW_SHEET = 640;
const HIGH_FOR_ONE_ROW = 340;
const LIST_LINE = 50;
/** The height of all that stands above and below the rows, and of a row with a line for its pods' words. */
const ROOMY = { machinery: 430, lowMachinery: 360, row: 120 };
/** From a node's left edge to its rules, or to the calls that run down to the pipes where no rules are drawn. */
const RULE_X = { wide: 56, narrow: 44, crowded: 20 };

/** With `fit.isSnug`, the sheet's height is only the least that the map takes. */
export function layoutOf(sheet: Sheet, contents: Contents, fit: Fit): Layout {
  const { parts, plane, tiling, pooling } = contents;
  const plateHeight = pooling === 'all' ? 0 : PLATE;
  const { isSteady } = roomAround(sheet.focus);
  const height = (isSteady && fit.fullHeight) || sheet.height;
  const taken = height - sheet.height;
  const isLow = !fit.isSnug && height < leastRoomyHeight(sheet, contents);
  const margin = sheet.width > 1300 ? 24 : 12;
  const gap = clamp(Math.round(sheet.width / 100), 8, 18);
  const wholeSide = sideOf(sheet, contents, fit, margin, gap);
  const isBeside = wholeSide.kind === 'plane';
  const end = sheet.width - margin;
  const start = wholeSide.kind === 'none' ? margin + 4 : margin + wholeSide.width + (isBeside ? 2 * gap + 8 : gap);

  const widthFor = (count: number): number => (end - start + gap) / clamp(count, 1, 4) - gap;
  const hasRoomForDots = widthFor(contents.nodes.length) >= COLUMN.withDots;
  // Without a line below them, the pods' words need the room of the rules' cards, and in a narrow node also that of
  // their dots, unless the reader has asked for the rules.
  const wordsComeFirst =
    isSteady === true &&
    sheet.choice('layers') === undefined &&
    widthFor(contents.nodes.length) < COLUMN.forAll &&
    height < ROOMY.lowMachinery + contents.plannedRows * ROOMY.row;
  const isCrowded = wordsComeFirst && widthFor(contents.nodes.length) < COLUMN.withDotsAndWords;
  const hasRuleDots = !isCrowded && (needsRuleDots(contents) || (parts.has('rule-dots') && hasRoomForDots));
  const entry = entryBesideNodes(sheet, contents, hasRuleDots);
  const annexWidth = entry !== undefined && isBeside && plane?.machines.includes(entry) ? ANNEX : 0;
  const nodes = entry === undefined || annexWidth > 0 ? contents.nodes : [entry, ...contents.nodes];
  // Users come and go, so on a steady map their entrance takes its room from the control plane.
  const yielded = isSteady && wholeSide.width - annexWidth >= PLANE.least ? annexWidth : 0;
  const side = narrowed(wholeSide, yielded);
  const across = rect(start + annexWidth - yielded, 0, end - start - annexWidth + yielded, 0);
  const most = columnsIn(across.width, gap);
  const pools = pooling && poolsOf(sheet, nodes, pooling);
  const shown = pools ?? tiling?.columnsIn(across.width) ?? columnsOf(sheet, nodes, contents.important(), most);
  const span = shown.length === 1 && !tiling ? alone(across, side) : across;
  const spans = spread(span, shown, gap);
  const limits = tiling?.limitsBelow(contents.rows.length) ?? limitsBesideNodes(contents.rows.length);
  const tiles = stripFor(shown, spans.at(-1)?.width ?? 0, limits);
  const footerHeight = tiling?.footerHeight(side.kind !== 'none') ?? 0;

  // A phone has no room for several rows and all of the architecture.
  const isBelow = side.kind === 'none' && plane !== undefined;
  const isTight = isBelow && !fit.isSnug && (isLow || contents.plannedRows > 1);
  const agentNames = shown.some(({ node }) => node !== undefined) ? contents.agents.map(agentName) : [];
  const nodeWidth = Math.min(
    span.width,
    ...spans.filter((_, i) => shown[i]?.node !== undefined).map(({ width }) => width),
  );
  const agents = agentsLayoutOf(agentNames, {
    width: nodeWidth,
    isLow: isLow || isBelow,
    hasBus: plane !== undefined,
    hasSwitches: sheet.askedFor.some((id) => id.startsWith('switch/')),
  });
  // A lesson has little room, so it keeps none for the notes of nodes that are well.
  const isUnwell = (node: string): boolean => nodeStatus(sheet.state, node).colour !== FAINT;
  const hasNotes =
    parts.has('causes') ||
    parts.has('node-versions') ||
    contents.annotations ||
    (parts.has('status') && nodes.some(isUnwell));
  const makesRoomForRules = contents.plannedRows === 1 && presentsRules(sheet.focus);
  // On a phone, they share the line below the agents with those agents' names.
  const haveAgents = agentNames.length > 0 && shown.every(({ node = '' }) => sheet.state.machine(node));
  const sharesNotes = isSteady === true && isBelow && agents.form === 'icons' && haveAgents;
  const notesHeight = plateHeight > 0 && hasNotes && !makesRoomForRules && !sharesNotes ? LINE + 6 : 0;
  const metersHeight = parts.has('capacity') ? METERS : 0;
  const shelfRoom = side.kind === 'none' ? span : side.inner;
  const ownShelf = placeShelf(sheet, contents, shelfRoom, fit, isBeside && isLow);
  const nodesFoot = tiles.height + notesHeight + metersHeight + agents.height + 4;
  const footAt = (low: boolean): number =>
    Math.max(
      nodesFoot,
      side.kind === 'none'
        ? 0
        : ownShelf.height + (isBeside && plane ? roomBelowRows(sheet, plane, low) : -plateHeight),
    );
  // The list of a story's steps takes its room from the pods, and leaves the control plane its name.
  const isLowForList = sheet.focus.chain?.isOpened === true && !isSteady && (fit.fullHeight ?? 0) >= LOW_SHEET;
  const lacksPlates = isTight && !(isLowForList && contents.plannedRows === 1);
  const lastMargin = isUncomposed(sheet.focus) ? BELOW_PLATES.tight : BELOW_PLATES.usual;
  const head = isBeside && plane ? headOf(sheet, plane, side, isLow) : { top: 0, recordsTop: 0, end: 0 };
  const leastTop = Math.max(topHeightOf(sheet, contents, { isLow, spare: 0, isSnug: true }).height, head.top) + GAP;
  const machinery = isBelow ? leastTop + nodesFoot + plateHeight + heightBelow(plane, lacksPlates, GAP) : 0;
  const lines = isBelow ? linesBelow(sheet, contents, height - machinery - RECORD_PITCH - lastMargin) : 0;
  const shelf = lines > 0 ? placeShelf(sheet, contents, inset(span, PAD, 0), fit, false) : ownShelf;
  const recordsHeight = lines > 0 ? lines * TABLE_LINE + GAP + shelf.height : 0;
  const isShelfBelow = side.kind === 'none' && lines === 0;
  const planeHeight = plane && !isBeside ? heightBelow(plane, lacksPlates, recordsHeight) : 0;
  const notesAt = (y: number): Placed<Remark>[] =>
    placeRemarks(contents.annotations?.footnotes ?? [], rect(margin, y, end - margin, 0));
  const below = planeHeight + (isShelfBelow ? shelf.height + GAP : 0) + endOf(notesAt(GAP), footerHeight) + lastMargin;

  const aboveFoot = height - below - plateHeight - footAt(isLow);
  const beyond = { above: Math.max(0, head.recordsTop - leastTop), below: isBeside ? footAt(isLow) - nodesFoot : 0 };
  const headings = isShelfBelow && parts.has('workloads') ? contents.plannedRows * RECORD_PITCH : 0;
  const forRules = aboveFoot - leastTop - headings + (contents.plannedRows === 1 ? beyond.below : 0);
  const rules = rulesLayoutOf(sheet, contents, {
    width: nodeWidth,
    height: forRules,
    isSnug: fit.isSnug,
    hasRuleDots,
    wordsComeFirst,
  });
  const rowsRoom = { side, span, fit, rules, beyond };
  // On a steady map the top takes none of it, because the rows' height changes with their status.
  const spare = isSteady ? 0 : aboveFoot - rowsHeight(sheet, contents, rowsRoom);
  const topHeight = topHeightOf(sheet, contents, { isLow, spare, isSnug: fit.isSnug });
  const trayTop = Math.max(topHeight.height, head.top);
  const top = Math.max(trayTop + GAP, head.recordsTop);
  const rows = placeRows(sheet, recordsHeight > 0 ? withoutRecords(contents) : contents, rowsRoom, {
    top,
    free: aboveFoot - top,
    taken,
  });
  const needed = endOf(rows, top + (rows.length === 0 ? fit.leastEmpty : 0));
  const isFootLow = isLow || (taken > 0 && needed > aboveFoot - taken);
  const foot = footAt(isFootLow);
  const rowsEnd = Math.max(needed, sheet.height - below - plateHeight - foot);
  const plateY = rowsEnd + foot;

  const isCentred = rules.hasCards && !rules.isForStep && rules.form !== 'dots' && contents.plannedRows === 1;
  const isLoneBeside = isBeside && contents.plannedRows === 1 && rules.form === 'dots' && isUncomposed(sheet.focus);
  const isOnAxis =
    hasRuleDots &&
    contents.calls.length === 0 &&
    (rules.hasCards ? isCentred && rules.form === 'above' : lines > 0 || isLoneBeside);
  const ruleXIn = ({ width }: Rect): number => {
    if (isOnAxis && width >= nodeWidth) return width / 2;
    if (isCentred && width >= nodeWidth) return CARD.margin + rules.cardWidth / 2;
    return RULE_X[isCrowded ? 'crowded' : width >= COLUMN.wide ? 'wide' : 'narrow'];
  };
  const place = (column: Column, area: Rect): PlacedColumn => ({
    ...column,
    area,
    plate: { ...area, y: plateY, height: plateHeight },
    ruleX: area.x + ruleXIn(area),
  });
  const trays = spans.map((one) => ({ ...one, y: trayTop, height: plateY + plateHeight - trayTop }));
  const placed = shown.map((column, i) => place(column, trays[i] as Rect));
  const annexArea = rect(side.x + side.width, trayTop, annexWidth, plateY + plateHeight - trayTop);
  const annex =
    entry !== undefined && annexWidth > 0
      ? place({ id: `node/${entry}`, nodes: [entry], node: entry }, annexArea)
      : undefined;
  // The plates stay in sight while the map scrolls. If the nodes have room to spare, the agents rise with them.
  const hidden = isSteady ? Math.max(0, plateY + plateHeight - sheet.height) : 0;
  const placedAgents = { ...agents, y: plateY - agents.height - (hidden <= foot - nodesFoot ? hidden : 0) };
  const capacity = { ...span, y: placedAgents.y - metersHeight, height: metersHeight };
  const serverTop = top - head.recordsTop + head.top;
  const frame = rect(side.x, serverTop, side.width, plateY + plateHeight - serverTop);
  const planeRoom = rect(span.x, plateY + plateHeight, span.width, planeHeight);
  const placedPlane =
    plane &&
    (isBeside
      ? planeBeside(sheet, plane, frame, { isLow, isFootLow, annex: annexArea })
      : planeBelow(sheet, plane, planeRoom, lacksPlates, recordsHeight));
  const shelfY = shelfTop(side, placedPlane, bottom(planeRoom), shelf.height);
  const topStart = isBeside ? Math.max(start, head.end + 2 * GAP) : margin;
  const topRoom = rect(topStart, 0, end - topStart, trayTop);
  return {
    side: side.kind,
    columns: placed,
    podsByColumn: podSorter(placed),
    annex,
    hasRuleDots,
    rules,
    isOnAxis,
    rows: isBeside
      ? withTables(sheet, contents, rows, { ...side.inner, y: top, height: shelfY - top })
      : placedPlane?.records
        ? withTablesBelow(sheet, contents, rows, { ...placedPlane.records, height: lines * TABLE_LINE })
        : rows,
    grid: { ...span, y: trayTop, height: rowsEnd - trayTop },
    top: topOf(sheet, contents, topRoom, { ...topHeight, isLow, columns: placed, annex, hasRuleDots }),
    tiles: { ...tiles, y: capacity.y - notesHeight - tiles.height },
    notes: sharesNotes
      ? { ...span, y: placedAgents.y + agents.height - LINE - 2, height: LINE }
      : { ...span, y: capacity.y - notesHeight, height: notesHeight },
    capacity,
    agents: placedAgents,
    plane: placedPlane,
    shelf: { ...shelf, y: shelfY },
    footnotes: notesAt((isShelfBelow ? shelfY + shelf.height : bottom(planeRoom)) + GAP),
    footer: rect(margin, plateY + plateHeight + below - lastMargin - footerHeight, end - margin, footerHeight),
    height: plateY + plateHeight + below,
  };
}

/** On a steady map, the machinery gets low before the pods lose the line for their words. */
function leastRoomyHeight({ focus, isNarrow }: Sheet, { plannedRows, parts }: Contents): number {
  const forList = LOW_SHEET + LIST_LINE * Math.max(0, plannedRows - MOST_ROOMY);
  // On a phone, a lesson's rules take a strip above its pods.
  const forRules = isNarrow && parts.has('rules') ? cardHeight(3) : 0;
  return roomAround(focus).isSteady ? Math.max(forList, ROOMY.machinery + plannedRows * ROOMY.row) : forList + forRules;
}

const narrowed = (side: Side, by: number): Side => ({
  ...side,
  width: side.width - by,
  inner: by === 0 ? side.inner : recordsIn({ x: side.x, width: side.width - by }),
});

/** A fleet has a thousand nodes and few pods to look at, so the nodes are visited once and not for each row. */
function podSorter(columns: readonly PlacedColumn[]): Layout['podsByColumn'] {
  const columnOf = new Map<string | undefined, PlacedColumn>();
  for (const column of columns) for (const node of column.nodes) columnOf.set(node, column);
  return ({ shown, opened }) => {
    const byColumn = groupBy(shown, ({ node }) => columnOf.get(node));
    return (column) => (column.node === undefined ? undefined : opened) ?? byColumn.get(column) ?? [];
  };
}

const columnsIn = (width: number, gap: number): number =>
  clamp(Math.floor((width + gap) / (COLUMN.least + gap)), width < 420 ? 2 : 3, MOST_COLUMNS);

const needsRuleDots = ({ parts }: Contents): boolean => parts.has('rule-dots') && parts.has('rules');

function sideOf(sheet: Sheet, contents: Contents, fit: Fit, x: number, gap: number): Side {
  const { width, isNarrow } = sheet;
  const { plane, parts, nodes, rows, pooling } = contents;
  const left = width - 2 * x - clamp(nodes.length, 2, 3) * COLUMN.beside;
  if (plane && left >= PLANE.least + 24) {
    const own = Math.round(clamp(0.2 * width + 152, PLANE.least, Math.min(PLANE.most, left - 24)));
    return { kind: 'plane', x, width: own, inner: recordsIn({ x, width: own }) };
  }
  // In a list, a name and its status share one line.
  const [share, most] = contents.plannedRows > MOST_ROOMY ? [0.26, GUTTER.ofList] : [0.2, GUTTER.most];
  const isWide = pooling === 'all' && !isNarrow;
  const besidePool = parts.has('all-objects') ? GUTTER.ofRecords : GUTTER.ofPool;
  const usual = Math.round(clamp(share * width, GUTTER.least, most));
  const own = isWide ? besidePool : Math.max(usual, gutterForChips(contents, width - 2 * x - gap));
  // Nobody can unfold the nodes of a figure, so its headings rather stand above their rows.
  const count = nodes.length + (entryBesideNodes(sheet, contents, needsRuleDots(contents)) === undefined ? 0 : 1);
  const foldsNodes = count > columnsIn(width - 2 * x - own - gap, gap) && count <= columnsIn(width - 2 * x - 4, gap);
  // On the wall, a single row would leave the room below its heading empty.
  const isAlone = isWide && !fit.isSnug && rows.length === 1 && !parts.has('users') && sheet.height >= HIGH_FOR_ONE_ROW;
  const givesWay = isAlone || (roomAround(sheet.focus).isCompact === true && pooling === undefined && foldsNodes);
  const hasGutter = !plane && parts.has('workloads') && (isWide || left >= own + 40) && !givesWay;
  return hasGutter
    ? { kind: 'gutter', x, width: own, inner: rect(x, 0, own - GAP, 0) }
    : { kind: 'none', x, width: 0, inner: rect(x, 0, 0, 0) };
}

/** A lesson's objects are its subject, so their whole names get the width that the nodes can spare. */
function gutterForChips({ parts, rows, shelf, nodes }: Contents, width: number): number {
  if (!parts.has('all-objects')) return 0;
  const widths = [...shelf, ...rows.flatMap(({ chips }) => chips)].map((chip) => chipSize(chip).width + GAP + 4);
  const spare = width - Math.max(2, nodes.length) * COLUMN.wide;
  return Math.ceil(Math.min(Math.max(0, ...widths), GUTTER.ofRecords, spare));
}

function spread(span: Rect, shown: readonly Column[], gap: number): Rect[] {
  const taken = shown.reduce((sum, { width = 0 }) => sum + width + gap, -gap);
  const share = (span.width - taken) / shown.filter(({ width }) => width === undefined).length;
  let { x } = span;
  return shown.map(({ width = share }) => {
    const area = { ...span, x, width };
    x += width + gap;
    return area;
  });
}

/** A single node does not fill a wide room. */
function alone(across: Rect, { kind }: Side): Rect {
  const width = Math.min(across.width, COLUMN.alone);
  return { ...across, x: kind === 'none' ? (across.x + right(across) - width) / 2 : across.x, width };
}

/** The machine at which the users enter, if it has no pod to show. It is drawn with their entrance, or if it fails them. */
function entryBesideNodes(
  { state }: Sheet,
  { way, nodes, users, parts }: Contents,
  hasRuleDots: boolean,
): string | undefined {
  const [entry] = way === undefined || way.isBalanced ? [] : way.nodes;
  if (entry === undefined || nodes.includes(entry) || state.object(`Node//${entry}`) === undefined) return undefined;
  return (hasRuleDots && parts.has('entrances')) || (isOff(state, entry) && users?.spec.via === entry)
    ? entry
    : undefined;
}

/** In the API server it stands above the nodes' records, in a gutter at the foot, and otherwise below everything. */
function shelfTop({ kind }: Side, plane: PlaneLayout | undefined, end: number, height: number): number {
  if (plane?.records) return bottom(plane.apiserver.area) - height;
  if (kind === 'none') return end + GAP;
  return (plane?.nodes?.y ?? end) - height;
}
