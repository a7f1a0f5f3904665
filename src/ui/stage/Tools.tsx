import type { ReactNode } from 'react';
import type { Scene } from '../../scene/kit/scene.ts';
import { Scissors } from './cutting/Scissors.tsx';
import { LookInside } from './LookInside.tsx';
import { TrailLayer } from './TrailLayer.tsx';

interface ToolsProps {
  readonly scene: Scene;
  readonly hasControls: boolean;
  readonly isDrawing: boolean;
  readonly hasMagnifier: boolean;
}

/** What appears under the pointer, or for what is selected. It is loaded when the reader first points at something. */
export default function Tools({ scene, hasControls, isDrawing, hasMagnifier }: ToolsProps): ReactNode {
  return (
    <>
      <TrailLayer scene={scene} />
      {hasMagnifier && !isDrawing && <LookInside scene={scene} />}
      {hasControls && !isDrawing && <Scissors scene={scene} />}
    </>
  );
}
