import type { Hop, Packet } from '../../../model/views/packet.ts';
import type { ApiResponse } from '../../api/client/messages.ts';
import type { Message } from '../../kernel/types.ts';
import { CONNECT_ONLY, NO_ANSWER } from '../../os/shell/network.ts';
import type { Asked } from '../../packets/servers.ts';
import type { Target } from '../../packets/target.ts';
import { FIRST_PORT, type Request, type Users, type UsersState } from './state.ts';

const LAST_PORT = 60_999;

/** In place of the id of some users, for a request that only tests whether something answers. */
export const TESTER = -1;
/** The same for a request from the terminal of the laptop or of a node. */
export const TERMINAL = -2;

/** Added to the id of a benchmark's request when it goes to an API server, which tells it from a machine's own. */
export const API_REQUEST_IDS = 2 ** 48;

/** A request before its first packet is sent. Without `users` nobody counts it. */
export function newRequest(
  usersState: UsersState,
  users: Users | undefined,
  target: Target,
  now: number,
  patienceMs: number,
): Request {
  const { source, destination, port, question } = target;
  const id = usersState.nextId++;
  const sourcePort = users ? nextPort(users) : FIRST_PORT + (id % (LAST_PORT - FIRST_PORT));
  return {
    id,
    users: users?.id ?? 0,
    sentAt: now,
    until: now + patienceMs,
    target,
    packet: { protocol: question ? 'udp' : (target.transport ?? 'tcp'), source, sourcePort, destination, port },
    way: { hops: [] },
    isOpen: false,
    isKept: false,
    tries: 1,
    beganAt: now,
    endpoint: null,
    server: '',
    isLost: false,
    // Present from the start: a copy that gains a field takes many times as long. Null, for a snapshot keeps it.
    servedAt: null,
    status: null,
    end: null,
    endsAt: null,
    // The same for those that a snapshot need not keep.
    lookUp: undefined,
    failure: undefined,
    forDisplay: undefined,
    call: undefined,
    calls: undefined,
    openCalls: undefined,
    madeCalls: undefined,
  };
}

/**
 * A copy with changes. Each spread gives its result another hidden class, which slows down all code that reads a request,
 * so the usual request is written out. Digests depend on the order of the fields, which is that of `newRequest`.
 */
export function changed(old: Request, changes: Partial<Request>): Request {
  const { outer, inner, script, attempt, benchmark, slot, openUntil, body, headers, isSlow, slowedBy } = old;
  const rare = outer ?? inner ?? script ?? attempt ?? benchmark ?? slot ?? openUntil ?? body ?? headers ?? slowedBy;
  if ((rare ?? isSlow) !== undefined) return { ...old, ...changes };
  const copy: Request = {
    id: old.id,
    users: old.users,
    sentAt: old.sentAt,
    until: old.until,
    target: old.target,
    packet: old.packet,
    way: old.way,
    isOpen: old.isOpen,
    isKept: old.isKept,
    tries: old.tries,
    beganAt: old.beganAt,
    endpoint: old.endpoint,
    server: old.server,
    isLost: old.isLost,
    servedAt: old.servedAt,
    status: old.status,
    end: old.end,
    endsAt: old.endsAt,
    lookUp: old.lookUp,
    failure: old.failure,
    forDisplay: old.forDisplay,
    call: old.call,
    calls: old.calls,
    openCalls: old.openCalls,
    madeCalls: old.madeCalls,
  };
  return Object.assign(copy, changes);
}

function nextPort(users: Users): number {
  const port = users.nextPort;
  users.nextPort = port === LAST_PORT ? FIRST_PORT : port + 1;
  return port;
}

/** Whether its packet is a question to a name server. */
export const isLookUp = ({ target, lookUp, isKept }: Request): boolean =>
  target.question !== undefined && (target.portThen === undefined || !(isKept || lookUp?.records.length));

/** The packet as the last place of its way has got it. */
export const arrivedAs = ({ way }: Request): Packet => (way.hops.at(-1) as Hop).goes;

/** The request as the process that answers it sees it. */
export function askedBy(request: Request): Asked {
  const { source, sourcePort, port } = arrivedAs(request);
  const { host, path, isLoopback } = request.target;
  const client = `${isLoopback ? '127.0.0.1' : source}:${sourcePort}`;
  // Nothing is known of a call's protocol, so it succeeds when its connection is accepted.
  if (request.call !== undefined) return { host, path, port, client, method: CONNECT_ONLY, isCall: true };
  const asked = { host, path, port, client };
  const sent = request.target.sent ?? request.script?.sent;
  return sent ? { ...sent, ...asked } : asked;
}

/** The places of its way, the sender's first. */
export const placesOf = ({ target, way }: Request): string[] => [target.from, ...way.hops.map(({ place }) => place)];

const isOfScript = ({ script, outer, benchmark }: Request): boolean =>
  outer ? isOfScript(outer) : script !== undefined || benchmark !== undefined;

/** Whether a message is an API server's response to a benchmark's request. */
export const isForBenchmark = (message: Message): message is Message<ApiResponse> =>
  message.body.type === 'apiResponse' && message.body.requestId >= API_REQUEST_IDS && message.to.startsWith('machine@');

/** The request with its answer; only a script and a test read the body, and pictures show it. */
export const answeredWith = (request: Request, status: number, body: string, headers?: Request['headers']): Request =>
  changed(request, {
    status,
    end: status >= 500 || status === NO_ANSWER ? 'failed' : 'answered',
    ...(isOfScript(request) || request.users === TESTER ? { body, ...(headers && { headers }) } : { forDisplay: body }),
  });
