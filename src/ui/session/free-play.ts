import type { Staging } from '../../scene/kit/staging.ts';

/** How free play stages its views. */
export const FREE_PLAY: Staging = { parts: { street: false, smallPrint: true }, room: { isSteady: true } };
