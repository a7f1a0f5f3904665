/**
 * When the map's layout changes, its bodies glide and stretch to their new places together. Lines and words cannot
 * follow them in their new shapes, so they appear once the bodies have arrived.
 */
import type { Size } from '../../scene/kit/geometry.ts';
import type { Box } from '../../scene/kit/scene.ts';

export interface Move {
  /** It takes its place unseen, and fades in at the end. */
  readonly isLate: boolean;
  /** The size from which it stretches to its own. */
  readonly from?: Size;
}

/** How far the furthest edge of a box has moved. */
export const shiftOf = (old: Box, box: Box): number =>
  Math.max(
    Math.abs(box.x - old.x),
    Math.abs(box.y - old.y),
    Math.abs(box.x + box.width - old.x - old.width),
    Math.abs(box.y + box.height - old.y - old.height),
  );

export function moveOf(old: Box | undefined, box: Box): Move {
  if (old === undefined) return { isLate: true };
  const isResized = Math.abs(old.width - box.width) >= 1 || Math.abs(old.height - box.height) >= 1;
  const isLine = box.layer === 'card' && box.marks.every(({ type }) => type === 'path');
  const isWords = box.marks.length > 0 && box.marks.every(({ type }) => type === 'text');
  if (shiftOf(old, box) >= 1 && (isLine || (isWords && !keepsLine(old, box)))) return { isLate: true };
  const canStretch = isResized && box.width > 0 && box.height > 0;
  return { isLate: false, from: canStretch ? { width: old.width, height: old.height } : undefined };
}

/** A line of the table only gets wider or narrower, whereas a pod's caption may change its side. */
const keepsLine = (old: Box, box: Box): boolean => box.label !== undefined && old.marks.length === box.marks.length;
