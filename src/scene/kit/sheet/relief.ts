/** Gives all pictures the same depth: solid things cast a shadow, and pipes have walls. */
import { INK, mix } from '../colours.ts';
import type { Box, Mark } from '../scene.ts';
import { SHADOW } from './colours.ts';
import type { Sheet } from './sheet.ts';

const LEAST_SOLID = 40;
const WALL = 2;

export function addRelief(sheet: Sheet): void {
  // All walls lie below all pipes, so that pipes join where they meet.
  const walls = sheet.boxes.flatMap(({ layer, marks }) => (layer === 'card' ? marks.flatMap(wallOf) : []));
  const raised = sheet.boxes.splice(0).map(withRelief);
  sheet.lines('walls-of-pipes', walls);
  sheet.boxes.push(...raised);
}

const withRelief = (box: Box): Box => ({
  ...box,
  marks: box.layer === 'card' ? box.marks.map(withinWall) : [...box.marks.slice(0, 1).flatMap(shadowOf), ...box.marks],
});

const wallOf = (mark: Mark): Mark[] =>
  mark.type === 'path' && mark.isPipe && mark.stroke ? [{ ...mark, stroke: mix(mark.stroke, 58, INK) }] : [];

const withinWall = (mark: Mark): Mark =>
  mark.type === 'path' && mark.isPipe
    ? { ...mark, strokeWidth: Math.max(1, (mark.strokeWidth ?? 0) - 2 * WALL) }
    : mark;

/** A thing's first mark is its body. What is dashed does not exist yet, and has no shadow. */
function shadowOf(mark: Mark): Mark[] {
  if (mark.type !== 'rect' || !mark.fill || !mark.stroke || mark.isDashed || mark.height < LEAST_SOLID) return [];
  return [{ ...mark, y: mark.y + (mark.height > 100 ? 8 : 5), fill: SHADOW, stroke: undefined }];
}
