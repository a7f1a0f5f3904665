/** From a request's first packet, through its name server, to the process that accepts it. */
import type { Packet, Way } from '../../../model/views/packet.ts';
import { CLOUD_HOST } from '../../api/client/cloud-api.ts';
import { NODE_NAME_SERVER } from '../../os/network/outside-names.ts';
import { USUAL_RESOLVER } from '../../os/network/resolver.ts';
import { outageAt } from '../../packets/cloud-network.ts';
import { askReplica } from '../../packets/dns-work.ts';
import { askOutside, type Question } from '../../packets/name-server.ts';
import { isServing, serverAt, withOomKill } from '../../packets/servers.ts';
import type { Target } from '../../packets/target.ts';
import { trackAlong } from '../../packets/tracking.ts';
import { endpointOf, machineOf, openAgain, openWay, travel } from '../../packets/way.ts';
import { OUTSIDE } from '../../packets/wires.ts';
import { keepConnection, usableConnection } from './connections.ts';
import { countEndpoint } from './counting.ts';
import { clientOf, later, lose, refuse, unlost, usersOf } from './delays.ts';
import { arrivedAs, changed, isLookUp, placesOf } from './request.ts';
import type { Runner } from './runner.ts';
import type { Client, Request } from './state.ts';

/** The world outside takes so long to say an address. */
const FORWARD_MS = 20;

/** Sends a request over a connection that its client has kept, or else over a new one. */
export function sendAs(runner: Runner, client: Client, request: Request): void {
  const { known } = client;
  const connection = usableConnection(runner.kernel, client, request.slot ?? 0);
  if (connection !== null) {
    const { way, server, endpoint, packet } = connection;
    const kept = changed(request, { way, server, endpoint, packet, isOpen: true, isKept: true });
    const users = usersOf(runner, kept);
    if (users) countEndpoint(users, kept, 'sent');
    send(runner, kept);
  } else if (known !== undefined && known.until > runner.now)
    goOnByName(runner, changed(request, { lookUp: known.lookUp }));
  else begin(runner, request);
}

export function begin(runner: Runner, request: Request): void {
  const { question } = request.target;
  if (question?.server !== NODE_NAME_SERVER) send(runner, request);
  else later(runner, 'named', FORWARD_MS, changed(request, { lookUp: askOutside(question) }));
}

/** Sends the first packet of a connection, or the request itself over one that is open. */
export function send(runner: Runner, request: Request): void {
  const { kernel } = runner;
  const { target, packet, tries, isOpen } = request;
  if (isOpen) {
    const outage = target.first === CLOUD_HOST ? outageAt(kernel, packet.destination) : undefined;
    const ms = outage ?? travel(kernel, placesOf(request));
    if (typeof ms !== 'number') lose(runner, request, ms);
    else if (isLookUp(request)) connect(runner, request, ms);
    else later(runner, 'serve', ms, request);
    return;
  }
  const sinceMs = kernel.now - request.beganAt;
  const way =
    tries === 1
      ? openWay(runner.site, packet, target.from, target.first)
      : openAgain(runner.site, packet, target.from, target.first, request.way, sinceMs);
  const ms = (way.hops.at(-1)?.afterMs ?? sinceMs) - sinceMs;
  const went =
    target.portThen !== undefined && isLookUp(request) ? changed(request, { way }) : named(runner, request, way);
  if (way.obstacle === undefined) connect(runner, went, ms);
  else if (way.obstacle.because === 'rejected' && (!way.obstacle.isUntold || isBesideUsers(runner, went)))
    refuse(runner, went, way.obstacle, ms);
  else lose(runner, went, way.obstacle);
}

/**
 * Whether the laptop asks while users outside do. They have its address only in the model, so they must not use up the
 * refusals that a node may send to it.
 */
function isBesideUsers(runner: Runner, request: Request): boolean {
  if (request.target.from !== OUTSIDE || usersOf(runner, request) !== undefined) return false;
  return runner.usersState.users.some(({ isAsking, spec }) => isAsking && (spec.from ?? OUTSIDE) === OUTSIDE);
}

