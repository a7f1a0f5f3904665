import type { Situation } from '../../../scene/kit/scene.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';

/** Carries the scene's situation from the picture to the band, and an idea's title to the breadcrumb. */
export const situationStore = perSession(() => createImmerStore<Partial<Situation> & { readonly title?: string }>({}));
