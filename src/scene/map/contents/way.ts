/** How the users' requests reach their Service. */

import { groupBy } from '../../../model/lists.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { entryOf, mainUsers } from '../../../model/traffic/requests.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { workersOf } from '../../kit/sheet/nodes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Parts } from '../parts.ts';
import type { Entrance } from './entrances.ts';
import { firstNodeOf } from './failures.ts';

export interface Way {
  /** The keys of the Services that they reach, the main one first. */
  readonly services: readonly string[];
  /** What they pass on the way to the first of these, from the outside in. */
  readonly entrances: readonly Entrance[];
  /** The nodes whose rules they meet. The proxy of an Ingress or a Gateway sends them to the pods itself. */
  readonly nodes: readonly string[];
  /** A load balancer chooses among the nodes. */
  readonly isBalanced: boolean;
}

const isFromOutsidePods = ({ isAsking, spec }: UsersView): boolean => isAsking && !spec.from?.startsWith('Pod/');

/** Undefined if the users are not drawn. Requests that a pod sends are calls, and begin at that pod. */
export function wayOf(
  sheet: Sheet,
  parts: Parts,
  all: readonly Entrance[],
  requests: readonly PastRequest[],
): Way | undefined {
  const { state } = sheet;
  if (!parts.has('users')) return undefined;
  const main = mainUsers(state.users);
  const askers = state.users.filter(isFromOutsidePods).sort((one, other) => +(other === main) - +(one === main));
  const [first] = askers;
  if (first === undefined) return { services: [], entrances: [], nodes: [], isBalanced: false };
  const byUsers = groupBy(requests, ({ users }) => users);
  const own = ({ name }: UsersView): PastRequest[] =>
    (byUsers.get(name) ?? []).filter(({ sender }) => !sender.startsWith('Pod/'));
  const servicesOf = (users: UsersView): string[] => {
    const routes = routesOf(sheet, users, all, own(users));
    if (routes.length > 0) return routes.map(({ service }) => service);
    return [users.service ?? own(users).at(-1)?.service ?? []].flat();
  };
  const [route] = routesOf(sheet, first, all, own(first));
  const isOutside = (first.spec.from ?? 'outside') === 'outside';
  const passed = all.filter((one) =>
    route
      ? one === route || (one.kind === 'Gateway' && one.service === route.service)
      : isOutside && one.key === one.service && one.key === servicesOf(first)[0],
  );
  const isBalanced = !route && first.entry === 'cloud';
  const entered = own(first).flatMap((request) => firstNodeOf(state, request) ?? []);
  const balanced = entered.length > 0 ? [...new Set(entered)].sort() : workersOf(sheet);
  const direct = route ? [] : [entryOf(state, first) ?? []].flat();
  const hasEntrances = parts.has('entrances') || parts.has('all-objects');
  return {
    services: [...new Set(askers.flatMap(servicesOf))],
    entrances: hasEntrances ? passed.filter((one) => parts.has('entrances') || !one.isNodePort) : [],
    nodes: isBalanced ? balanced : direct,
    isBalanced,
  };
}

/** The rules of an Ingress or an HTTPRoute that their latest requests have matched. */
function routesOf(
  { state, apps }: Sheet,
  { route }: UsersView,
  all: readonly Entrance[],
  requests: readonly PastRequest[],
): Entrance[] {
  const rules = all.filter(({ key }) => key === route);
  const reached = new Set(requests.flatMap(({ pod }) => (pod && state.object(pod) ? (apps.of(pod) ?? []) : [])));
  const blamed = requests.flatMap(({ failure }) =>
    failure?.because === 'no-backend' ? `Service/${failure.service}` : [],
  );
  const taken = rules.filter(({ service }) => blamed.includes(service) || [...reached].includes(apps.of(service)!));
  return taken.length > 0 ? taken : rules.slice(0, 1);
}
