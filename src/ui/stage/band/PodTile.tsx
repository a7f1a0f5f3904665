import type { ReactNode } from 'react';
import type { PodLook } from '../../../model/pods/pod-status.ts';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import { GLYPHS } from '../../../scene/kit/sheet/glyphs.ts';
import { marksOf } from '../../../scene/kit/sheet/marks.ts';
import { TILE_STATES, tile } from '../../../scene/kit/sheet/pods.ts';
import { Shapes } from '../../kit/Shapes.tsx';

/** A pod as the map draws it, for the legend. */
export function PodTile({ look }: { readonly look: PodLook }): ReactNode {
  const drawing = tile({ x: 22, y: 28 }, 40, {
    state: TILE_STATES[look],
    colour: 'var(--app-aqua)',
    glyph: GLYPHS.box,
  });
  return (
    <svg width={26} height={26} viewBox="0 0 52 52" aria-hidden="true">
      <Shapes shapes={marksOf(drawing).flatMap(markShapes)} />
    </svg>
  );
}
