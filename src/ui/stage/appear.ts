import { prefersReducedMotion } from '../../client/client.ts';
import { DURATION_MS } from '../../scene/kit/scales.ts';

/** Keeps a caption or a line out of sight until a moment of real time. */
export function appear(element: Element | null, at = 0): void {
  const delay = at - performance.now() - DURATION_MS.quick;
  if (delay > 0 && !prefersReducedMotion())
    element?.animate({ opacity: [0, 1] }, { delay, duration: DURATION_MS.quick, fill: 'backwards' });
}

/** A glide begins when it is rendered, which on a slow computer is long after it was planned. */
export function appearAfterGlide(element: Element | null, glide: number | undefined): void {
  if (glide !== undefined) appear(element, performance.now() + DURATION_MS.slow);
}
