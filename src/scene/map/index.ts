/** The map as a view: it chooses a type size for its room, and the parts that its layers have. */

import { shownLayers } from '../../model/map-layers.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { creationStageOf, hasOwnWorkload } from '../kit/creation.ts';
import type { Focus } from '../kit/focus.ts';
import type { Size } from '../kit/geometry.ts';
import type { Scene, View } from '../kit/scene.ts';
import { drawBeads, sceneOf } from '../kit/sheet/frame.ts';
import { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL } from '../kit/sheet/type.ts';
import { includes, isFar, roomAround, secretsIn } from '../kit/staging.ts';
import { type Contents, contentsOf, type Wanted } from './contents/index.ts';
import { presentsRules } from './contents/presented-rules.ts';
import { drawMap, FILLING } from './draw.ts';
import type { MapDrawing } from './drawing/shared.ts';
import { type Part, partsOfLayers } from './parts.ts';
import { NARROW_SHEET, scaleFor, type TypeSizes, typeSizesFor } from './scale.ts';
import { tableOf } from './table.ts';

/** The map at one of its addresses. They differ in the layers that are on at first. */
export const mapAt =
  (view: 'map' | 'machines'): View =>
  (state, focus, room) =>
    mapScene(state, focus, room, wantedAt(view, state, focus, room), typeSizesFor(focus, room));

/** In pixels. A lower room has no place for pods between the components, so it has those only if they are asked for. */
const LEAST_FOR_COMPONENTS = 320;

export function wantedAt(view: string, state: ClusterState, focus: Focus, room?: Size): Wanted {
  const { choices, only, story, staging } = focus;
  const { isSteady, hasPanel } = roomAround(focus);
  const isTooLow =
    room !== undefined &&
    room.height > 0 &&
    room.height < LEAST_FOR_COMPONENTS &&
    view === 'map' &&
    !only &&
    !isFar(focus);
  const layers = shownLayers({
    chosen: choices?.layers ?? (isTooLow ? 'traffic' : undefined),
    only,
    view,
    isSteady,
    story,
  });
  const parts = partsOfLayers(layers, only);
  if (parts.has('kube-proxy') && presentsRules(focus)) parts.add('rules');
  if (layers.length === 1 && includes(focus, 'street')) parts.add('street');
  if (includes(focus, 'extras') || (includes(focus, 'system') && !only)) parts.add('system');
  if (includes(focus, 'steppers')) parts.add('steppers');
  if (includes(focus, 'creation')) for (const part of partsOfCreation(state)) parts.add(part);
  if (secretsIn(focus).causes && parts.delete('causes')) parts.add('status');
  // Opening a panel changes nothing on a steady map.
  if ((hasPanel && !isSteady) || staging?.controls?.areTyped) parts.add('full-names');
  // The users' corner offers to send them. Where nobody could, it would only say that there are none.
  if (state.users.length === 0 && !(focus.hasControls && includes(focus, 'absentUsers'))) parts.delete('users');
  return { parts };
}

/** Until the reader has a workload, the map would have only empty nodes. */
function partsOfCreation(state: ClusterState): Part[] {
  const starting: Part[] = creationStageOf(state) ? ['starting'] : [];
  const isEmpty = state.machineNames().length > 0 && !hasOwnWorkload(state);
  return isEmpty ? [...starting, 'apiserver', 'etcd', 'controller-manager', 'scheduler'] : starting;
}

export function mapScene(
  state: ClusterState,
  focus: Focus,
  room: Size,
  wanted: Wanted,
  type: TypeSizes,
  addMore?: (map: MapDrawing) => void,
): Scene {
  const sheet = sheetFor(state, focus, room, type);
  return sceneOfContents(sheet, contentsOf(sheet, wanted), room, type, addMore);
}

export const sheetFor = (state: ClusterState, focus: Focus, room: Size, type: TypeSizes): Sheet =>
  new Sheet(state, focus, room.width / (type.least / SMALL) < NARROW_SHEET);

export function sceneOfContents(
  sheet: Sheet,
  contents: Contents,
  room: Size,
  type: TypeSizes,
  addMore?: (map: MapDrawing) => void,
): Scene {
  const scale = scaleFor(room, type, {
    parts: contents.parts,
    rows: contents.plannedRows,
    nodes: contents.nodes.length,
  });
  sheet.width = Math.floor(room.width / scale);
  sheet.height = Math.floor(room.height / scale);
  const map = drawMap(sheet, contents, { ...FILLING, fullHeight: sheet.height });
  addMore?.(map);
  if (!sheet.focus.isLive) drawBeads(sheet);
  // Centred in a room that is a pixel too high, it would move with the room's height.
  const least = roomAround(sheet.focus).isSteady ? { ...room, height: 0 } : room;
  const { live, ...scene } = sceneOf(sheet, { speed: 'story', examples: [] }, least, 0, scale);
  const { order, arrivals, homes, rowIds: rows, seen: columns } = contents;
  const table = tableOf(sheet, contents, map.layout);
  const hues = sheet.focus.memory?.hues && sheet.apps.hues.seen;
  return { ...scene, beads: live?.beads, order, arrivals, homes, rows, columns, hues, table };
}
