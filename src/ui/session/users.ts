import type { Service } from '../../model/api/generated/types.ts';
import type { UsersSpec, UsersView } from '../../model/cluster.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { ANY_NODE, WITH_CALLS } from '../../model/views/users.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import { attempt } from './cluster.ts';
import { playUnlessPaused } from './reader-pause.ts';
import { useMirror } from './selectors.ts';
import type { Session } from './session.ts';

/** Enough to see shares, few enough to follow one with the eye. */
export const PER_SECOND = 10;

export const useUsers = (): readonly UsersView[] => useMirror('users', (mirror) => mirror.users);

/** From where a Service is asked unless somebody says: from outside where it has a port there, else from a node that is up. */
export function senderFor(mirror: Mirror, service: string): string {
  if (!service.startsWith('Service/')) return 'outside';
  const { type, ports = [] } = mirror.object<Service>(service)?.spec ?? {};
  const isOpen = type === 'LoadBalancer' || ports.some(({ nodePort }) => nodePort !== undefined);
  return isOpen ? 'outside' : ANY_NODE;
}

/** Users begin to ask a Service, or an address. */
export function letUsersIn(
  session: Session,
  service: string,
  how: Omit<UsersSpec, 'to'> = { perSecond: PER_SECOND },
): void {
  const { from = senderFor(session.mirror, service), via = ANY_NODE, ...rest } = how;
  void attempt(session, {
    act: 'ask',
    users: { to: service, via, ...rest, ...(from !== 'outside' && { from }) },
  });
  // A lesson keeps the clock still between its stops. Elsewhere only the reader pauses it.
  if (session.view.getState().ledBy) playUnlessPaused(session);
}

export const sendUsersAway = (session: Session): void => void attempt(session, { act: 'stopAsking' });

/** The users begin again, with another assumption about these calls between apps. */
export function switchCalls(session: Session, ids: readonly string[], isOn: boolean): void {
  const { spec } = mainUsers(session.mirror.users) ?? {};
  if (spec === undefined) return;
  const callSwitches = { ...spec.callSwitches, ...Object.fromEntries(ids.map((id) => [id, isOn])) };
  letUsersIn(session, spec.to, { from: 'outside', ...spec, ...WITH_CALLS, callSwitches });
}
