/** The small shapes on cards. A pod and a Service look as they do on the map. */
import { INK, mix, ON_APP, SOFT, SYSTEM_COLOUR } from '../../kit/colours.ts';
import { chip, type Item } from '../../kit/drawing/row.ts';
import { point, rect } from '../../kit/geometry.ts';
import type { Colour, Mark, Paint } from '../../kit/scene.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { marksOf, placed } from '../../kit/sheet/marks.ts';
import { type Tile, tile } from '../../kit/sheet/pods.ts';
import type { Part, Sign } from '../reading/parts.ts';
import { type Block, type Blocks, painted, stack } from './blocks.ts';

export const glyph = (d: string, colour: Colour, size: number): Item => ({
  width: size,
  draw: (x, y) => [{ type: 'glyph', d, x, y: y - size / 2, size, colour, weight: 2 }],
});

const SIGNS: Readonly<Record<Sign, readonly [d: string, colour: Colour]>> = {
  service: [GLYPHS.plug, SOFT],
  config: [GLYPHS.fileText, SOFT],
  secret: [GLYPHS.keyRound, SOFT],
  outside: [GLYPHS.cloud, INK],
  calls: [GLYPHS.arrowRight, SOFT],
  volume: [GLYPHS.hardDrive, SOFT],
};

export const signOf = (sign: Sign): Item => glyph(...SIGNS[sign], 15);

export const BY_ROLE: Readonly<Record<NonNullable<Part['role']> | 'app', readonly [d: string, colour: Colour]>> = {
  app: [GLYPHS.box, 'var(--app-sky)'],
  front: [GLYPHS.box, 'var(--app-sky)'],
  store: [GLYPHS.database, 'var(--app-lime)'],
  queue: [GLYPHS.mail, 'var(--app-lilac)'],
  telemetry: [GLYPHS.activity, SYSTEM_COLOUR],
  tool: [GLYPHS.settings, SYSTEM_COLOUR],
  load: [GLYPHS.gauge, SYSTEM_COLOUR],
  job: [GLYPHS.clock, 'var(--app-aqua)'],
};

export const TILE = 26;
/** A tile is drawn at this size and then reduced, so that its outline and its badge keep their proportions. */
const TILE_ON_SHEET = 42;

export function tileItem(look: Tile): Item {
  const scale = TILE / TILE_ON_SHEET;
  const marks = (): Mark[] => marksOf(tile(point(TILE_ON_SHEET / 2, 0), TILE_ON_SHEET, look));
  return { width: TILE, draw: (x, y) => marks().map((mark) => placed(mark, point(-x / scale, -y / scale), scale)) };
}

export const BAR_HEIGHT = 22;

export const serviceBar = (colour: Colour, lines: Blocks, paint?: Paint): Block =>
  painted({ fill: mix(colour, 42), stroke: SOFT, strokeWidth: 1.25, ...paint }, BAR_HEIGHT / 2, stack(lines, 10, 1));

export const junctionSign: Item = {
  width: 12,
  draw: (x, y) => [{ type: 'rect', ...rect(x, y - 6, 12, 12), radius: 6, fill: SOFT }],
};

export const STORE: Paint = { fill: BY_ROLE.store[1] };

export const storeSign: Item = chip(glyph(GLYPHS.database, ON_APP, 15), STORE, 20, 5);
