/** The map as `idea/cluster` shows it to newcomers: only the parts that were asked for, and what to try. */

import type { Size } from '../../kit/geometry.ts';
import { type Picture, type Sheet, WIDE } from '../../kit/sheet/sheet.ts';
import { includes, roomAround } from '../../kit/staging.ts';
import { contentsOf } from '../contents/index.ts';
import { drawMap } from '../draw.ts';
import { scaleFor, typeSizesFor } from '../scale.ts';
import { EXAMPLES } from './examples.ts';
import { addHints, withRunButton } from './hints.ts';
import { lessonParts, wantedIn } from './parts.ts';
import { CUSTOMERS_SPEED, describe } from './sentence.ts';
import { addStaticPods, controlPlaneNode, STATIC_PODS_HEIGHT } from './static-pods.ts';
import { PLAIN } from './text.ts';

export const picture: Picture = {
  draw,
  sizeIn,
  speed: 'story',
  examples: EXAMPLES,
};

/** A newcomer's few parts may have larger type than the whole map. */
const LARGEST_TYPE = 23;
const WIDEST_SHEET = 1180;
/** The frame of a picture leaves a margin, which must not take the type below its least size. */
const MARGIN = 0.985;

function sizeIn(room: Size, sheet: Sheet): Size {
  // A hidden stage has no room at all.
  if (room.width <= 0 || room.height <= 0) return WIDE;
  const parts = lessonParts(sheet);
  const type = { ...typeSizesFor(sheet.focus, room), most: LARGEST_TYPE };
  const rows = sheet.apps.all.filter(({ isSystem }) => !isSystem).length;
  const scale = scaleFor(room, type, { parts, rows, nodes: 3 }) / MARGIN + 0.001;
  const width = Math.floor(room.width / scale);
  return {
    width: parts.has('apiserver') ? width : Math.min(width, WIDEST_SHEET),
    height: Math.floor(room.height / scale),
  };
}

function draw(sheet: Sheet): void {
  const parts = lessonParts(sheet);
  const own = controlPlaneNode(sheet, parts);
  const wanted = own
    ? { parts: new Set([...parts].filter((part) => part !== 'chain')), nodes: [own], shows: () => false }
    : wantedIn(sheet, parts);
  const contents = withRunButton(sheet, contentsOf(sheet, wanted));
  // In a figure, the sheet has no height of its own.
  const isSnug = roomAround(sheet.focus).isCompact === true;
  const map = drawMap(sheet, contents, { isSnug, leastEmpty: own ? STATIC_PODS_HEIGHT : 60 });
  if (own) addStaticPods(map);
  else addHints(map);
  const hasPlane = contents.plane !== undefined;
  if (!hasPlane && contents.nodes.length === 0) sheet.lacks(PLAIN.noNodes);
  // A story holds the clock, so customers would go on smiling after a pulled plug.
  if (!hasPlane && sheet.focus.hasControls && includes(sheet.focus, 'examples')) sheet.speed = CUSTOMERS_SPEED;
  describe(sheet, contents);
}
