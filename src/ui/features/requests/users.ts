import type { Pod, Service } from '../../../model/api/generated/types.ts';
import type { UsersSpec, UsersView } from '../../../model/cluster.ts';
import { attempt, cluster } from '../../session/cluster.ts';
import { mirror } from '../../session/mirror.ts';
import { useMirror } from '../../session/selectors.ts';

/** Enough to see shares, few enough to follow one with the eye. */
const PER_SECOND = 10;

export const useUsers = (): readonly UsersView[] => useMirror('users', () => mirror.users);

/** Those whom the lower edge of the diagram is about: who asks now, else who was let in last. */
export const mainUsers = (users: readonly UsersView[]): UsersView | undefined =>
  users.find(({ isAsking }) => isAsking) ?? users.findLast(({ isScript }) => !isScript);

const firstOf = (role: string): string | undefined =>
  mirror.machineNames().find((name) => mirror.machine(name)?.role === role);

/** From where a Service is asked unless somebody says: from outside where it has a port there, else from one of the nodes. */
export function senderFor(service: string): string {
  if (!service.startsWith('Service/')) return 'outside';
  const { type, ports = [] } = mirror.object<Service>(service)?.spec ?? {};
  const isOpen = type === 'LoadBalancer' || ports.some(({ nodePort }) => nodePort !== undefined);
  const node = firstOf('worker') ?? firstOf('control-plane');
  return isOpen || node === undefined ? 'outside' : node;
}

/** Users begin to ask a Service, or an address. */
export function letUsersIn(service: string, how: Omit<UsersSpec, 'to'> = { perSecond: PER_SECOND }): void {
  const { from = senderFor(service), ...rest } = how;
  void attempt({ act: 'ask', users: { to: service, ...rest, ...(from !== 'outside' && { from }) } });
  // Nobody can be answered while time stands still.
  cluster().play();
}

export const sendUsersAway = (): void => void attempt({ act: 'stopAsking' });

/** The node where their requests come in, or begin. */
export const entryOf = (users: UsersView | undefined): string | undefined =>
  users?.entry ?? mirror.object<Pod>(users?.spec.from ?? '')?.spec?.nodeName;
