/** Draws the objects of a manifest that has not been applied among those of the cluster. */
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { BRAND, mix } from '../../kit/colours.ts';
import { either } from '../../kit/drawing/row.ts';
import type { Box, Paint } from '../../kit/scene.ts';
import { type Block, boxed, line, painted, stack, strong } from '../drawing/blocks.ts';
import { WORDS } from './text.ts';

const NOT_APPLIED: Paint = { fill: mix(BRAND, 6), stroke: BRAND, strokeWidth: 1.5, isDashed: true };

/** The box of a previewed object gets a dashed ground. A click selects nothing that does not exist. */
export function markPreviewed(box: Box, previewed: ReadonlySet<string>, real: ClusterState): Box {
  const key = box.selects?.type === 'object' ? box.selects.key : '';
  if (!previewed.has(key)) return box;
  const [first, ...rest] = box.marks;
  const paint = box.layer === 'frame' ? { ...NOT_APPLIED, fill: undefined } : NOT_APPLIED;
  const exists = real.object(key) !== undefined;
  const label = `${box.label}. ${exists ? WORDS.preview.wouldChange : WORDS.preview.wouldBeCreated}`;
  const marks = first?.type === 'rect' ? [{ ...first, ...paint }, ...rest] : box.marks;
  return { ...box, marks, label, tooltip: box.tooltip && label, selects: exists ? box.selects : undefined };
}

export function previewBanner(count: number): Block {
  const label = WORDS.preview.banner(count);
  const words = either(1, strong(label, BRAND), strong(WORDS.preview.short, BRAND));
  return boxed({ id: 'preview', label }, painted(NOT_APPLIED, 8, stack([line([words])], 10, 6)));
}
