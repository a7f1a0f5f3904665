import { useReactFlow, useStoreApi } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { REDUCED_MOTION } from '../kit/use-media.ts';
import { useSession } from '../session/context.ts';
import { usePreferences } from '../session/selectors.ts';
import type { Size } from './layout/arrange.ts';
import type { Layout } from './layout/types.ts';

const FIT_MS = 300;
/** Sizes are multiples of it, so that a view that changes by a pixel is not laid out anew. */
const STEP = 4;

/** How large one unit of the layout is: as the page's type, which grows on a wall and for a projector. */
export function useScale(): number {
  const theme = usePreferences((state) => state.theme);
  const [scale, setScale] = useState(rootScale);
  useEffect(() => {
    // The theme may change the size of the page's type.
    void theme;
    const update = (): void => setScale(rootScale());
    update();
    addEventListener('resize', update);
    return () => removeEventListener('resize', update);
  }, [theme]);
  return scale;
}

const rootScale = (): number => Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1;

/** The room for the layout, in its own units. */
export function useRoom({ width, height }: Size, scale: number): Size {
  const steps = (pixels: number): number => Math.floor(pixels / scale / STEP) * STEP;
  const [wide, high] = [steps(width), steps(height)];
  return useMemo(() => ({ width: wide, height: high }), [wide, high]);
}

interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** Shows the diagram as it was laid out, from its top, until the user moves it; `fit` goes back to that. */
export function useViewport(
  layout: Layout,
  scale: number,
): { onMove(event: unknown, viewport: Viewport): void; fit(): void } {
  const session = useSession();
  const flow = useReactFlow();
  const frame = useStoreApi();
  const wanted = useStore(session.camera, (state) => state.wanted);
  const show = useCallback(
    (isSmooth: boolean) => {
      const smooth = isSmooth && !matchMedia(REDUCED_MOTION).matches;
      void flow.setViewport({ x: 0, y: 0, zoom: scale }, { duration: smooth ? FIT_MS : 0 });
    },
    [flow, scale],
  );
  useEffect(() => {
    if (wanted !== undefined)
      void flow.setCenter(wanted.x * layout.width, wanted.y * layout.height, { zoom: wanted.zoom * scale });
    // A layout for another size begins at its own corner.
    else if (session.camera.getState().shown === undefined) show(false);
  }, [session, flow, show, layout, scale, wanted]);
  return {
    onMove: (event, { x, y, zoom }) => {
      // Moves that we make ourselves have no event.
      if (event === null && wanted !== undefined) return;
      const { width, height } = frame.getState();
      const hasMoved = Math.abs(x) > 3 || Math.abs(y) > 3 || Math.abs(zoom / scale - 1) > 0.01;
      const middle = { x: (width / 2 - x) / zoom / layout.width, y: (height / 2 - y) / zoom / layout.height };
      session.camera.setState({ shown: hasMoved ? { ...middle, zoom: zoom / scale } : undefined }, true);
    },
    fit: () => {
      session.camera.setState({}, true);
      show(true);
    },
  };
}
