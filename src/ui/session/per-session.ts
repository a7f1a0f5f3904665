import type { Session } from './session.ts';

/**
 * Declares state that a feature keeps for each session. The returned function creates it on first use, so a feature
 * that is loaded late needs no place in `createSession`. `start` runs once after that, and may already use the state.
 */
export function perSession<State extends object>(
  create: (session: Session) => State,
  start?: (session: Session) => void,
): (session: Session) => State {
  const states = new WeakMap<Session, State>();
  return (session) => {
    let state = states.get(session);
    if (state === undefined) {
      state = create(session);
      states.set(session, state);
      start?.(session);
    }
    return state;
  };
}
