import { shownLayers } from '../../model/map-layers.ts';
import { bottom, clamp } from '../kit/geometry.ts';
import type { View } from '../kit/scene.ts';
import { drawBeads, sceneOf } from '../kit/sheet/frame.ts';
import { withApps } from '../kit/sheet/shared-prefix.ts';
import { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL, withType } from '../kit/sheet/type.ts';
import { contentsOf } from './contents/index.ts';
import { drawMap } from './draw.ts';
import { controlWires } from './drawing/control-wires.ts';
import type { MapDrawing } from './drawing/shared.ts';
import { comfortableSize, isNarrowSheet, layoutOf } from './layout.ts';
import { tableOf } from './table.ts';

/** The size of the smallest type, in pixels. Present mode enlarges the whole scene, so that 12 become 20. */
const TYPE = { presented: 12, small: 14, least: 15, most: 21 };
/** A phone is narrower than this, and a small iframe is lower. */
const SMALL_ROOM = { width: 600, height: 480 };

/** The map at one of its addresses. They differ in the layers that are on at first. */
export const mapAt =
  (view: 'map' | 'machines'): View =>
  (state, focus, size) => {
    const { choices, only, story, guided } = focus;
    const layers = new Set(shownLayers({ chosen: choices?.layers, only, view, story }));
    const isSmall = size.width < SMALL_ROOM.width || size.height < SMALL_ROOM.height;
    const least = guided?.isPresented ? TYPE.presented : isSmall ? TYPE.small : TYPE.least;
    const sheet = new Sheet(state, focus, isNarrowSheet((size.width * SMALL) / least, layers.has('components')));
    const contents = contentsOf(sheet, layers);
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
    const { live, ...scene } = sceneOf(sheet, { speed: 'story', examples: [] }, size, 0, scale);
    return {
      ...scene,
      beads: live?.beads,
      order: contents.order,
      arrivals: contents.arrivals,
      table: tableOf(sheet, contents, layout),
    };
  };

function draw(map: MapDrawing): void {
  const { sheet, layout } = map;
  drawMap(map);
  if (layout.plane) sheet.wires.push(...controlWires(map, layout.plane));
  if (!sheet.focus.isLive) drawBeads(sheet);
}
