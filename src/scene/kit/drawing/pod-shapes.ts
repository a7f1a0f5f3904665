/** A pod's state as a shape that is legible without colour. Drawn on a grid of 34. */

import type { PodLook } from '../../../model/pods/pod-status.ts';
import { BAD, BAD_SURFACE, deepOf, FAINT, inkOf, pale, SOFT, SURFACE } from '../colours.ts';
import type { PodMark } from '../scene.ts';
import type { Shape } from './shapes.ts';

const BOX =
  'M11 1.5h12a9.5 9.5 0 0 1 9.5 9.5v12a9.5 9.5 0 0 1-9.5 9.5H11A9.5 9.5 0 0 1 1.5 23V11A9.5 9.5 0 0 1 11 1.5z';
const disc = (r: number): string => `M${17 - r} 17a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** What is filled, and what is drawn as a line. */
const SIGNS: Readonly<Record<PodLook, { readonly solid?: string; readonly line?: string }>> = {
  running: { solid: disc(6) },
  pending: { solid: disc(7) },
  pulling: { line: disc(7.5) },
  starting: { solid: disc(2.5), line: disc(7) },
  'not-ready': { solid: 'M17 10a7 7 0 0 0 0 14z', line: disc(7) },
  'crash-loop': { solid: 'm17 8.5 8.5 8.5-8.5 8.5L8.5 17z' },
  failed: { line: 'm11.5 11.5 11 11m0-11-11 11' },
  succeeded: { line: 'm10.5 17.8 4.4 4.4 8.8-9.6' },
  terminating: { solid: disc(5.5), line: 'M8 26 26 8' },
  unknown: { solid: 'M15.2 23h3.6v3.4h-3.6z', line: 'M12.5 13.5c0-6 9-6 9-.5 0 3.5-4.5 3-4.5 7' },
};

/** Smaller than this, a pod has no sign: its fill and outline say how it is. */
const WITH_SIGN = 12;
const WITH_ICON = 18;

export function podShapes({ x, y, size, colour, look, isOld, fraction, glyph }: PodMark): Shape[] {
  const isWrong = look === 'crash-loop' || look === 'failed';
  const isEmpty = look === 'pending' || look === 'unknown';
  const isOver = look === 'terminating' || look === 'succeeded';
  const isComing = look === 'starting' || look === 'pulling';
  const isPale = isOld || isOver || (size < WITH_SIGN && look !== undefined && look !== 'running');
  const ink = isWrong ? BAD : isOver ? FAINT : isEmpty || isPale ? SOFT : deepOf(colour);
  const scale = size / 34;
  const place = { transform: `translate(${x} ${y}) scale(${scale})` };
  const box = {
    d: BOX,
    fill: isWrong ? BAD_SURFACE : isEmpty ? SURFACE : isPale ? pale(colour) : colour,
    stroke: isComing ? SOFT : isWrong || isEmpty || isPale ? ink : inkOf(colour),
    strokeWidth: (size < 16 ? 1 : 1.4) / scale,
    strokeDasharray: isEmpty || isComing ? `${3 / scale} ${2.5 / scale}` : undefined,
  };
  const shapes: Shape[] = [{ tag: 'path', attributes: { ...box, ...place } }];
  if (look === undefined || size < WITH_SIGN) return shapes;
  const stroke = { fill: 'none', stroke: ink, strokeWidth: 2.4, strokeLinecap: 'round', strokeLinejoin: 'round' };
  if (look === 'running' && glyph && size >= WITH_ICON) {
    const transform = `${place.transform} translate(7.4 7.4) scale(0.8)`;
    return [...shapes, { tag: 'path', attributes: { d: glyph, ...stroke, transform } }];
  }
  const { line, solid = look === 'pulling' ? sector(fraction ?? 0.3) : undefined } = SIGNS[look];
  if (solid) shapes.push({ tag: 'path', attributes: { d: solid, fill: look === 'pending' ? colour : ink, ...place } });
  if (line) shapes.push({ tag: 'path', attributes: { d: line, ...stroke, ...place } });
  return shapes;
}

/** The filled part of a disc, clockwise from twelve o'clock. */
function sector(fraction: number): string {
  const share = Math.min(Math.max(fraction, 0.05), 0.999);
  const x = 17 + 7.5 * Math.sin(share * 2 * Math.PI);
  const y = 17 - 7.5 * Math.cos(share * 2 * Math.PI);
  return `M17 17V9.5A7.5 7.5 0 ${share > 0.5 ? 1 : 0} 1 ${x.toFixed(2)} ${y.toFixed(2)}z`;
}