/** Notes its way, and who is to answer, once that is known. */
function named(runner: Runner, request: Request, way: Way): Request {
  const endpoint = endpointOf(runner.kernel, way) ?? null;
  if (endpoint?.address === request.endpoint?.address) return changed(request, { way });
  const named = changed(request, { way, endpoint });
  const users = usersOf(runner, request);
  if (users === undefined) return named;
  for (const what of request.isLost ? (['sent', 'lost'] as const) : (['sent'] as const)) {
    countEndpoint(users, request, what, -1);
    countEndpoint(users, named, what);
  }
  return named;
}

/** The packet has come to where it was to go: does anybody take it? */
function connect(runner: Runner, request: Request, ms: number): void {
  const machine = machineOf(request.way);
  const { destination: address, port } = arrivedAs(request);
  const isName = isLookUp(request);
  const server = serverAt(
    runner.kernel,
    machine,
    address,
    port,
    isName ? undefined : request.target.transport,
    request.target.isLoopback,
  );
  if (server === undefined) {
    refuse(
      runner,
      request,
      withOomKill(runner.kernel, { because: 'nobody-listens', machine, address, port } as const),
      ms,
    );
    return;
  }
  const { packet, target } = request;
  const client = clientOf(runner, request);
  if (client?.spec.keepAlive && !(isName && target.portThen !== undefined))
    keepConnection(runner.kernel, client, request, server);
  if (isName) lookUp(runner, unlost(runner, request), machine, ms, server);
  // There, back, and there again with the request itself; a datagram needs no handshake.
  else
    later(
      runner,
      'serve',
      (packet.protocol === 'udp' ? 1 : 3) * ms,
      unlost(runner, changed(request, { server, isOpen: true, until: request.openUntil ?? request.until })),
    );
}

/** A name server has got the question. Each name of the search list is a question of its own. */
function lookUp(runner: Runner, request: Request, machine: string, ms: number, server: string): void {
  const { question, portThen } = request.target as Target & { question: Question };
  const asked = askReplica(runner.kernel, machine, question, arrivedAs(request), portThen !== undefined);
  if (asked === undefined) {
    refuse(runner, request, { because: 'nobody-listens', machine, address: question.server, port: 53 }, ms);
    return;
  }
  const { answer, waitMs } = asked;
  const tookMs = (2 * ms + waitMs) * (answer?.queries ?? 0) + (answer?.isForwarded ? FORWARD_MS : 0);
  const isLate = waitMs >= (question.options ?? USUAL_RESOLVER).timeoutMs;
  if (answer === undefined || isLate || (waitMs > 0 && runner.now + tookMs > request.until)) {
    // It asks again from the same socket, and so the same replica.
    lose(runner, changed(request, { isOpen: true }), { because: 'dns-busy', machine });
    return;
  }
  // The resolver opens a new socket for each name.
  if (answer.queries > 1 && !request.isKept) trackAlong(runner.kernel, request.way, request.packet, answer.queries - 1);
  later(
    runner,
    'named',
    tookMs,
    waitMs > 0 ? { ...request, lookUp: answer, server, isSlow: true } : changed(request, { lookUp: answer }),
  );
}

/** A replica that has kept a query waiting may have ended meanwhile. */
export function takeName(runner: Runner, asked: Request): void {
  const { isSlow } = asked;
  const request = isSlow ? { ...asked, isSlow: undefined } : asked;
  const machine = machineOf(request.way);
  if (!isSlow || isServing(runner.kernel, machine, request.server)) goOnByName(runner, request);
  else lose(runner, changed(request, { lookUp: undefined, isOpen: true }), { because: 'dns-busy', machine });
}

/** The name is known: on to the address. */
export function goOnByName(runner: Runner, request: Request): void {
  const { target, lookUp, packet } = request;
  const [destination] = lookUp?.records ?? [];
  const users = usersOf(runner, request);
  if (users?.spec.keepsNames && lookUp?.queries)
    users.known = { lookUp: { ...lookUp, queries: 0 }, until: runner.kernel.now + lookUp.ttl * 1000 };
  if (target.portThen === undefined) runner.finish(changed(request, { end: 'answered' }));
  else if (destination === undefined) {
    runner.finish(changed(request, { end: 'refused', failure: { because: 'no-name', name: target.host } }));
  } else {
    const http: Packet = { ...packet, protocol: target.transport ?? 'tcp', destination, port: target.portThen };
    send(
      runner,
      changed(request, { packet: http, way: { hops: [] }, isOpen: false, tries: 1, beganAt: runner.kernel.now }),
    );
  }
}
