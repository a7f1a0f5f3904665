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
import { bottom, centre, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Colour, Paint } from '../../kit/scene.ts';
import { WARN_SURFACE } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, type Drawing, glyph } from '../../kit/sheet/marks.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import type { ApiRecord } from '../contents/records.ts';
import { OWNED } from '../layout/rows.ts';
import { type Placed, RECORD, RECORD_PITCH, widthOf } from '../measures.ts';
import { arrowAlong } from './owners.ts';
import { AMBER, ring } from './shapes.ts';
import type { MapSheet } from './shared.ts';

type Style = Paint & { readonly ink: Colour; readonly sign: string; readonly accent: Colour };

const STYLES: Readonly<Record<ApiRecord['state'], Style>> = {
  good: { fill: SURFACE, stroke: OUTLINE, ink: INK, sign: GLYPHS.check, accent: GOOD },
  waits: { fill: WARN_SURFACE, stroke: AMBER, strokeWidth: 2, ink: WARN, sign: GLYPHS.hourglass, accent: WARN },
  bad: { fill: BAD_SURFACE, stroke: BAD, strokeWidth: 2, ink: BAD, sign: GLYPHS.x, accent: BAD },
  leaving: { fill: SURFACE, stroke: OUTLINE, isDashed: true, ink: SOFT, sign: GLYPHS.trash, accent: SOFT },
};

const WRITTEN = { fill: ACTING_SURFACE, stroke: BRAND, strokeWidth: 2.5, ink: BRAND, accent: BRAND };
const INDENT = 33;
/** The room for an arrow from an owner to what it owns. */
export const ARROW = OWNED.indent;

export interface RecordsOptions {
  readonly stepsBack?: boolean;
  readonly align?: 'start' | 'end';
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
    const ways = listing[0]?.isOwner
      ? TREES.map((tree) => inTree(listing, room, tree))
      : [true, false].map((breaks) => inLines(listing, room, breaks));
    const fitting = ways.find((all) =>
      all.every(({ area }) => right(area) <= right(room) && bottom(area) <= bottom(room)),
    );
    placed = fitting ?? squeezed(listing, room);
    if (fitting) break;
  }
  const end = Math.max(room.x, ...placed.map(({ area }) => right(area)));
  const shift = options.align === 'end' ? right(room) - end : 0;
  for (const record of placed)
    addRecord(map, { ...record, area: { ...record.area, x: record.area.x + shift } }, options);
  if (placed[0]?.isOwner) addArrows(map, placed, room);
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
  widthOf(words) + (isOwner ? 20 : INDENT + 11);

/** An owner's pods stand below it, beside it, or both, or else all owners share their lines. */
const TREES = ['below', 'beside', 'both', 'shared'] as const;

function inTree(records: readonly ApiRecord[], room: Rect, tree: (typeof TREES)[number]): PlacedRecord[] {
  let x = room.x + ARROW;
  let y = room.y + Math.min(3, (room.height - RECORD) / 2);
  let indent = x;
  return records.map((record, i) => {
    const width = recordWidth(record);
    const isFirstPod = !record.isOwner && records[i - 1]?.isOwner === true;
    if (record.isOwner) indent = room.x + ARROW;
    if (isFirstPod) {
      x += ARROW - 6;
      indent = tree === 'below' || tree === 'both' ? indent + ARROW : x;
    }
    const breaks = record.isOwner ? tree !== 'shared' : isFirstPod ? tree === 'below' : x + width > right(room);
    if (i > 0 && breaks) {
      x = indent;
      y += RECORD_PITCH;
    } else if (i > 0 && record.isOwner) x += 8;
    const area = rect(x, y, width, RECORD);
    x += width + 6;
    return { ...record, area, tagWidth: 0 };
  });
}

/** From the workload's name to each owner that begins a line, and from an owner to its first pod. */
function addArrows({ sheet }: MapSheet, records: readonly PlacedRecord[], room: Rect): void {
  const down = (x: number, y: number, to: Rect): Drawing =>
    arrowAlong([point(x + OWNED.stem, y), point(x + OWNED.stem, centre(to).y), point(to.x - 2, centre(to).y)]);
  for (const [i, { id, isOwner, area }] of records.entries()) {
    if (!isOwner) continue;
    const pod = records[i + 1]?.isOwner ? undefined : records[i + 1]?.area;
    const toPod = pod && (pod.y > area.y ? down(area.x, bottom(area), pod) : arrowBefore(pod));
    sheet.lines(`owner/${id}`, [area.x === room.x + ARROW && down(room.x, room.y, area), toPod]);
  }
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

export function addRecord(map: MapSheet, record: PlacedRecord, { stepsBack, optionsOf }: RecordsOptions): void {
  const { sheet, contents, drawn } = map;
  const { id, words, state, share, keys, tag, tagWidth, area: whole } = record;
  const area = rect(whole.x + tagWidth, whole.y, whole.width - tagWidth, whole.height);
  const isFrozen = contents.plane?.apiserver.mode === 'down';
  const isNamed = keys.some((key) => contents.roles.isSubject(key));
  const isWritten = isNamed && contents.roles.writes && state !== 'bad' && share === undefined;
  const tint = record.colour && !stepsBack ? { fill: mix(record.colour, 20) } : {};
  const { ink, sign, accent, ...paint } = { ...STYLES[state], ...tint, ...(isWritten && WRITTEN) };
  const isQuiet = isFrozen || (stepsBack && state === 'good');
  const at = point(area.x + 18, centre(area).y);
  const hasSign = !record.isOwner && area.width >= INDENT + widthOf(words) + 4;
  const style = { colour: isQuiet ? FAINT : ink, isName: true };
  const drawing = [
    box(area, { radius: 8, strokeWidth: 1.4, ...paint, ...(isFrozen && { isDashed: true }) }),
    tagWidth > 0 && text(point(whole.x, at.y), tag ?? '', { width: tagWidth, align: 'start', isBold: true }),
    hasSign &&
      (share === undefined
        ? glyph(at, sign, 18, isQuiet ? FAINT : accent, state === 'good' || state === 'bad' ? 3 : 2.2)
        : ring(at, share)),
    hasSign
      ? text(point(area.x + INDENT, at.y), words, { ...style, width: area.width - INDENT, align: 'start' })
      : text(centre(area), words, { ...style, width: area.width - 2 }),
  ];
  for (const key of keys.slice(0, 50)) {
    drawn.records.set(key, area);
    drawn.spots.set(key, point(right(area) + 2, area.y + 7));
  }
  sheet.add(id, drawing, { area: whole, glides: true, ...optionsOf(record) });
}
