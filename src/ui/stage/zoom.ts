import { perSession } from '../session/per-session.ts';

/** What the zoom buttons do. They are shown before the picture, which fills this in. */
export const zoomOf = perSession((): { zoomIn?(): unknown; zoomOut?(): unknown } => ({}));
