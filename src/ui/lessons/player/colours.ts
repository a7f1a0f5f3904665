/** The colours that the apps have had in a lesson or on a detour. They keep them when other apps come and go. */
import { Apps, type KeptColours } from '../../../scene/kit/apps.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { lessonStore } from './store.ts';

export const colourStore = perSession(
  () => createImmerStore<{ readonly colours?: KeptColours }>({}),
  (session) => void lessonStore(session).subscribe((now, before) => now.id !== before.id && forgetColours(session)),
);

export function forgetColours(session: Session): void {
  colourStore(session).setState({ colours: undefined });
}

/** Adds those of the apps that are shown now. */
export function keepColours(session: Session): void {
  const { mirror, view } = session;
  const store = colourStore(session);
  const kept = store.getState().colours;
  const { colours } = new Apps(view.getState().narrow?.(mirror) ?? mirror, undefined, { colours: kept });
  if (Object.entries(colours).some(([name, colour]) => kept?.[name] !== colour))
    store.setState({ colours: { ...kept, ...colours } });
}
