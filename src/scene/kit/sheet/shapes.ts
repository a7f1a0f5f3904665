/** The things that several pictures draw. Each looks the same, and means the same, in all of them. */

import { splitKey } from '../../../model/objects/keys.ts';
import type { AroundName } from '../../../words/around-name.ts';
import {
  BAD,
  BAD_SURFACE,
  BRAND,
  GOOD,
  INK,
  INVERSE,
  mix,
  ON_APP,
  ON_BRAND,
  OUTLINE,
  pipeOf,
  SOFT,
  SURFACE,
  SYSTEM_COLOUR,
  WARN,
} from '../colours.ts';
import { centre, inset, type Point, point, type Rect, rect } from '../geometry.ts';
import type { Colour, Paint } from '../scene.ts';
import { GOOD_SURFACE, WARN_SURFACE } from './colours.ts';
import { GLYPHS } from './glyphs.ts';
import {
  around,
  boundsOf,
  box,
  type Drawing,
  disc,
  glyph,
  line,
  marksOf,
  ornament,
  path,
  placed,
  shifted,
} from './marks.ts';
import type { Sheet } from './sheet.ts';
import { BODY, captioned, named, type TextOptions, text } from './type.ts';

export const badge = (at: Point, sign: string, colour: Colour, radius = 16): Drawing => [
  disc(at, radius, { fill: colour, stroke: SURFACE }),
  glyph(at, sign, radius * 1.25, INVERSE, sign === GLYPHS.hourglass ? 2.4 : 3.2),
];

/** A failure, at the place where it happens. */
export const cross = (at: Point, radius = 16): Drawing => badge(at, GLYPHS.x, BAD, radius);
export const tick = (at: Point, radius = 16): Drawing => badge(at, GLYPHS.check, GOOD, radius);

/** `code` is a command or a label, light on dark. */
export type Tone = 'plain' | 'good' | 'warn' | 'bad' | 'code';

const TONES: Readonly<Record<Tone, Paint & { readonly ink: Colour }>> = {
  plain: { fill: SURFACE, stroke: OUTLINE, ink: INK },
  good: { fill: GOOD_SURFACE, stroke: GOOD, ink: GOOD },
  warn: { fill: WARN_SURFACE, stroke: WARN, ink: WARN },
  bad: { fill: BAD_SURFACE, stroke: BAD, ink: BAD },
  code: { fill: INK, stroke: INK, ink: INVERSE },
};

export interface PillOptions extends TextOptions {
  readonly tone?: Tone;
  readonly paint?: Paint;
}

const PADDING = 13;

/** A few words on a ground that is as wide as they are, and at most `width`. It is 36 high for one line. */
export function pill(at: Point, words: string, { tone = 'plain', paint, width, ...options }: PillOptions): Drawing {
  const { ink, ...usual } = TONES[tone];
  const { align = 'middle', isMono = tone === 'code' } = options;
  const anchor = shifted(at, align === 'start' ? PADDING : align === 'end' ? -PADDING : 0);
  const marks = text(anchor, words, { colour: ink, isBold: !isMono, isMono, ...options, width: width - 2 * PADDING });
  if (marks.length === 0) return [];
  return [
    box(inset(boundsOf(marks), -PADDING, -6.5), { radius: isMono ? 10 : 18, strokeWidth: 2, ...usual, ...paint }),
    marks,
  ];
}

/** Of the room that a picture keeps for a pipe. */
const PIPE_SHARE = 0.7;

/** A way that requests take now. With `BAD` as its colour they fail at its end. */
export const pipe = (points: readonly Point[], colour: Colour, width = 16): Drawing =>
  line(points, { stroke: pipeOf(colour), strokeWidth: PIPE_SHARE * width, radius: 26, isPipe: true });

/** A way that requests do not take. */
export const thinLine = (points: readonly Point[]): Drawing => line(points, { stroke: OUTLINE, radius: 26 });

/** A Service is a rounded bar in the colour of the pods that it selects. It never contains them. `tint` is in percent. */
export const servicePaint = ({ apps }: Sheet, key: string, tint = 26): Paint => ({
  fill: mix(apps.of(key)?.colour ?? SYSTEM_COLOUR, tint),
  stroke: SOFT,
  strokeWidth: 1.5,
});

export const serviceSign = (sheet: Sheet, key: string, at: Point, width = 200, height = 54, lines = 1): Drawing => [
  box(around(at, width, height), { radius: 27, ...servicePaint(sheet, key, 42) }),
  named(at, 'Service', splitKey(key).name, { width: width - 24, lines, kindColour: INK }),
];

/** The dotted line around the pods that a selector matches. */
export const selected = (area: Rect, colour: Colour = SOFT): Drawing =>
  box(area, { radius: 26, stroke: colour, strokeWidth: 3.5, isDotted: true, isSmooth: true });

/** A namespace or a workload, with its kind and name in the upper left corner. Its contents begin 52 lower. */
export const grouping = (area: Rect, kind: string | AroundName, name: string): Drawing => [
  box(area, { radius: 24, stroke: SOFT, strokeWidth: 2 }),
  named(point(area.x + 22, area.y + 30), kind, name, { width: area.width - 44, align: 'start' }),
];

export interface PartOptions {
  /** What it does, in a few words below its name. */
  readonly job?: string;
  /** `acting` is filled with blue, `absent` is not installed, and `down` should run and does not. */
  readonly mode?: 'idle' | 'acting' | 'absent' | 'down';
  readonly size?: number;
}

