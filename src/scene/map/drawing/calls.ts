import { BAD, INK, mix } from '../../kit/colours.ts';
import { centre, point } from '../../kit/geometry.ts';
import { lanesOf } from '../contents/lanes.ts';
import { titleOf } from '../contents/notes.ts';
import type { PlacedRow } from '../layout.ts';
import { TEXT } from '../text.ts';
import type { MapDrawing } from './shared.ts';

export function addCalls({ sheet, contents, layout }: MapDrawing): void {
  const { rows } = layout;
  let lanes = lanesOf(rows, contents.calls, ({ heading }) => layout.hasGutter || heading.onBar !== undefined);
  const { first, pitch } = layout.lanes ?? { first: sheet.by(18, 11), pitch: sheet.by(10, 6) };
  if (layout.lanes === undefined && lanes.length > sheet.by(3, 2)) {
    const all = lanes.flat();
    const main =
      rows.find(({ isSelected }) => isSelected) ??
      rows.find(({ bars }) => bars.some(({ service }) => service === contents.service));
    lanes = [all.filter(({ from }) => from === main), all.filter(({ row }) => row === main)];
  }
  const arrows = lanes.flatMap((own, lane) => own.map((arrow) => ({ ...arrow, lane })));
  // Where arrows share a stretch, a failing one lies on top.
  arrows.sort((one, other) => Number(one.isFailing) - Number(other.isFailing));
  for (const { from, to, isFailing, lane } of arrows) {
    const x = to.area.x - first - pitch * lane;
    const y = centre(to.area).y + (sheet.wires.some((wire) => wire.from === 'users' && wire.to === to.id) ? -10 : 0);
    sheet.wires.push({
      id: `${from.id} ${to.id}`,
      from: from.heading.hasTab || from.heading.onBar ? `ground/${from.id}` : from.id,
      to: to.id,
      points: [point(from.area.x, startOfCalls(from)), point(x, startOfCalls(from)), point(x, y), point(to.area.x, y)],
      colour: isFailing ? BAD : mix(from.colour, 45, INK),
      width: 2.5,
      isDashed: isFailing,
      start: 'plug',
      end: 'arrow',
      tooltip: `${titleOf(from)[1]} ${TEXT.row.calls(to.service.metadata.name)}`,
    });
  }
}

export const startOfCalls = ({ heading, cells }: PlacedRow): number =>
  heading.onBar ? cells.y + 16 : heading.area.y + (heading.hasTab ? 20 : 16);
