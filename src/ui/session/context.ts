import { createContext, use } from 'react';
import type { Session } from './session.ts';

/** Gives a session to the components below it. One page may have several. */
export const SessionContext = createContext<Session | undefined>(undefined);

/** The session of the nearest `SessionContext`. */
export function useSession(): Session {
  const session = use(SessionContext);
  if (session === undefined) throw new Error('This component shows a cluster, but has no SessionContext above it.');
  return session;
}
