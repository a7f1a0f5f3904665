import lesson from '../../../lessons/first-visit.yaml?lesson';
import type { Stop } from '../../../model/lessons/lesson.ts';
import { prefersReducedMotion } from '../../../worker/client.ts';
import type { Session } from '../../session/session.ts';
import { call } from '../lesson/store.ts';

/** Deploys the web app of the lesson "When a node dies", with its users, as one story. */
export async function deployWebApp(session: Session): Promise<void> {
  const stop = lesson.stops.find((one) => one.do !== undefined) as Stop;
  const stopData = { stop, names: {}, files: lesson.files ?? {} };
  const done = call(session, 'act', { stopData, isStill: prefersReducedMotion() });
  await done.catch(({ message }: Error) => session.view.setState({ refusal: { act: 'apply', message } }));
}
