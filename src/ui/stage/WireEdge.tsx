import type { EdgeProps } from '@xyflow/react';
import { memo, type ReactNode } from 'react';
import { wireShapes } from '../../scene/kit/drawing/shapes.ts';
import { svgPath } from '../../scene/kit/geometry.ts';
import { Shapes } from '../kit/Shapes.tsx';
import type { FlowEdge } from './flow.ts';

/** One wire of a scene. */
export const WireEdge = memo(function WireEdge({ data }: EdgeProps<FlowEdge>): ReactNode {
  if (data === undefined) return null;
  const { wire } = data;
  return (
    <>
      <Shapes shapes={wireShapes(wire)} />
      {wire.tooltip && (
        <path
          d={svgPath(wire.points)}
          fill="none"
          strokeWidth={10}
          pointerEvents="stroke"
          cursor={wire.action ? 'pointer' : 'help'}
          data-wire={wire.id}
        >
          <title>{wire.tooltip}</title>
        </path>
      )}
    </>
  );
});
