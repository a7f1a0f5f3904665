import { BAD, INK, mix } from '../../kit/colours.ts';
import { centre, point } from '../../kit/geometry.ts';
import { groupBy } from '../../kit/group-by.ts';
import type { Bar } from '../contents/index.ts';
import { titleOf } from '../contents/notes.ts';
import type { Placed, PlacedRow } from '../layout.ts';
import { TEXT } from '../text.ts';
import type { MapDrawing } from './shared.ts';

interface Arrow {
  readonly from: PlacedRow;
  readonly to: Placed<Bar>;
  readonly row: PlacedRow;
}

export function addCalls({ sheet, contents, layout }: MapDrawing): void {
  const { rows } = layout;
  const all = contents.calls.flatMap((call): Arrow[] => {
    const from = rows.find(({ id }) => id === call.from.id);
    return from
      ? rows.flatMap((row) => row.bars.filter(({ key }) => key === call.service).map((to) => ({ from, to, row })))
      : [];
  });
  let lanes = lanesOf(all);
  if (lanes.length > sheet.by(3, 2)) {
    const main =
      rows.find(({ isSelected }) => isSelected) ??
      rows.find(({ bars }) => bars.some(({ service }) => service === contents.service));
    lanes = [all.filter(({ from }) => from === main), all.filter(({ row }) => row === main)];
  }
  for (const [i, lane] of lanes.entries())
    for (const { from, to } of lane) {
      const x = to.area.x - sheet.by(18 + 10 * i, 11 + 6 * i);
      const y = centre(to.area).y + (sheet.wires.some((wire) => wire.from === 'users' && wire.to === to.id) ? -10 : 0);
      const isFailing = contents.users?.calls?.some(
        (call) => call.from === from.id && call.to === to.key && call.lately.failed > 0,
      );
      sheet.wires.push({
        id: `${from.id} ${to.id}`,
        from: from.heading.hasTab || from.heading.onBar ? `ground/${from.id}` : from.id,
        to: to.id,
        points: [
          point(from.area.x, startOfCalls(from)),
          point(x, startOfCalls(from)),
          point(x, y),
          point(to.area.x, y),
        ],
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

/** The arrows of one caller share a lane, and so do callers whose arrows pass different rows. */
function lanesOf(arrows: readonly Arrow[]): Arrow[][] {
  const trunks = [...groupBy(arrows, ({ from }) => from)].map(([from, own]) => {
    const heights = [startOfCalls(from), ...own.map(({ to }) => centre(to.area).y)];
    return { own, top: Math.min(...heights), end: Math.max(...heights) };
  });
  const lanes: (typeof trunks)[] = [];
  for (const trunk of trunks.sort((one, other) => one.end - one.top - (other.end - other.top))) {
    const free = lanes.find((lane) => lane.every(({ top, end }) => end < trunk.top || top > trunk.end));
    if (free) free.push(trunk);
    else lanes.push([trunk]);
  }
  return lanes.map((lane) => lane.flatMap(({ own }) => own));
}
