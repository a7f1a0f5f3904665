/** The map as `idea/cluster` shows it to newcomers: only the parts that were asked for, large, and in everyday words. */

import { keyIn } from '../../../model/objects/keys.ts';
import { bottom, point } from '../../kit/geometry.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import { tile, tileOf } from '../../kit/sheet/pods.ts';
import type { Picture, Sheet } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import { drawMap } from '../draw.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import { addArrows } from './arrows.ts';
import { type Trail, trailOf } from './cards.ts';
import { Cast } from './cast.ts';
import { plainContentsOf } from './contents.ts';
import { addEnvelope } from './envelope.ts';
import { EXAMPLES } from './examples.ts';
import { addHints } from './hints.ts';
import { plainLayoutOf, sheetFor } from './layout.ts';
import { addPipes } from './pipes.ts';
import { CUSTOMERS_SPEED, describe } from './sentence.ts';
import { addStaticPods, controlPlaneNode } from './static-pods.ts';
import { PLAIN } from './text.ts';

export const picture: Picture = {
  draw,
  sizeIn: sheetFor,
  speed: 'story',
  examples: EXAMPLES,
};

function draw(sheet: Sheet): void {
  const cast = new Cast(sheet);
  const contents = plainContentsOf(sheet, cast);
  const trail = trailOf(sheet, cast, contents);
  const layout = plainLayoutOf(sheet, cast, contents, trail);
  const map = { sheet, contents, layout };
  const pods = drawMap(map);
  if (contents.hasUsers) addPipes(map, pods);
  if (layout.plane) addEnvelope(map, addArrows(map, layout.plane, cast, trail), cast);
  else addWaiting(map, trail);
  if (controlPlaneNode(sheet, cast)) addStaticPods(map);
  addHints(map, cast, trail, pods);
  if (!layout.plane && contents.nodes.length === 0) sheet.lacks(PLAIN.noNodes);
  // A story holds the clock, so customers would go on smiling after a pulled plug.
  if (!layout.plane && sheet.focus.hasControls && !sheet.focus.guided) sheet.speed = CUSTOMERS_SPEED;
  describe(sheet, contents.nodes, layout.plane !== undefined);
}

/** Without the API server, pods that have no node wait below the nodes. */
function addWaiting({ sheet, layout: { agents } }: MapDrawing, { waiting }: Trail): void {
  if (waiting[0] === undefined) return;
  const at = point(agents.x + 22, bottom(agents) + 28);
  const words = text(shifted(at, 30), PLAIN.waiting(waiting.length), {
    width: agents.width - 60,
    align: 'start',
    isBold: true,
  });
  sheet.add('waiting', [tile(at, 38, tileOf(sheet, waiting[0])), words], { pods: waiting.map(keyIn) });
}
