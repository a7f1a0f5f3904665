import type { Session } from './session.ts';
import type { Direction } from './view-state.ts';

export type { Direction };

/** Takes the place of what was asked before; `{}` gives the diagram back to the story. */
export const direct = (session: Session, wanted: Direction): void => session.direction.setState(wanted, true);
