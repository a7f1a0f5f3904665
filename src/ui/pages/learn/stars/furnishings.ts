/** The drawing of the reader's shop, 560 by 200, and the pieces that stars add to it. */

export type Piece = readonly (readonly [fill: string, path: string])[];

const WHITE = '#ffffff';
const CREAM = '#fff3dc';
const WOOD = '#c98a52';
const GLASS = '#c9f3fb';
const AQUA = '#5edcee';
const GREEN = '#5fcf8f';
const GOLD = '#ffc933';
const CORAL = '#ff8f7a';
const LILAC = '#c3a8ff';
const SLATE = '#3a4658';

const box = (x: number, y: number, width: number, height: number): string => `M${x} ${y}h${width}v${height}h${-width}z`;
const ring = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const row = (count: number, colours: readonly string[], draw: (i: number) => string): Piece =>
  Array.from({ length: count }, (_, i) => [colours[i % colours.length] ?? WHITE, draw(i)]);

export const BARE_SHOP: Piece = [
  ['#dfe3ea', box(-4, 184, 568, 20)],
  [CREAM, box(172, 58, 216, 126)],
  [WOOD, box(166, 50, 228, 10) + box(336, 106, 40, 78)],
  [GLASS, box(184, 104, 140, 58) + box(344, 114, 24, 28)],
  [GOLD, ring(344, 152, 3)],
  ...row(9, [AQUA, WHITE], (i) => `M${172 + 24 * i} 66h24L${189 + 26 * i} 88a13 11 0 0 1 -26 0z`),
];

const SIGN: Piece = [
  [GOLD, 'M244 50v-8a36 34 0 0 1 72 0v8z'],
  ['none', 'M290 28a6 6 0 1 1 0 11M274 21q-3-3 0-6M283 21q-3-3 0-6'],
  [WHITE, 'M266 26h24v10q0 9-9 9h-6q-9 0-9-9z'],
];
const TERRACE: Piece = [
  ['none', 'M458 104v80M446 184h24M420 144v40M420 166h16v18M496 144v40M496 166h-16v18'],
  [CORAL, 'M414 112q44-56 88 0z'],
  [WHITE, `M443 112q15-56 30 0z${box(464, 143, 8, 9)}`],
  [WOOD, box(438, 152, 40, 5)],
];
const TREE: Piece = [
  [WOOD, box(42, 120, 12, 64)],
  [GREEN, 'M28 130a20 20 0 0 1-6-38a26 28 0 1 1 52 0a20 20 0 0 1-6 38z'],
  [CORAL, ring(36, 108, 4) + ring(52, 80, 4) + ring(66, 112, 4)],
];
const CAT: Piece = [
  ['none', 'M372 46q16 0 11-18'],
  ['#f5a95c', 'M346 50q0-20 14-18q14 2 14 18z'],
  ['#f5a95c', 'M336 28v-14l7 6h8l7-6v14a11 10 0 0 1-22 0z'],
  ['none', 'M343 27v1M351 27v1M345 32q2 2 4 0'],
];
const MENU: Piece = [
  [WOOD, 'M130 184l6-46h24l6 46h-5l-1-8h-24l-1 8z'],
  [WHITE, 'M140 144h16l3 26h-22zM144 151h8M143 157h10M143 163h7'],
];
/** A point of the string that sags between the roof and the lamp. */
const onString = (i: number, below = 0): string => `${394 + 17 * i} ${54 + 3.7 * i - 0.2 * i * i + below}`;
const BUNTING: Piece = [
  ['none', `M${Array.from({ length: 9 }, (_, i) => onString(i)).join('L')}`],
  ...row(
    6,
    [CORAL, GOLD, GREEN, LILAC],
    (i) => `M${onString(i + 0.8)}L${onString(i + 1.6)}L${onString(i + 1.15, 13)}z`,
  ),
];
const LAMP: Piece = [
  [SLATE, `${box(528, 100, 4, 84)}M518 80l12-9l12 9z`],
  [GOLD, 'M520 80h20l-4 20h-12z'],
];
const FLOWERS: Piece = [
  ['none', 'M186 40v-12M202 40v-12M218 40v-12'],
  ...row(3, [CORAL, GOLD, LILAC], (i) => ring(186 + 16 * i, 24, 6)),
  [GREEN, 'M176 38h52l-4 12h-44z'],
];
const BICYCLE: Piece = [
  [WHITE, ring(73, 172, 12) + ring(112, 172, 12)],
  ['none', 'M73 172l12-18h22l-15 18zM92 172l-9-24M78 148h10M112 172l-8-28h-6'],
  [CORAL, box(108, 144, 14, 11)],
];
const BALLOONS: Piece = [
  ['none', 'M118 94l30 44l-3-54'],
  [LILAC, ring(113, 84, 12)],
  [GOLD, ring(144, 74, 12)],
];
const TEAPOT_BALLOON: Piece = [
  ['none', 'M88 22a10 10 0 1 0 0 18'],
  [AQUA, `M88 46q-8-30 18-30q16 0 19 16l8-12h7l-16 26z${ring(106, 12, 3)}`],
];

export interface Furnishing {
  /** How many it takes. The first course has enough for all. */
  readonly stars: number;
  readonly piece: Piece;
  /** The middle of its lower edge in this drawing, and its longer side. */
  readonly own: Spot;
  /** The same on the roof of a lesson's shop, from its upper left corner. */
  readonly onRoof?: Spot;
  /** Or beside that shop, where a picture has a free pavement. The street has trees of its own. */
  readonly beside?: Spot;
}

/** A negative size mirrors the piece. */
export type Spot = readonly [x: number, y: number, size: number];

/** A piece comes after the one that it is tied to. */
export const FURNISHINGS: readonly Furnishing[] = [
  { stars: 2, piece: SIGN, own: [280, 50, 72], onRoof: [160, 0, 48] },
  { stars: 5, piece: TERRACE, own: [458, 184, 100], beside: [-106, 188, 116] },
  { stars: 10, piece: TREE, own: [48, 184, 126] },
  { stars: 16, piece: CAT, own: [360, 50, 50], onRoof: [280, 0, 40] },
  { stars: 23, piece: LAMP, own: [530, 184, 113], beside: [-172, 188, 147] },
  { stars: 31, piece: MENU, own: [148, 184, 46], beside: [-26, 188, 52] },
  { stars: 40, piece: BUNTING, own: [462, 84, 136], beside: [-84, 58, -177] },
  { stars: 50, piece: FLOWERS, own: [202, 50, 52], onRoof: [38, 0, 44] },
  { stars: 65, piece: BICYCLE, own: [92, 184, 64], beside: [-214, 188, 64] },
  { stars: 80, piece: BALLOONS, own: [128, 138, 76] },
  { stars: 100, piece: TEAPOT_BALLOON, own: [107, 46, 66], onRoof: [98, 0, 40] },
];
