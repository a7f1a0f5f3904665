/** Objects as the API server has them: a tick, a ring or a cross, and a few words. */

import {
  ACTING_SURFACE,
  BAD,
  BAD_SURFACE,
  BRAND,
  FAINT,
  GOOD,
  INK,
  mix,
  OUTLINE,
  SOFT,
  SURFACE,
  WARN,
} from '../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { RADIUS, SPACE } from '../../kit/scales.ts';
import type { Colour, Paint } from '../../kit/scene.ts';
import { WARN_SURFACE } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, type Drawing, glyph } from '../../kit/sheet/marks.ts';
import { tileBody } from '../../kit/sheet/pods.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';
import type { ApiRecord } from '../contents/records.ts';
import { OWNED } from '../layout/rows.ts';
import { type Placed, RECORD, RECORD_PITCH, widthOf } from '../measures.ts';
import { arrowAlong } from './owners.ts';
import { AMBER, ring } from './shapes.ts';
import type { MapSheet } from './shared.ts';

type Style = Paint & { readonly ink: Colour; readonly sign: string; readonly accent: Colour };

const STYLES: Readonly<Record<ApiRecord['state'], Style>> = {
  good: { fill: SURFACE, stroke: OUTLINE, ink: INK, sign: GLYPHS.check, accent: GOOD },
  waits: { fill: WARN_SURFACE, stroke: AMBER, ink: WARN, sign: GLYPHS.hourglass, accent: WARN },
  bad: { fill: BAD_SURFACE, stroke: BAD, ink: BAD, sign: GLYPHS.x, accent: BAD },
  leaving: { fill: SURFACE, stroke: OUTLINE, isDashed: true, ink: SOFT, sign: GLYPHS.trash, accent: SOFT },
};

const INDENT = 33;
const MARGIN = px(SPACE[2]) + 1;
/** The room for a sign at the end of a line of the table. */
export const SIGN = px(20);
const TILE = px(16);
/** The room for an arrow from an owner to what it owns. */
export const ARROW = OWNED.indent;

export interface RecordsOptions {
  readonly stepsBack?: boolean;
  readonly align?: 'start' | 'end';
  /** They are words in a line of the API server's table. Elsewhere each is a chip. */
  readonly isPlain?: boolean;
  optionsOf(record: ApiRecord): BoxOptions;
}

/** Draws the first of these listings that fits. Returns the width that it has taken. */
export function addRecords(
  map: MapSheet,
  listings: Iterable<ApiRecord[]>,
  room: Rect,
  options: RecordsOptions,
): number {
  let placed: PlacedRecord[] = [];
  for (const listing of listings) {
    const ways = options.isPlain
      ? [inWords(listing, room)]
      : [true, false].map((breaks) => inLines(listing, room, breaks));
    const fitting = ways.find((all) =>
      all.every(({ area }) => right(area) <= right(room) && bottom(area) <= bottom(room) + 1),
    );
    placed = fitting ?? squeezed(listing, room);
    if (fitting) break;
  }
  const end = Math.max(room.x, ...placed.map(({ area }) => right(area)));
  const shift = options.align === 'end' ? right(room) - end : 0;
  for (const record of placed)
    addRecord(map, { ...record, area: { ...record.area, x: record.area.x + shift } }, options);
  return end - room.x;
}

type PlacedRecord = Placed<ApiRecord> & { readonly tagWidth: number };

/** A revision's first record has its tag before it, and begins a line if `breaks`. */
function inLines(records: readonly ApiRecord[], room: Rect, breaks: boolean): PlacedRecord[] {
  const sorted = records.toSorted(
    (one, other) => records.findIndex(({ tag }) => tag === one.tag) - records.findIndex(({ tag }) => tag === other.tag),
  );
  let { x } = room;
  let y = room.y + Math.min(3, (room.height - RECORD) / 2);
  return sorted.map((record, i) => {
    const isFirst = record.tag !== undefined && record.tag !== sorted[i - 1]?.tag;
    const tagWidth = isFirst ? widthOf(record.tag ?? '', true) + 8 : 0;
    const width = tagWidth + recordWidth(record);
    // The number of a step may stand on the record before it.
    if (isFirst && x > room.x) x += 12;
    if (x > room.x && (x + width > right(room) || (isFirst && breaks))) {
      x = room.x;
      y += RECORD_PITCH;
    }
    const area = rect(x, y, width, RECORD);
    x += width + 6;
    return { ...record, area, tagWidth };
  });
}

export const recordWidth = ({ words, isOwner }: Pick<ApiRecord, 'words' | 'isOwner'>): number =>
  widthOf(words) + (isOwner ? MARGIN : INDENT) + MARGIN;

/** A bare number needs its sign to mean something, and a wait has its ring. */
const hasPlainSign = ({ words, share }: ApiRecord): boolean => share !== undefined || /^\d+$/.test(words);

const isLoud = ({ state }: ApiRecord): boolean => state === 'bad' || state === 'waits';

