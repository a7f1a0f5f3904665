import { hueOf, SOFT } from '../../colours.ts';
import { centre, point, type Rect, right } from '../../geometry.ts';
import { type Drawing, shifted } from '../kit/marks.ts';
import { type PartOptions, part, partColours } from '../kit/shapes.ts';
import { BODY, SMALL, TITLE, text } from '../kit/type.ts';

/** A part with its name and its job: side by side in a flat box, and otherwise one above the other. */
export function labelled(
  area: Rect,
  component: string,
  name: string,
  job: string | undefined,
  mode: PartOptions['mode'],
): Drawing {
  const { ink } = partColours(hueOf(component), mode);
  const [middle, width] = [centre(area), area.width - 10];
  const title = { width, colour: ink, isBold: true, size: area.height < 50 ? SMALL : area.width > 200 ? TITLE : BODY };
  const plain = { width, colour: mode === 'idle' ? SOFT : ink };
  const ground = part(area, component, '', { mode });
  if (job === undefined) return [ground, text(middle, name, title)];
  if (area.height < 50)
    return [
      ground,
      text(point(area.x + 12, middle.y), name, { ...title, align: 'start' }),
      text(point(right(area) - 12, middle.y), job, { ...plain, width: area.width - 132, align: 'end' }),
    ];
  const below = text(shifted(middle, 0, 14), job, { ...plain, lines: area.height > 76 ? 2 : 1 });
  return [ground, text(shifted(middle, 0, below.length > 1 ? -24 : -13), name, title), below];
}
