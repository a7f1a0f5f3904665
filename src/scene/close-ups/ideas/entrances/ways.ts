/** The three ways into a Service, whether each exists, and who tries it. */

import type { Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import type { UsersView } from '../../../../model/views/users.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { callerFor } from '../../../kit/sheet/traffic.ts';

export const WAYS = ['inside', 'node', 'internet'] as const;
export type WayName = (typeof WAYS)[number];

export interface Way {
  readonly name: WayName;
  /** The address or port that it has. Without one it is shut, or pending. */
  readonly address?: string;
  readonly isPending: boolean;
  readonly users?: UsersView;
  readonly requests: readonly PastRequest[];
}

const CLOUD = 'cloud';
const PER_SECOND = 0.4;

export const hasCloud = ({ state }: Sheet): boolean => state.component(`cloud@${CLOUD}`) !== undefined;
export const isHeadless = ({ spec }: Service): boolean => spec?.clusterIP === 'None';

export function isOpen({ address, requests }: Way): boolean {
  const last = requests.at(-1);
  // A request that was sent before the gate opened says nothing about it.
  const isFailing = last !== undefined && last.status === undefined && last.failure?.because !== 'no-address';
  return address !== undefined && !isFailing;
}

/** A headless Service has only its name. */
export const urlOf = ({ metadata: { name, namespace }, spec }: Service): string => {
  const { port, targetPort } = spec?.ports?.[0] ?? {};
  return `http://${name}.${namespace}:${typeof targetPort === 'number' ? targetPort : (port ?? 80)}`;
};

export const usersOf = ({ state }: Sheet, service: Service): UsersView[] =>
  state.users.filter((one) => one.isAsking && (one.service === keyIn(service) || one.spec.to === urlOf(service)));

export function waysOf(sheet: Sheet, service: Service): Way[] {
  const { spec, status } = service;
  const [balancer] = spec?.type === 'LoadBalancer' ? (status?.loadBalancer?.ingress ?? []) : [];
  const addresses = {
    inside: spec?.clusterIP,
    node: spec?.ports?.[0]?.nodePort?.toString(),
    internet: balancer?.ip ?? balancer?.hostname,
  };
  const wayOf = ({ spec: { from = 'outside', via } }: UsersView): WayName =>
    from !== 'outside'
      ? 'inside'
      : via === CLOUD || (via === undefined && balancer !== undefined)
        ? 'internet'
        : 'node';
  const all = usersOf(sheet, service);
  return WAYS.map((name) => {
    const users = all.find((one) => wayOf(one) === name);
    return {
      name,
      users,
      address: addresses[name],
      isPending: name === 'internet' && spec?.type === 'LoadBalancer' && balancer === undefined,
      requests: (users && sheet.ask('requests', { users: users.name, most: 6 })) ?? [],
    };
  });
}

/** Starts somebody at each way. */
export function tryingAll(sheet: Sheet, service: Service): Act[] {
  const key = keyIn(service);
  const outside = (name: WayName, via: string | undefined): Act => ({
    act: 'ask',
    users: { name, to: key, via, perSecond: PER_SECOND },
  });
  const to = isHeadless(service) ? urlOf(service) : key;
  return [
    { act: 'ask', users: { name: 'inside', from: callerFor(sheet, key), to, perSecond: PER_SECOND } },
    outside('node', workersOf(sheet)[0]),
    ...(hasCloud(sheet)
      ? [outside('internet', CLOUD)]
      : service.status?.loadBalancer?.ingress
        ? [outside('internet', undefined)]
        : []),
  ];
}
