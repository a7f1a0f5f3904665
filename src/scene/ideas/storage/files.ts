/** What is in a place: its files, or the news that they are gone. */
import { BAD, BAD_SURFACE, FAINT, GOOD, INK, SOFT } from '../../colours.ts';
import type { Point } from '../../geometry.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { around, box, type Drawing, glyph, shifted } from '../kit/marks.ts';
import { cross, tick } from '../kit/shapes.ts';
import { BODY, text } from '../kit/type.ts';
import type { Place } from './places.ts';
import { TEXT } from './text.ts';

export interface FilesOptions {
  readonly size: number;
  readonly width: number;
  /** Something that used it has been replaced, so files that are still here have survived that. */
  readonly hasOutlived: boolean;
  /** What is said if they are gone. */
  readonly loss: string;
}

/** The words stand below the point. */
export function files(
  at: Point,
  place: Omit<Place, 'path'>,
  { size, width, hasOutlived, loss }: FilesOptions,
): Drawing {
  const [first, ...others] = place.files ?? [];
  const [below, corner] = [shifted(at, 0, size / 2 + 18), shifted(at, size * 0.36, size * 0.28)];
  const style = { width, size: BODY, isBold: true };
  if (place.files === undefined) return [];
  if (first === undefined && !place.isSuccessor) return text(at, TEXT.empty, { width, colour: SOFT });
  if (first === undefined)
    return [
      box(around(at, size * 1.3, size * 1.06), { radius: 12, fill: BAD_SURFACE, stroke: BAD, isDotted: true }),
      glyph(at, GLYPHS.fileText, size * 0.8, FAINT, 1),
      cross(corner),
      text(below, loss, { ...style, colour: BAD, lines: 2, grows: 'down' }),
    ];
  const name = `${first.split('/').at(-1)}${others.length > 0 ? ` +${others.length}` : ''}`;
  return [
    glyph(at, GLYPHS.fileText, size, INK, 1.8),
    hasOutlived
      ? [tick(corner), text(below, TEXT.survived, { ...style, colour: GOOD })]
      : text(below, name, { width, isMono: true, isName: true }),
  ];
}
