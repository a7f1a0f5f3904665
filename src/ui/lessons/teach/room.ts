import type { TeacherState } from '../../../classroom/teacher.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { stored } from '../../kit/stored.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

/** The class that this page teaches; `name` is undefined while there is none. */
export interface Room {
  readonly name?: string;
  /** Empty for that of the page's own server. */
  readonly broker: string;
  readonly state: TeacherState;
  readonly students: number;
  readonly hasSeenForgery: boolean;
}

export const roomStore = perSession(() =>
  createImmerStore<Room>({ broker: '', state: 'calling', students: 0, hasSeenForgery: false }),
);

/** Under this key a tab keeps its broker while it teaches. */
export const TEACHING = 'orrery.teaching';

/** Signatures and MQTT are loaded with the first class. */
export const loadTeaching = () => import('./teaching.ts');

/** Goes on with the class that this tab taught before it was reloaded. */
export function resumeClass(session: Session): void {
  const broker = stored('sessionStorage', TEACHING);
  if (broker !== undefined) void loadTeaching().then(({ startClass }) => startClass(session, broker));
}
