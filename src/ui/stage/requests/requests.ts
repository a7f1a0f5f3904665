import { colour } from '../../kit/colours.ts';
import { endsOf } from '../../session/request-ends.ts';
import type { Session } from '../../session/session.ts';
import { entryOf, mainUsers } from '../../session/users.ts';
import { pathOf, pointAt } from '../geometry.ts';
import type { Layout } from '../layout/types.ts';
import { type Scene, toScreen } from '../messages/screen.ts';
import { drawShape } from '../messages/shapes.ts';
import { strandsOf } from './strands.ts';

/** When time runs faster, a request is over before it can be seen. */
const SLOW = 0.05;

/** Whether a request is on its way, slowly enough to be seen there. */
export const isRequestSeen = (session: Session): boolean =>
  session.playback.getState().rate <= SLOW &&
  mainUsers(session.mirror.users)?.inFlight.some(({ hops }) => (hops.at(-1)?.at ?? 0) > session.mirror.now) === true;

/** Draws each request where it is on its strand; true while one moves. */
export function paintRequests(
  session: Session,
  context: CanvasRenderingContext2D,
  scene: Scene,
  layout: Layout,
  now: number,
): boolean {
  if (scene.isStill || !isRequestSeen(session)) return false;
  const users = mainUsers(session.mirror.users);
  const entry = entryOf(session.mirror, users);
  const strands = strandsOf(session, layout, entry, endsOf(session.mirror, users));
  for (const { hops, endpoint } of users?.inFlight ?? []) {
    const strand = strands.find(({ ends }) => ends.some((end) => end.endpoint === endpoint));
    const next = hops.findIndex(({ at }) => at > now);
    if (strand === undefined || next <= 0) continue;
    const path = pathOf(strand.points);
    const [from, to] = [hops[next - 1]!, hops[next]!];
    const shareAt = (place: string): number =>
      place === 'outside' ? 0 : place === entry ? path.lengths[1]! / path.length : 1;
    const [start, end] = [shareAt(from.place), shareAt(to.place)];
    const at = toScreen(pointAt(path, start + ((end - start) * (now - from.at)) / (to.at - from.at)), scene.transform);
    drawShape(context, end < start ? 'ring' : 'disc', at, 5 * scene.transform[2], colour('var(--ink)'), false);
  }
  return session.playback.getState().rate > 0;
}
