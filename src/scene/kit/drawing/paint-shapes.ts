/** Paints on a canvas what `Shapes` draws as SVG. */

import type { Palette } from '../svg.ts';
import type { Shape } from './shapes.ts';

/** A text that is only this much wider than it was measured keeps its shape. */
const ROUNDING = 1;

export function paintShapes(context: CanvasRenderingContext2D, shapes: readonly Shape[], palette: Palette): void {
  for (const { tag, attributes, text = '', room } of shapes) {
    const { fill = 'none', stroke, strokeDasharray = '', transform = '' } = attributes;
    const { x = 0, y = 0, width = 0, height = 0, rx = 0, cx = 0, cy = 0, r = 0 } = attributes as Record<string, number>;
    context.save();
    for (const [, name, list = ''] of String(transform).matchAll(/(\w+)\((.*?)\)/g)) {
      const [first = 0, second = first] = list.split(' ').map(Number);
      if (name === 'rotate') context.rotate((first * Math.PI) / 180);
      else context[name as 'translate' | 'scale'](first, second);
    }
    if (fill !== 'none') context.fillStyle = palette.colour(String(fill));
    if (tag === 'text') {
      setType(context, attributes, palette);
      context.textAlign = attributes.textAnchor === 'end' ? 'right' : attributes.textAnchor ? 'center' : 'left';
      context.fillText(text, x, y, room && room + ROUNDING);
    } else {
      const path = new Path2D(attributes.d as string | undefined);
      if (tag === 'rect') path.roundRect(x, y, width, height, rx);
      if (tag === 'circle') path.arc(cx, cy, r, 0, 2 * Math.PI);
      if (fill !== 'none') context.fill(path);
      if (stroke !== undefined) {
        const { strokeWidth: lineWidth = 1, strokeLinecap: lineCap = 'butt', strokeLinejoin = 'miter' } = attributes;
        Object.assign(context, { strokeStyle: palette.colour(String(stroke)), lineWidth, lineCap });
        context.lineJoin = strokeLinejoin as CanvasLineJoin;
        context.setLineDash(String(strokeDasharray).split(' ').filter(Boolean).map(Number));
        context.stroke(path);
      }
    }
    context.restore();
  }
}

/** Whether a text takes more room in the palette's font than it was measured with. */
export function isTooWide(context: CanvasRenderingContext2D, shape: Shape, palette: Palette): boolean {
  const { attributes, text, room } = shape;
  if (text === undefined || !room) return false;
  setType(context, attributes, palette);
  return context.measureText(text).width > room + ROUNDING;
}

function setType(context: CanvasRenderingContext2D, attributes: Shape['attributes'], palette: Palette): void {
  const { fontWeight = 400, fontSize, className, letterSpacing = 0 } = attributes;
  context.font = `${fontWeight} ${fontSize}px ${className === 'mono' ? palette.mono : palette.font}`;
  context.letterSpacing = `${letterSpacing}px`;
}
