import { hueOf, SOFT } from '../../../kit/colours.ts';
import { centre, type Point, point, type Rect, right } from '../../../kit/geometry.ts';
import { boundsOf, type Drawing, shifted } from '../../../kit/sheet/marks.ts';
import { type PartOptions, part, partColours, robot } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, SMALL, TITLE, text } from '../../../kit/sheet/type.ts';

/** These watch the cluster and act by themselves. */
const ACTORS = /controller|scheduler|kubelet|kube-proxy/;

/** A part with its name and its job: side by side in a flat box, and otherwise one above the other. */
export function labelled(
  { focus }: Sheet,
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
  const heading = (at: Point): Drawing => {
    const words = text(at, name, title);
    const size = 32;
    const { x, width: own } = boundsOf(words);
    if (focus.figure || !ACTORS.test(component) || mode === 'absent' || area.height < 50 || own + size + 8 > width)
      return words;
    return [robot(point(x - 4, at.y - 2), size, hueOf(component), mode), text(shifted(at, size / 2 + 3), name, title)];
  };
  if (job === undefined) return [ground, heading(middle)];
  if (area.height < 50)
    return [
      ground,
      text(point(area.x + 12, middle.y), name, { ...title, align: 'start' }),
      text(point(right(area) - 12, middle.y), job, { ...plain, width: area.width - 132, align: 'end' }),
    ];
  const below = text(shifted(middle, 0, 14), job, { ...plain, lines: area.height > 76 ? 2 : 1 });
  return [ground, heading(shifted(middle, 0, below.length > 1 ? -24 : -13)), below];
}
