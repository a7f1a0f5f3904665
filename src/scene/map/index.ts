import { bottom, clamp } from '../kit/geometry.ts';
import type { View } from '../kit/scene.ts';
import { drawBeads, sceneOf } from '../kit/sheet/frame.ts';
import { withApps } from '../kit/sheet/shared-prefix.ts';
import { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL, withType } from '../kit/sheet/type.ts';
import { contentsOf } from './contents/index.ts';
import { addAlerts } from './drawing/alerts.ts';
import { addBars } from './drawing/bars.ts';
import { addBeads } from './drawing/beads.ts';
import { addCalls } from './drawing/calls.ts';
import { addCapacity } from './drawing/capacity.ts';
import { addShelf } from './drawing/chips.ts';
import { addControlPlane } from './drawing/control-plane.ts';
import { addHeading } from './drawing/headings.ts';
import { addHistory } from './drawing/history.ts';
import { addNodes } from './drawing/nodes.ts';
import { addPods } from './drawing/pods.ts';
import { addRules } from './drawing/rules.ts';
import type { MapDrawing } from './drawing/shared.ts';
import { addUsers } from './drawing/users.ts';
import { comfortableSize, layoutOf } from './layout.ts';
import { situationOf, tableOf } from './table.ts';

/** The size of the smallest type, in pixels. Present mode enlarges the whole scene, so that 12 become 20. */
const TYPE = { presented: 12, phone: 14, least: 15, most: 21 };
const PHONE_WIDTH = 600;
/** A sheet that is narrower has no room for headings beside the columns. */
const LEAST_WIDE_SHEET = 860;

export const mapView: View = (state, focus, size) => {
  const least = focus.guided?.isPresented ? TYPE.presented : size.width < PHONE_WIDTH ? TYPE.phone : TYPE.least;
  const sheet = new Sheet(state, focus, (size.width * SMALL) / least < LEAST_WIDE_SHEET);
  const contents = contentsOf(sheet);
  const wanted = comfortableSize(contents);
  const fitting = Math.floor(SMALL * Math.min(size.width / wanted.width, size.height / wanted.height));
  const scale = clamp(fitting, least, TYPE.most) / SMALL;
  sheet.width = Math.floor(size.width / scale);
  sheet.height = Math.floor(size.height / scale);
  const layout = layoutOf(sheet, contents);
  withType(SMALL, () =>
    withApps(
      () => sheet.apps,
      () => draw({ sheet, contents, layout }),
    ),
  );
  sheet.height = sheet.boxes.reduce((height, box) => Math.max(height, bottom(box) + 4), sheet.height);
  sheet.situation = situationOf(sheet, contents);
  const { live, ...scene } = sceneOf(sheet, { speed: 'story', examples: [] }, size, 0, scale);
  return { ...scene, beads: live?.beads, order: contents.order, table: tableOf(sheet, contents, layout) };
};

function draw(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  const { layers } = contents;
  for (const row of layout.rows) addHeading(map, row);
  addNodes(map);
  addAlerts(map);
  const pods = addPods(map);
  for (const row of layout.rows) addBars(map, row);
  if (layers.has('capacity')) addCapacity(map);
  const rules = layers.has('rules') ? addRules(map) : undefined;
  if (layout.plane) addControlPlane(map, layout.plane);
  addHistory(map);
  addShelf(map);
  if (!layers.has('traffic')) return;
  addUsers(map);
  addCalls(map);
  addBeads(map, pods, rules);
  if (!sheet.focus.isLive) drawBeads(sheet);
}
