import type { Mirror } from '../../mirror/mirror.ts';
import { callId } from '../../model/apps/calls.ts';
import type { UsersView } from '../../model/cluster.ts';
import { isSelectedBy } from '../../model/objects/relations.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import type { AppLine } from './line.ts';

const ORDER = ['cause', 'users', 'fails', 'waits', 'starts', 'blocked'] as const;

/** While users fail, only a fault on the path of their requests comes before the line that says so. */
export function mostImportantFirst(lines: readonly AppLine[], mirror: Mirror): AppLine[] {
  const isAbout = ({ name }: UsersView, { of, state }: AppLine): boolean => of === `users ${name}` && state === 'fails';
  const failing = mirror.users.filter((users) => !users.isScript && lines.some((line) => isAbout(users, line)));
  const paths = failing.map((users) => failingPath(users, mirror));
  const ranks = lines.map((line) => {
    if (failing.some((users) => isAbout(users, line))) return 'users';
    return line.state === 'fails' && paths.some((includes) => includes(line.of)) ? 'cause' : line.state;
  });
  return ORDER.flatMap((rank) => lines.filter((_, i) => ranks[i] === rank));
}

/** Tells whether failing requests pass a Service, a workload or a call. */
function failingPath(users: UsersView, mirror: Mirror): (id: string) => boolean {
  const { service, route, served, failure, endpoints, calls = [] } = users;
  const failedCalls = calls.filter(({ lately }) => lately.failed > 0);
  const isRefused = failure?.because === 'rejected' || failure?.because === 'no-backend';
  const named = [
    service,
    served?.failingCall,
    isRefused && `Service/${failure.service}`,
    ...failedCalls.map(({ to }) => to),
  ];
  // Users who call an address or a route name no Service.
  const pods = service ? [] : endpoints.flatMap(({ pod, lately }) => (pod && unansweredOf(lately) > 0 ? pod : []));
  const services = mirror
    .keysOfKind('Service')
    .filter((key) => named.includes(key) || pods.some((pod) => isBehind(key, pod, mirror)));
  return (id) =>
    failedCalls.some(({ from, to }) => id === callId(from, to)) ||
    services.some((key) => id === key || (route && id === callId(route, key)) || isBehind(key, id, mirror));
}

function isBehind(serviceKey: string, key: string, mirror: Mirror): boolean {
  const service = mirror.object(serviceKey);
  const object = mirror.object(key);
  return service !== undefined && object !== undefined && isSelectedBy(object, service);
}
