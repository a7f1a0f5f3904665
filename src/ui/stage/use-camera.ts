/** How large the scene is shown, and which part of it. */
import { useReactFlow, useStoreApi, type Viewport } from '@xyflow/react';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { bottom, clamp, type Rect, right, type Size } from '../../scene/geometry.ts';
import type { Scene } from '../../scene/scene.ts';
import { prefersReducedMotion } from '../../worker/client.ts';
import { useSession } from '../session/context.ts';
import { usePreferences, useView } from '../session/selectors.ts';

/** In a larger room than this the picture grows, instead of spreading out. */
const DESIGNED: Size = { width: 1440, height: 728 };
const LARGEST = 1.6;
/** The room is a multiple of this, so that a stage that changes by a pixel is not laid out again. */
const STEP = 4;
const GLIDE_MS = 300;
const MARGIN = 12;

/** The room that a view gets, and the size of one of its pixels on the screen. */
export function useRoom({ width, height }: Size): { readonly room: Size; readonly scale: number } {
  const typeScale = useTypeScale();
  const filling = Math.min(width / DESIGNED.width, height / DESIGNED.height, LARGEST);
  const scale = Math.max(typeScale, Math.floor(filling * 16) / 16);
  const [wide, high] = [width, height].map((pixels) => Math.floor(pixels / scale / STEP) * STEP) as [number, number];
  return useMemo(() => ({ room: { width: wide, height: high }, scale }), [wide, high, scale]);
}

/** The page's type grows on a large screen, for a projector and in Present mode, and the picture grows with it. */
function useTypeScale(): number {
  const theme = usePreferences((state) => state.theme);
  const isPresenting = useView((state) => state.presenting);
  const [scale, setScale] = useState(1);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the theme and Present mode change the size of the type.
  useEffect(() => {
    const update = (): void =>
      setScale(Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1);
    // The page sets its attributes in effects of its own, which run after this one.
    const frame = requestAnimationFrame(update);
    addEventListener('resize', update);
    return () => {
      cancelAnimationFrame(frame);
      removeEventListener('resize', update);
    };
  }, [theme, isPresenting]);
  return scale;
}

export interface Camera {
  onMove(event: unknown, viewport: Viewport): void;
  /** Pans as little as it takes to bring an area into sight. */
  reveal(area: Rect): void;
}

/** Shows the scene as it was laid out, and follows the story in a stage that is too small, until the reader moves it. */
export function useCamera(scene: Scene, scale: number): Camera {
  const session = useSession();
  const flow = useReactFlow();
  const stage = useStoreApi();
  const wanted = useStore(session.camera, (state) => state.wanted);
  const isMoved = useStore(session.camera, (state) => state.shown !== undefined);
  const { width, height } = scene;
  const active = scene.boxes.filter(({ isActive }) => isActive);
  const [top, end] =
    active.length === 0 ? [0, 0] : [Math.min(...active.map(({ y }) => y)), Math.max(...active.map(bottom))];
  const left = active.length === 0 ? 0 : Math.min(...active.map(({ x }) => x));
  const far = active.length === 0 ? 0 : Math.max(...active.map(right));
  useEffect(() => {
    if (wanted !== undefined)
      return void flow.setCenter(wanted.x * width, wanted.y * height, { zoom: wanted.zoom * scale });
    if (isMoved) return;
    const { width: wide, height: high, transform } = stage.getState();
    const x = offsetFor(0, left, far, scale, wide, width);
    const y = offsetFor(0, top, end, scale, high, height);
    if (x === transform[0] && y === transform[1] && scale === transform[2]) return;
    void flow.setViewport(
      { x, y, zoom: scale },
      { duration: prefersReducedMotion() || scale !== transform[2] ? 0 : GLIDE_MS, interpolate: 'linear' },
    );
  }, [flow, stage, wanted, isMoved, scale, width, height, left, far, top, end]);
  const remember = ({ x, y, zoom }: Viewport): void => {
    const { width: wide, height: high } = stage.getState();
    const hasMoved = Math.abs(x) > 3 || Math.abs(y) > 3 || Math.abs(zoom / scale - 1) > 0.01;
    const middle = { x: (wide / 2 - x) / zoom / width, y: (high / 2 - y) / zoom / height };
    session.camera.setState({ shown: hasMoved ? { ...middle, zoom: zoom / scale } : undefined }, true);
  };
  return {
    // Following the story is no move of the reader's. It has no event, and does not zoom.
    onMove: (event, viewport) => {
      if (event !== null || (wanted === undefined && Math.abs(viewport.zoom / scale - 1) > 0.01)) remember(viewport);
    },
    reveal(area) {
      const {
        width: wide,
        height: high,
        transform: [x, y, zoom],
      } = stage.getState();
      const to = {
        x: offsetFor(x, area.x, right(area), zoom, wide, width),
        y: offsetFor(y, area.y, bottom(area), zoom, high, height),
        zoom,
      };
      if (to.x === x && to.y === y) return;
      void flow.setViewport(to);
      remember(to);
    },
  };
}

/** The offset nearest to `offset` at which a stretch of the scene is in sight; its beginning if not all of it fits. */
function offsetFor(offset: number, from: number, to: number, zoom: number, room: number, whole: number): number {
  if (room === 0 || whole * zoom <= room + 1) return offset;
  const nearest = Math.max(Math.min(offset, room - (to + MARGIN) * zoom), -(from - MARGIN) * zoom);
  return Math.round(clamp(nearest, room - whole * zoom, 0));
}
