/** Beside a lesson, somebody waits for each piece of a Job's work, and is glad when its pod has succeeded. */
import type { Job } from '../../../../model/api/generated/types.ts';
import { GOOD, OUTLINE, SURFACE } from '../../../kit/colours.ts';
import { bottom, point, rect } from '../../../kit/geometry.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, glyph, placed, shifted } from '../../../kit/sheet/marks.ts';
import { person, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { street } from '../../../kit/sheet/street.ts';
import { roomAround } from '../../../kit/staging.ts';

const MOST_PEOPLE = 5;
const HEIGHT = 190;
const PITCH = 168;

/** Comes last, because it moves everything else down. */
export function addWaitingPeople(sheet: Sheet, { spec: { completions = 1 }, status }: Job): void {
  if (sheet.isNarrow || !roomAround(sheet.focus).isSquare || completions < 2 || completions > MOST_PEOPLE) return;
  const done = status?.succeeded ?? 0;
  const area = rect(6, 0, sheet.width - 12, HEIGHT);
  moveDown(sheet, HEIGHT - 20);
  sheet.backdrop('street', street(area, 100, true), { area });
  for (let i = 0; i < completions; i++) {
    const at = point(sheet.width / 2 - 28 + (i - (completions - 1) / 2) * PITCH, bottom(area) - 58);
    const paper = shifted(at, 64, -62);
    const isDone = i < done;
    const colour = isDone ? GOOD : OUTLINE;
    sheet.add(`waiting/${i}`, [
      person(at, !isDone, 1.6, i),
      box(around(paper, 60), { radius: 16, fill: SURFACE, stroke: colour, isDashed: !isDone }),
      glyph(paper, GLYPHS.fileText, 36, colour),
      isDone && tick(shifted(paper, 26, -26), 13),
    ]);
  }
}

function moveDown(sheet: Sheet, by: number): void {
  sheet.height += by;
  for (const [i, one] of sheet.boxes.entries())
    sheet.boxes[i] = { ...one, y: one.y + by, marks: one.marks.map((mark) => placed(mark, point(0, -by), 1)) };
}
