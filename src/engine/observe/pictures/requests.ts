import type { PastRequest, RequestFilter } from '../../../model/pictures/past.ts';
import { TERMINAL } from '../../inputs/users/request.ts';
import { serviceOnWay } from '../../inputs/users/served.ts';
import type { Request } from '../../inputs/users/state.ts';
import type { Inspected } from './inspected.ts';

const BODY_LENGTH = 120;

export function pastRequests(
  { inputs }: Inspected,
  { users, ofProgramsBut, namespace, pod, most, withCalls }: RequestFilter,
): PastRequest[] {
  if (inputs.users === undefined) return [];
  const { over, underWay, users: senders } = inputs.users;
  const names = new Map(senders.map(({ id, name }) => [id, name]));
  const isWanted = (request: Request): boolean => {
    const answerer = (request.inner ?? request).endpoint?.pod;
    return (
      request.outer === undefined &&
      (request.users !== TERMINAL || request.script?.sent !== undefined) &&
      (ofProgramsBut === undefined ||
        (request.script !== undefined && !request.script.waiting && !ofProgramsBut.includes(request.target.sender))) &&
      (users === undefined || (request.call === undefined && names.get(request.users) === users)) &&
      (pod === undefined || answerer === pod) &&
      (namespace === undefined || [request.target.sender, answerer].some((key) => key?.startsWith(`Pod/${namespace}/`)))
    );
  };
  // A request whose packet was lost is shown at once, and not when its sender gives up.
  const newest = [...over.values(), ...[...underWay.values()].filter(({ isLost }) => isLost)]
    .filter(isWanted)
    .sort(byId)
    .slice(-most);
  const all = withCalls ? [...newest, ...latestCalls(newest).slice(-most)].sort(byId) : newest;
  return all.map((request) => summaryOf(request, names.get(request.users) ?? ''));
}

const byId = (one: Request, other: Request): number => one.id - other.id;

function latestCalls(requests: readonly Request[]): Request[] {
  const callsOf = (request: Request): Request[] =>
    ((request.inner ?? request).calls ?? []).flatMap((call) => [call, ...callsOf(call)]);
  const wayOf = ({ target, endpoint }: Request): string => `${target.sender} ${target.host} ${endpoint?.address}`;
  return [...new Map(requests.flatMap(callsOf).map((call) => [wayOf(call), call])).values()].sort(byId);
}

function summaryOf(request: Request, users: string): PastRequest {
  const { id, sentAt, target, way, packet, isKept = false, lookUp, end, status, body, inner } = request;
  const { endpoint } = inner ?? request;
  return {
    id,
    users,
    sender: target.sender,
    sentAt,
    host: target.host,
    port: target.portThen ?? target.port,
    path: target.path,
    places: way.hops.map(({ place }) => place),
    isKept,
    lookUp,
    service: serviceOnWay(request),
    names: target.question?.names,
    address: packet.destination,
    lastPort: way.hops.at(-1)?.goes.port,
    isTls: (target.sent ?? request.script?.sent)?.tls !== undefined,
    endpoint: endpoint?.address,
    pod: endpoint?.pod || undefined,
    end: end ?? 'lost',
    status: status ?? undefined,
    body: (body ?? (request.forDisplay || inner?.forDisplay))?.slice(0, BODY_LENGTH),
    failure: inner?.failure ?? request.failure,
  };
}
