/** Draws the map onto a sheet. It does not know which page shows it. */

import { bottom, rect } from '../kit/geometry.ts';
import { withApps } from '../kit/sheet/shared-prefix.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL, withType } from '../kit/sheet/type.ts';
import { FINE } from '../kit/sheet/units.ts';
import { includes, isFar } from '../kit/staging.ts';
import type { Contents } from './contents/index.ts';
import { hasPods } from './contents/rows.ts';
import { addAgents } from './drawing/agents.ts';
import { addAlerts } from './drawing/alerts.ts';
import { addApiServer } from './drawing/api-server.ts';
import { addBeads } from './drawing/beads.ts';
import { addCalls } from './drawing/calls.ts';
import { addCapacity } from './drawing/capacity.ts';
import { addChain } from './drawing/chain.ts';
import { addChips } from './drawing/chips.ts';
import { addControlPlane } from './drawing/control-plane.ts';
import { addFiles } from './drawing/files.ts';
import { addHeadings } from './drawing/headings.ts';
import { addNodes } from './drawing/nodes.ts';
import { addOwnerLines } from './drawing/owners.ts';
import { addPipes } from './drawing/pipes.ts';
import { addPods, placePods } from './drawing/pods.ts';
import { addRegistry } from './drawing/registry.ts';
import { addRemarks } from './drawing/remarks.ts';
import { addRules } from './drawing/rules.ts';
import type { MapDrawing } from './drawing/shared.ts';
import { addUsers } from './drawing/users.ts';
import { addWay } from './drawing/way.ts';
import { addWires } from './drawing/wires.ts';
import { type ChainList, stripsFor } from './layout/chain.ts';
import { type Layout, layoutOf } from './layout/index.ts';
import type { Fit } from './layout/rows.ts';
import { PLATE } from './measures.ts';
import { addTilesBesideNodes } from './tiles/index.ts';

export const FILLING: Fit = { isSnug: false, leastEmpty: 60 };
const BELOW_STRIP = 14;

/** The sheet gets higher if the contents need that. */
export function drawMap(sheet: Sheet, contents: Contents, fit: Fit = FILLING): MapDrawing {
  const hasSmallPrint = includes(sheet.focus, 'smallPrint') && !sheet.isNarrow && !isFar(sheet.focus);
  return withType(hasSmallPrint ? FINE : SMALL, () => {
    const { height } = sheet;
    const { layout, strip } = layoutWithStrip(sheet, contents, fit);
    sheet.height = layout.height + roomFor(strip);
    const drawn = { red: new Set<string>(), records: new Map(), spots: new Map() };
    const map: MapDrawing = { sheet, contents, layout, drawn, ...placePods(sheet, contents, layout) };
    withApps(
      () => sheet.apps,
      () => addParts(map, strip),
    );
    if (!strip && !leavesPodsInSight(layout, height)) unpinPlates(sheet);
    return map;
  });
}

/** Whether plates that stay at the foot of a room so high leave the first row free. */
const leavesPodsInSight = ({ rows, height: whole }: Layout, height: number): boolean =>
  whole <= height || height === 0 || bottom(rows.find(hasPods)?.area ?? rect(0, 0, 0, 0)) <= height - PLATE;

function unpinPlates({ boxes }: Sheet): void {
  for (const [i, box] of boxes.entries()) if (box.isPinned) boxes[i] = { ...box, isPinned: false };
}

const roomFor = (strip: ChainList | undefined): number => (strip ? strip.height + BELOW_STRIP : 0);

/** A chain that the reader has opened gets the fullest strip that does not make the map scroll. */
function layoutWithStrip(sheet: Sheet, contents: Contents, fit: Fit): { layout: Layout; strip?: ChainList } {
  const { height, focus } = sheet;
  const above = (strip: ChainList | undefined): { layout: Layout; strip?: ChainList } => {
    sheet.height = height - roomFor(strip);
    return { layout: layoutOf(sheet, contents, fit), strip };
  };
  const strips = focus.chain?.isOpened ? stripsFor(focus.chain.links, sheet) : [];
  const fitting = strips.find((strip) => above(strip).layout.height <= sheet.height);
  return above(fitting ?? strips.at(sheet.isNarrow ? -1 : 0));
}

function addParts(map: MapDrawing, strip: ChainList | undefined): void {
  const { contents, layout } = map;
  addNodes(map);
  if (layout.plane) {
    addControlPlane(map, layout.plane);
    addApiServer(map, layout.plane);
  }
  if (contents.tiling) contents.tiling.draw(map);
  else addTilesBesideNodes(map);
  addHeadings(map);
  addChips(map);
  const ways = addWay(map);
  const calls = addCalls(map);
  addPipes(map, calls);
  addPods(map);
  addOwnerLines(map);
  addRules(map);
  if (contents.parts.has('capacity')) addCapacity(map);
  addAgents(map);
  if (layout.plane) addWires(map, layout.plane);
  addRegistry(map);
  addUsers(map);
  const corner = addFiles(map, addAlerts(map));
  addRemarks(map);
  addChain(map, corner, strip);
  addBeads(map, ways, calls);
}
