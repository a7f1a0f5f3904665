/** A figure's namespace is drawn around the parts that it holds. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { keyOf } from '../../model/objects/keys.ts';
import { SOFT, WIRE } from '../kit/colours.ts';
import { point, type Rect } from '../kit/geometry.ts';
import { GLYPHS } from '../kit/sheet/glyphs.ts';
import { box, glyph } from '../kit/sheet/marks.ts';
import { detailLines, LINE, title } from './card.ts';
import type { FigureContext } from './context.ts';
import { detailsOf } from './objects.ts';
import { WORDS } from './text.ts';

export function addFrame(context: FigureContext, namespace: KubernetesObject | undefined, area: Rect): void {
  const name = context.namespace;
  const id = keyOf('Namespace', '', name);
  const details = namespace ? detailsOf(context, namespace) : [[WORDS.notThere]];
  const x = area.x + 48;
  const y = area.y + 26;
  const room = area.width - 60;
  const drawing = [
    box(area, { radius: 20, stroke: WIRE, strokeWidth: 2, isDashed: true }),
    glyph(point(x - 21, y), GLYPHS.folder, 23, SOFT),
    title(['Namespace'], name)(point(x, y), room),
    detailLines(point(x, y + LINE), details, room),
  ];
  const label = [`Namespace ${name}`, ...details.map(([long]) => long)].join(', ');
  context.sheet.backdrop(id, drawing, { area, label });
}
