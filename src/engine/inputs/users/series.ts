/** What users have got in each second, for charts. Only requests write to it, so it costs nothing without them. */
import type { EndpointSlice } from '../../../model/api/generated/types.ts';
import { NO_LOAD } from '../../../model/pictures/load.ts';
import type { Site } from '../../packets/site.ts';
import { wantedBy } from '../../packets/target.ts';
import { isServed } from './counting.ts';
import type { Request, Series, Users, UsersState } from './state.ts';

const SECONDS_KEPT = 600;

/** `namespace/name` of the Service that they ask for, also by its name in DNS. */
export function serviceOf({ script, spec }: Users): string | undefined {
  if (script) return script.service;
  const { service, host } = wantedBy(spec);
  const [name, namespace = spec.from?.split('/')[1] ?? 'default'] = host.split('.');
  return service?.join('/') ?? `${namespace}/${name}`;
}

function readyOf(users: Users, site: Site): number | undefined {
  const [namespace, name] = serviceOf(users)?.split('/') ?? [];
  if (name === undefined) return undefined;
  const slices = (site.list('EndpointSlice', namespace) as EndpointSlice[]).filter(
    ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name,
  );
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  return slices.length > 0 ? endpoints.filter(({ conditions }) => conditions?.ready !== false).length : undefined;
}

/** The present second of these users, to count on. */
export function secondOfSeries(users: Users, site: Site): Series['points'][number] {
  const at = Math.floor(site.kernel.now / 1000) * 1000;
  users.forDisplay ??= { points: [], formerIds: [] };
  const { points } = users.forDisplay;
  const last = points.at(-1);
  if (last?.at === at) return last;
  // Copies of the cluster share what is frozen.
  Object.freeze(last);
  const ready = readyOf(users, site);
  const point = { at, ...NO_LOAD, ...(ready !== undefined && { ready }) };
  if (points.push(point) > SECONDS_KEPT) points.shift();
  return point;
}

/** Counts the end of a user's request, also if its users have begun anew since it was sent. */
export function countInSeries({ users: all }: UsersState, site: Site, request: Request): void {
  const users = all.find(({ id, forDisplay }) => id === request.users || forDisplay?.formerIds.includes(request.users));
  if (users === undefined) return;
  const point = secondOfSeries(users, site);
  point[isServed(request) ? 'answered' : 'unanswered']++;
  if (request.end === 'refused') return;
  const ms = site.kernel.now - (request.attempt?.firstAt ?? request.sentAt);
  point.waits++;
  point.waitedMs += ms;
  point.slowestMs = Math.max(point.slowestMs, ms);
}
