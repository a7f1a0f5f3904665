import { illustration, type Staging } from '../../../scene/kit/staging.ts';

/** How Present mode stages its views. Where everything is allowed, a fault leads to the list of findings. */
export const onWall = (allowed: readonly string[] = [], ...more: readonly Staging[]): Staging =>
  illustration(
    allowed,
    { parts: { history: true, repairs: !allowed.includes('*') }, room: { distance: 'far', fit: 'crop' } },
    ...more,
  );
