import type { EdgeProps } from '@xyflow/react';
import { memo, type ReactNode, useLayoutEffect, useRef } from 'react';
import { wireShapes } from '../../scene/kit/drawing/shapes.ts';
import { svgPath } from '../../scene/kit/geometry.ts';
import { Shapes } from '../kit/Shapes.tsx';
import { appearAfterGlide } from './appear.ts';
import type { FlowEdge } from './flow.ts';

/** One wire of a scene. */
export const WireEdge = memo(function WireEdge({ data }: EdgeProps<FlowEdge>): ReactNode {
  const anchor = useRef<SVGGElement>(null);
  const glide = data?.awaitsGlide;
  useLayoutEffect(() => appearAfterGlide(anchor.current?.parentElement ?? null, glide), [glide]);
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
      <g ref={anchor} />
    </>
  );
});
