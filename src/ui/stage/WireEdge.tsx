import type { EdgeProps } from '@xyflow/react';
import { memo, type ReactNode } from 'react';
import { wireShapes } from '../../scene/drawing/shapes.ts';
import { Shapes } from '../kit/Shapes.tsx';
import type { FlowEdge } from './flow.ts';

/** One wire of a scene. */
export const WireEdge = memo(function WireEdge({ data }: EdgeProps<FlowEdge>): ReactNode {
  return data && <Shapes shapes={wireShapes(data.wire)} />;
});