/** What is well comes first. */
function inWords(records: readonly ApiRecord[], room: Rect): PlacedRecord[] {
  let { x } = room;
  return records
    .toSorted((one, other) => Number(isLoud(one)) - Number(isLoud(other)))
    .map((record) => {
      const width =
        widthOf(record.words, isLoud(record)) +
        (hasPlainSign(record) ? SIGN : 0) +
        (record.tile ? TILE + px(SPACE[1]) : 0);
      const area = { ...room, x, width };
      x += width + px(SPACE[3]);
      return { ...record, area, tagWidth: 0 };
    });
}

export const arrowBefore = (area: Rect): Drawing =>
  arrowAlong([point(area.x - ARROW + 4, centre(area).y), point(area.x - 3, centre(area).y)]);

/** Even the briefest listing may be too long. */
function squeezed(records: readonly ApiRecord[], room: Rect): PlacedRecord[] {
  const width = (room.width + 4) / records.length - 4;
  const y = room.y + Math.min(3, (room.height - RECORD) / 2);
  return records.map((record, i) => ({
    ...record,
    tagWidth: 0,
    area: rect(room.x + i * (width + 4), y, width, RECORD),
  }));
}

interface Tone {
  readonly ink: Colour;
  readonly accent: Colour;
  /** The story's step is writing it. */
  readonly isWritten: boolean;
  readonly isQuiet: boolean;
}

const isFrozen = ({ contents }: MapSheet): boolean => contents.plane?.apiserver.mode === 'down';

export function toneOf(map: MapSheet, { keys, state, share }: ApiRecord, stepsBack = false): Tone {
  const { roles } = map.contents;
  const isWritten = roles.writes && state !== 'bad' && share === undefined && keys.some((key) => roles.isSubject(key));
  const isQuiet = isFrozen(map) || (stepsBack && state === 'good');
  const colour = isQuiet ? FAINT : isWritten ? BRAND : undefined;
  return { ink: colour ?? STYLES[state].ink, accent: colour ?? STYLES[state].accent, isWritten, isQuiet };
}

export const signOf = ({ state, share }: ApiRecord, at: Point, colour: Colour): Drawing =>
  share === undefined
    ? glyph(at, STYLES[state].sign, px(14), colour, state === 'good' || state === 'bad' ? 2.6 : 2.2)
    : ring(at, share, px(5.5));

/** Tells the later parts of the drawing where the record of these objects is. */
export function noteRecord({ drawn }: MapSheet, keys: readonly string[], area: Rect): void {
  for (const key of keys.slice(0, 50)) {
    drawn.records.set(key, area);
    drawn.spots.set(key, point(right(area) + px(14), centre(area).y));
  }
}

export function addRecord(map: MapSheet, record: PlacedRecord, options: RecordsOptions): void {
  const { id, keys, tagWidth, area: whole } = record;
  const area = rect(whole.x + tagWidth, whole.y, whole.width - tagWidth, whole.height);
  const tone = toneOf(map, record, options.stepsBack);
  noteRecord(map, keys, area);
  if (!options.isPlain)
    for (const key of keys.slice(0, 50)) map.drawn.spots.set(key, point(right(area) + 2, area.y + 7));
  const drawing = options.isPlain ? plainShape(record, tone) : chipShape(map, record, area, tone);
  map.sheet.add(id, drawing, { area: whole, glides: true, ...options.optionsOf(record) });
}

function plainShape(record: PlacedRecord, { ink, accent }: Tone): Drawing {
  const { words, area } = record;
  const { y } = centre(area);
  const isBold = isLoud(record);
  const sign = hasPlainSign(record) && area.width >= SIGN + widthOf(words, isBold) - 1 ? SIGN : 0;
  const style = { width: area.width - sign + 1, align: 'end', isName: true, isBold } as const;
  return [
    record.tile !== undefined && tileBody(point(area.x + TILE / 2, y), TILE, 'pending', record.tile),
    text(point(right(area) - sign, y), words, { ...style, colour: ink === INK ? SOFT : ink }),
    sign > 0 && signOf(record, point(right(area) - px(7), y), accent),
  ];
}

function chipShape(map: MapSheet, record: PlacedRecord, area: Rect, tone: Tone): Drawing {
  const { words, state, tag, tagWidth, colour } = record;
  const { fill, stroke, isDashed } = STYLES[state];
  const tint = colour && !tone.isQuiet ? mix(colour, 20) : fill;
  const paint = tone.isWritten ? { fill: ACTING_SURFACE, stroke: BRAND } : { fill: tint, stroke };
  const at = point(area.x + 18, centre(area).y);
  const hasSign = !record.isOwner && area.width >= INDENT + widthOf(words) + 4;
  const style = { colour: tone.ink, isName: true };
  return [
    box(area, {
      radius: px(RADIUS.s),
      strokeWidth: px(1),
      ...paint,
      ...((isDashed || isFrozen(map)) && { isDashed: true }),
    }),
    tagWidth > 0 && text(point(record.area.x, at.y), tag ?? '', { width: tagWidth, align: 'start', isBold: true }),
    hasSign && signOf(record, at, tone.accent),
    hasSign
      ? text(point(area.x + INDENT, at.y), words, { ...style, width: area.width - INDENT, align: 'start' })
      : text(centre(area), words, { ...style, width: area.width - 2 }),
  ];
}
