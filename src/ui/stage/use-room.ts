/** How large the scene is shown. */
import { useEffect, useMemo, useState } from 'react';
import type { Size } from '../../scene/kit/geometry.ts';
import { usePreferences, useView } from '../session/selectors.ts';

/** On a screen of 1280 × 720, Present mode shows a scene's smallest type with 20 px. */
const PRESENTED = 1.67;
/** The room is a multiple of this, so that a stage that changes by a pixel is not laid out again. */
const STEP = 4;

export interface Room {
  readonly room: Size;
  /** The size of one of its pixels on the screen. */
  readonly scale: number;
}

/** The room that a view gets. */
export function useRoom({ width, height }: Size): Room {
  const scale = useTypeScale();
  const stepped = (pixels: number): number => Math.floor(pixels / scale / STEP) * STEP;
  const [wide, high] = [stepped(width), stepped(height)];
  return useMemo(() => ({ room: { width: wide, height: high }, scale }), [wide, high, scale]);
}

/** The page's type grows on a large screen, for a projector and in Present mode, and the picture grows with it. */
function useTypeScale(): number {
  const theme = usePreferences((state) => state.theme);
  const isPresenting = useView((state) => state.presenting);
  const [scale, setScale] = useState(1);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the theme changes the size of the type.
  useEffect(() => {
    const update = (): void =>
      setScale(
        isPresenting
          ? Math.max(1, PRESENTED * Math.min(innerWidth / 1280, innerHeight / 720))
          : Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1,
      );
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
