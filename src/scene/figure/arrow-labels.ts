/** The words on an arrow, which say how its two cards are related. */
import { BAD, SOFT } from '../kit/colours.ts';
import { bottom, inset, overlaps, pathOf, pointAt, type Rect, right } from '../kit/geometry.ts';
import { around, boundsOf, shifted } from '../kit/sheet/marks.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';
import { uncut, words } from './card.ts';
import type { Route } from './routes.ts';
import { WORDS } from './text.ts';

/** A label is left out where it would touch a card or a line. Arrows that fan out from one card share theirs. */
export function addArrowLabels(sheet: Sheet, routes: readonly Route[], paper: Rect): void {
  if (routes.every(({ shape }) => shape !== 'arrow')) return;
  const taken: Rect[] = sheet.boxes.filter(({ id, layer }) => layer !== 'frame' && !id.includes('>'));
  for (const { points, shape } of routes) {
    const path = pathOf(points);
    for (let at = 0; at < path.length; at += 8)
      taken.push(around(pointAt(path, at / path.length), shape === 'pipe' ? 22 : 4));
  }
  const frames = sheet.boxes.filter(({ layer }) => layer === 'frame');
  const isWithin = (one: Rect, other: Rect): boolean =>
    one.x >= other.x && one.y >= other.y && right(one) <= right(other) && bottom(one) <= bottom(other);
  const isFree = (area: Rect): boolean =>
    isWithin(area, paper) &&
    !taken.some((other) => overlaps(area, other)) &&
    frames.every((frame) => isWithin(area, frame) || !overlaps(area, frame));
  const said = new Set<string>();
  for (const { from, to, points, shape, relation } of routes) {
    if (shape !== 'arrow' || relation === undefined || said.has(`${from.id} ${relation}`)) continue;
    const label = WORDS.relations[relation];
    const colour = relation === 'refused' ? BAD : SOFT;
    // Between two arrows, a label could belong to either, so the outer side comes first.
    const middle = pointAt(pathOf(points), 0.5);
    const sides = middle.x < paper.width / 2 - 10 ? [-14, -30, 14] : [14, 30, -14];
    const [start = middle, end = middle] = [points[0], points.at(-1)];
    const isDown = points[1]?.x === start.x || points.at(-2)?.x === end.x;
    const levels = isDown ? [] : end.y < start.y - 10 ? [20, 34, -20, -34] : [-20, -34, 20, 34];
    const marks = [0.5, 0.6, 0.4, 0.75]
      .map((share) => pointAt(pathOf(points), share))
      .flatMap((at) => [
        ...levels.map((down) => words(shifted(at, 0, down), label, { width: 160, colour })),
        ...sides.map((by) => words(shifted(at, by, 0), label, { width: 160, colour, align: by > 0 ? 'start' : 'end' })),
      ])
      .find((one) => uncut(one).length > 0 && isFree(inset(boundsOf(one), -4, 0)));
    if (marks === undefined) continue;
    const area = inset(boundsOf(marks), -4, 0);
    said.add(`${from.id} ${relation}`);
    taken.push(area);
    sheet.add(`label/${from.id}>${to.id}/words`, marks, { area });
  }
}