/** A component of Kubernetes. As on the map, it is quiet unless it acts or is down. */
export function part(area: Rect, name: string, { job, mode = 'idle', size = BODY }: PartOptions = {}): Drawing {
  const { ink, paint } = partColours(mode);
  const at = centre(area);
  const style = { width: area.width - 8, size, colour: ink, isBold: true };
  const words = job === undefined ? text(at, name, style) : captioned(at, name, job, style);
  return [
    box(inset(area, mode === 'acting' ? -6 : 0), { radius: 20, fill: mix(BRAND, 25, 'transparent') }),
    box(area, { radius: 14, strokeWidth: 1.5, ...paint }),
    mode === 'acting' || mode === 'down' ? words.map((mark) => ({ ...mark, colour: ink })) : words,
  ];
}

export function partColours(mode: PartOptions['mode']): { ink: Colour; accent: Colour; paint: Paint } {
  if (mode === 'acting') return { ink: ON_BRAND, accent: ON_BRAND, paint: { fill: BRAND, stroke: BRAND } };
  if (mode === 'down') return { ink: BAD, accent: BAD, paint: { fill: BAD_SURFACE, stroke: BAD } };
  if (mode === 'absent') return { ink: SOFT, accent: SOFT, paint: { fill: SURFACE, stroke: OUTLINE, isDashed: true } };
  return { ink: INK, accent: BRAND, paint: { fill: SURFACE, stroke: OUTLINE } };
}

/** The face of a part that acts by itself. It is `size` wide and high. */
export function robot(at: Point, size: number, mode: PartOptions['mode'] = 'idle'): Drawing {
  const paint = { fill: mix(mode === 'down' ? SOFT : BRAND, 34, '#ffffff'), stroke: ON_APP, strokeWidth: 2.2 };
  const light = { stroke: mode === 'down' ? '#ff8a75' : '#9ff3ff', strokeWidth: 2.6 };
  const eye = (x: number): Drawing => {
    if (mode === 'down') return path(`M${x - 3} 0 L${x + 3} 6 M${x + 3} 0 L${x - 3} 6`, light);
    if (mode === 'acting') return path(`M${x - 3.5} 5 Q${x} -2 ${x + 3.5} 5`, light);
    return disc(point(x, 3), 3, { fill: light.stroke });
  };
  const scale = size / 50;
  const head = [
    box(rect(-2, -20, 4, 10), paint),
    disc(point(0, -21), 4, { ...paint, fill: mode === 'acting' ? '#ffd84d' : paint.fill }),
    box(rect(-25, -2, 50, 14), { ...paint, radius: 4 }),
    box(rect(-20, -13, 40, 36), { ...paint, radius: 11 }),
    box(rect(-15, -5, 30, 16), { radius: 8, fill: ON_APP }),
    [-7, 7].map(eye),
    box(rect(-5, 15, 10, 2.5), { fill: ON_APP }),
  ];
  return ornament(marksOf(head).map((mark) => placed(mark, point(-at.x / scale, -at.y / scale), scale)));
}

/** Each hairstyle lies on a head with radius 18 around the origin. */
const REGULARS = [
  {
    skin: '#ffd9b8',
    hair: '#b8562b',
    style: 'M-20 14 C-21 -8 -18 -20 0 -20 C18 -20 21 -8 20 14 L15 12 Q19 -4 6 -10 Q-4 -4 -15 -4 L-15 12 Z',
  },
  {
    skin: '#cf9467',
    hair: '#4a3630',
    style: 'M-18 -1 Q-20 -20 0 -20 Q20 -20 18 -1 Q15 -10 8 -10 L-8 -10 Q-15 -10 -18 -1 Z',
  },
  {
    skin: '#f2c197',
    hair: '#eab83e',
    style: 'M-18 0 C-21 -20 -4 -20 16 -19 L14 -14 Q20 -9 18 0 L12 -9 Q0 -5 -11 -9 Z',
  },
] as const;

const SHIRT = '#5fcf8f';

/** Somebody who uses an app or the cluster: 44 wide and 62 high around the point, at scale 1. */
export function person(at: Point, isSad = false, scale = 1, which = 0): Drawing {
  const { skin, hair, style } = REGULARS[which % REGULARS.length] ?? REGULARS[0];
  const outline = { stroke: ON_APP, strokeWidth: 1.8 };
  return marksOf([
    path('M-21 44 Q-21 17 0 17 Q21 17 21 44 Z', { ...outline, fill: isSad ? BAD : SHIRT }),
    disc(point(0, 0), 18, { ...outline, fill: skin }),
    path(style, { ...outline, fill: hair }),
    [-6, 6].map((x) => disc(point(x, 0), 2, { fill: ON_APP })),
    isSad ? path('M-6 11 Q0 4 6 11', outline) : path('M-6 7 Q0 17 6 7 Z', { ...outline, fill: '#ffffff' }),
  ]).map((mark) => placed(mark, point(-at.x / scale, 13 - at.y / scale), scale));
}

/** A volume that outlives its pods, as a cylinder. Its lid reaches 44 down. */
export function cylinder({ x, y, width, height }: Rect, paint: Paint): Drawing {
  const lid = Math.min(22, height / 5);
  const far = x + width;
  const low = y + height;
  const bow = (from: number, to: number, level: number, by: number): string =>
    `C${from} ${level + 1.33 * by} ${to} ${level + 1.33 * by} ${to} ${level}`;
  const body = `M${x} ${y + lid} L${x} ${low - lid} ${bow(x, far, low - lid, lid)} L${far} ${y + lid} ${bow(far, x, y + lid, -lid)} Z`;
  const top = `M${x} ${y + lid} ${bow(x, far, y + lid, lid)} ${bow(far, x, y + lid, -lid)} Z`;
  return [
    path(body, paint),
    !paint.isDashed && ornament(path(top, { ...paint, fill: SURFACE })),
    path(`M${x} ${y + lid} ${bow(x, far, y + lid, lid)}`, { ...paint, fill: undefined }),
  ];
}
