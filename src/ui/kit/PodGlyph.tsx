import type { ReactNode } from 'react';
import type { PodLook } from '../../model/pods/pod-status.ts';
import { podShapes } from '../../scene/kit/drawing/pod-shapes.ts';
import { Shapes } from './Shapes.tsx';

interface PodGlyphProps {
  readonly look: PodLook;
  readonly size: number;
}

/** A pod as the diagram draws it, for use beside text. */
export function PodGlyph({ look, size }: PodGlyphProps): ReactNode {
  return (
    <svg width={size} height={size} aria-hidden="true">
      <Shapes shapes={podShapes({ type: 'pod', x: 0, y: 0, size, look, colour: 'var(--app-aqua)' })} />
    </svg>
  );
}
