import type { Session } from '../../session/session.ts';
import { tellSince } from '../../session/story.ts';

/** What has happened in the first run before it is shown is not told. */
export function skipSetUp(session: Session): void {
  const { mirror } = session;
  const stop = mirror.subscribe('place', () => {
    if (mirror.run <= 0) return;
    stop();
    tellSince(session, mirror.now);
  });
}
