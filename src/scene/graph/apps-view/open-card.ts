/** Close up: ownership is nesting. What guards a workload stands above it, and what its pods use below or beside it. */
import type { Deployment } from '../../../model/api/generated/types.ts';
import type { App } from '../../kit/apps.ts';
import { BAD } from '../../kit/colours.ts';
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { optional, row } from '../../kit/drawing/row.ts';
import { bottom, centre, columns, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { troubleOf } from '../../kit/trouble.ts';
import type { CallGraph } from './calls.ts';
import { bandOf, colourOfCounts, signOfRole, workloadBox } from './cards.ts';
import { changeChip } from './changes.ts';
import { type AppsContext, summaryIn } from './context.ts';
import { type Fragment, LINE_HEIGHT, note, ownNameOf, problemBoxes, TILE_HEIGHT, tileBox, toggle } from './figure.ts';
import { guardsOf, missingOf, needsOf, problemsOf, type Tile } from './notes.ts';
import { ownedBoxes } from './owned.ts';
import { closedPort, headHeight, openPort, PORT_HEIGHT } from './ports.ts';
import { WORDS } from './text.ts';
import type { Unit } from './units.ts';

export interface OpenSize {
  readonly card: number;
  readonly port: number;
  /** Pods have rows of two lines. */
  readonly isTall: boolean;
  /** What the pods use stands to the right of the card, because the room is low. */
  readonly hasSideTray?: boolean;
}

const PAD = 12;
const [BAND, HEAD] = [26, 46];
const PORT_DROP = 6;
const SIDE_GAP = 14;
/** How much wider a card is with its tray beside it. */
export const SIDE_TRAY = 190;

export function openCard(context: AppsContext, unit: Unit, app: App, graph: CallGraph, size: OpenSize): Fragment {
  const [first, ...others] = unit.ports;
  const left = first === undefined ? 0 : size.port;
  const width = left + size.card;
  const guards = guardsOf(context, app).map((tile, i) =>
    tileBox(context, tile, rect(left + PAD, i * (LINE_HEIGHT + 3), size.card - 2 * PAD, LINE_HEIGHT)),
  );
  const top = guards.length === 0 ? 0 : guards.length * (LINE_HEIGHT + 3) + 10;
  const firstRow = top + (first === undefined ? 0 : PORT_DROP + headHeight(first));
  const room = rect(left + PAD, top + HEAD, size.card - 2 * PAD, 0);
  const owned = ownedBoxes(context, app, room, { firstRow, isTall: size.isTall, port: first });
  const portEnd = Math.max(firstRow, owned.end) + 4;
  const area = rect(left, top, size.card, portEnd - top + others.length * (PORT_HEIGHT + 4) + 6);
  const card = workloadBox(context, unit, app, graph, area, headMarks(context, app, size.card));
  const main =
    first && openPort(context, first, rect(0, top + PORT_DROP, left + 1, portEnd - top - PORT_DROP), owned.rows);
  const rest = others.map((port, i) =>
    closedPort(context, port, rect(0, portEnd + 4 + i * (PORT_HEIGHT + 4), left + 1, PORT_HEIGHT), true),
  );
  const problems = problemBoxes(context, problemsOf(unit, graph), { x: 0, y: bottom(area) + 4, width });
  const tiles = [...missingOf(context, unit, graph), ...needsOf(context, unit)];
  // Calls leave a card on its right.
  const isBeside = size.hasSideTray === true && !graph.calls.some(({ from }) => from === unit);
  const tray = trayBoxes(
    context,
    unit,
    tiles,
    isBeside
      ? rect(width + SIDE_GAP, top, SIDE_TRAY - SIDE_GAP, 0)
      : rect(0, Math.max(bottom(area), ...problems.map(bottom)) + 8, width, 0),
  );
  const boxes = [
    ...guards,
    ...(main?.boxes ?? []),
    ...rest,
    card,
    toggle(`open/${app.key}`, 'no', 'up', WORDS.card.close(app.object.metadata.name), width - 28, top + 2),
    ...changeChip(context.changes.get(app.key), card),
    ...owned.boxes,
    ...problems,
    ...tray,
  ];
  const wires = [...(main?.wires ?? []), ...waitingWires(tiles, owned.rows, tray, width - PAD / 2)];
  return { width: Math.max(width, ...tray.map(right)), height: Math.max(...boxes.map(bottom)), boxes, wires };
}

function headMarks(context: AppsContext, app: App, width: number): Box['marks'] {
  const { kind } = app.object;
  const summary = kind === 'Pod' ? undefined : summaryIn(context, app.object);
  const counts = summary && optional(1, note(summary.long, colourOfCounts(summary, troubleOf(context, app))));
  // Beside a lesson's tasks, a strategy that nobody has chosen is noise.
  const isDefault = (app.object as Deployment).spec?.strategy?.rollingUpdate?.maxSurge === '25%';
  const strategy =
    kind === 'Deployment' &&
    !(context.focus.isNarrowed && isDefault) &&
    optional(1, note(`· ${strategyOf(app.object as Deployment)}`));
  return [
    ...bandOf(app, width, BAND, troubleOf(context, app)),
    ...row(PAD, width - 30, BAND / 2 + 1, [optional(2, signOfRole(app)), ownNameOf(context, app.object, 15)], [counts]),
    ...row(PAD, width - PAD, 37, [note(kind), strategy], [], 4),
  ];
}

function strategyOf({ spec }: Deployment): string {
  const { maxSurge, maxUnavailable } = spec?.strategy?.rollingUpdate ?? {};
  return maxSurge === undefined ? WORDS.card.recreates : WORDS.card.rolling(`${maxSurge}`, `${maxUnavailable}`);
}

const TRAY_HEAD = 24;
const TILE_WIDTH = 150;

/** What is missing comes first and stands on the right, where the lines from waiting pods arrive. */
function trayBoxes(context: AppsContext, unit: Unit, tiles: readonly Tile[], { x, y, width }: Rect): Box[] {
  if (tiles.length === 0) return [];
  const across = Math.max(1, Math.min(Math.floor((width - 8) / TILE_WIDTH), Math.max(2, tiles.length)));
  const cells = columns(rect(x + 6, y + TRAY_HEAD, width - 12, TILE_HEIGHT), across, 6);
  const missing = tiles.filter(({ isMissing }) => isMissing).slice(0, across);
  const rest = tiles.filter((tile) => !missing.includes(tile));
  const ordered = [
    ...rest.slice(0, across - missing.length),
    ...missing.toReversed(),
    ...rest.slice(across - missing.length),
  ];
  const skipped = missing.length > 0 ? Math.max(0, across - ordered.length) : 0;
  const boxes = ordered.map((tile, i) => {
    const cell = cells[(i + skipped) % across] as Rect;
    return tileBox(context, tile, { ...cell, y: cell.y + Math.floor(i / across) * (TILE_HEIGHT + 6) });
  });
  const area = rect(x, y, width, Math.max(...boxes.map(bottom)) + 6 - y);
  const marks = [ground(area, 10, INSET), ...row(10, Math.max(TILE_WIDTH, width / 2), 13, [note(WORDS.card.uses)])];
  return [{ id: `uses/${unit.id}`, layer: 'card', ...area, marks }, ...boxes];
}

/** A line from each pod that waits to the first thing that is missing, along the card's right margin. */
function waitingWires(tiles: readonly Tile[], rows: readonly Box[], tray: readonly Box[], x: number): Wire[] {
  const [tile] = tiles;
  const target = tray.find(({ id }) => id === tile?.key);
  if (target === undefined) return [];
  const waiting = rows.filter(({ id }) => tile?.waiting?.some(({ metadata }) => id.endsWith(`/${metadata.name}`)));
  const [level, end] = [target.y - 16, right(target) - 30];
  return waiting.map((pod) => {
    const { y } = centre(pod);
    const arrival =
      target.x > x
        ? [point(x, centre(target).y), point(target.x, centre(target).y)]
        : [point(x, level), point(end, level), point(end, target.y)];
    const points = [point(right(pod), y), point(x, y), ...arrival];
    return {
      id: `waits/${pod.id}`,
      from: pod.id,
      to: target.id,
      points,
      colour: BAD,
      width: 1.5,
      isDashed: true,
      end: 'arrow',
    };
  });
}
