import { CLOUD_HOST } from '../client/cloud-api.ts';
import type { Route } from '../ingress-nginx/routes.ts';
import { DueHeap } from '../kernel/heap.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { nearestTick } from '../kernel/time.ts';
import { outageAt } from '../packets/cloud-network.ts';
import { askNameServer, type Question } from '../packets/name-server.ts';
import type { Hop, Obstacle, Packet } from '../packets/packet.ts';
import { answerOf, isServing, routeAt, serverAt } from '../packets/servers.ts';
import type { Site } from '../packets/site.ts';
import { endpointOf, machineOf, openAgain, openWay, travel } from '../packets/way.ts';
import { isOn } from '../packets/wires.ts';
import type { Due, Request, Users, UsersBook } from './book.ts';
import { countEnd, countEndpoint, countSent } from './counting.ts';
import { countTime } from './latency.ts';
import { type Target, targetOf } from './target.ts';
import type { Failure } from './view.ts';
import { isOpenFor } from './waiting.ts';

/** Ports that connections come from (Linux: ip_local_port_range). */
export const FIRST_PORT = 32_768;
const LAST_PORT = 60_999;
/** A packet that was lost is sent again after a second, then after two, four ... (Linux: TCP_TIMEOUT_INIT). */
const AGAIN_MS = 1_000;
/** A resolver asks again after this (`options timeout`). */
const ASK_AGAIN_MS = 5_000;
/** Whoever finds no address knows it after this. */
const GIVEN_UP_MS = 1;
/** An Ingress controller waits so long for a pod (`proxy-connect-timeout`). */
const RELAY_PATIENCE_MS = 5_000;
/** What a process does for one answer. */
const WORK_MS = 0.75;
const PATIENCE_MS = 5_000;
/** Users who wait look so often whether they can begin. */
const LOOK_AGAIN_MS = 100;
/** So many requests that are over can be looked at. */
const OVER_KEPT = 1_000;

/** Users at work: sends what is to be sent, and takes each request to its end, in virtual time. */
export class Asking {
  private readonly kernel: Kernel;
  private readonly book: UsersBook;
  private readonly site: Site;
  private readonly queue = new DueHeap<Due>();

  constructor(book: UsersBook, site: Site) {
    this.kernel = site.kernel;
    this.book = book;
    this.site = site;
    this.queue.items.push(...book.queue);
    book.queue = this.queue.items;
  }

  /** When something happens next; undefined when nobody asks and nothing is on its way. */
  get nextAt(): number | undefined {
    let next = this.queue.peek()?.dueAt;
    for (const { isAsking, nextAt } of this.book.users)
      if (isAsking && (next === undefined || nextAt < next)) next = nextAt;
    return next;
  }

  /** Does all that is due by now. */
  run(): void {
    const { now } = this.kernel;
    for (const users of this.book.users) while (users.isAsking && users.nextAt <= now) this.ask(users);
    for (let due = this.queue.peek(); due !== undefined && due.dueAt <= now; due = this.queue.peek()) {
      this.queue.pop();
      this.goOn(due);
    }
  }

  private ask(users: Users): void {
    const { now } = this.kernel;
    const { spec, total } = users;
    if (spec.waits && total.sent === 0) {
      users.since = now;
      users.nextAt = now + LOOK_AGAIN_MS;
      if (!isOpenFor(spec, this.site)) return;
    }
    countSent(users, now);
    users.nextAt = nearestTick(users.since + (total.sent * 1_000) / (spec.perSecond ?? 1));
    if (spec.times !== undefined && total.sent >= spec.times) users.isAsking = false;
    const target = targetOf(spec, this.site);
    const isUnsent = 'because' in target;
    const { source, destination, port, question } = isUnsent ? NOWHERE : target;
    const request: Request = {
      id: this.book.nextId++,
      users: users.id,
      sentAt: now,
      until: now + (spec.patienceMs ?? PATIENCE_MS),
      target: isUnsent ? NOWHERE : target,
      packet: { protocol: question ? 'udp' : 'tcp', source, sourcePort: nextPort(users), destination, port },
      way: { hops: [] },
      isOpen: false,
      isKept: false,
      tries: 1,
      beganAt: now,
      endpoint: null,
      server: '',
      isLost: false,
    };
    if (isUnsent) this.refuse(request, target, GIVEN_UP_MS / 2);
    else this.send(this.overOpenConnection(users, request));
  }

  /** Over the connection that is kept, if there is one whose other end has not closed it. */
  private overOpenConnection(users: Users, request: Request): Request {
    const { connection } = users;
    if (connection === null) return request;
    const { way, server, endpoint } = connection;
    const machine = machineOf(way);
    if (isOn(this.kernel, machine) && !isServing(this.kernel, machine, server)) {
      users.connection = null;
      return request;
    }
    const later = { ...request, way, server, endpoint, isOpen: true, isKept: true };
    countEndpoint(users, later, 'sent');
    return later;
  }

  private goOn({ what, id }: Due): void {
    const request = this.book.underWay.delete(String(id)) as Request;
    if (what === 'try') this.send({ ...request, tries: request.tries + 1 });
    else if (what === 'named') this.goOnByName(request);
    else if (what === 'serve') this.serve(request);
    else this.finish(request);
  }

  private later(what: Due['what'], afterMs: number, request: Request): void {
    const { id } = request;
    this.book.underWay.set(String(id), request);
    this.queue.push({ dueAt: nearestTick(this.kernel.now + afterMs), id, what });
  }

  /** Sends the first packet of a connection, or the request itself over one that is open. */
  private send(request: Request): void {
    const { kernel } = this;
    const { target, packet, tries, isOpen } = request;
    if (isOpen) {
      const outage = target.first === CLOUD_HOST ? outageAt(kernel, packet.destination) : undefined;
      const ms = outage ?? travel(kernel, placesOf(request));
      if (typeof ms === 'number') this.later('serve', ms, request);
      else this.lose(request, ms);
      return;
    }
    const sinceMs = kernel.now - request.beganAt;
    const way =
      tries === 1
        ? openWay(this.site, packet, target.from, target.first)
        : openAgain(this.site, packet, target.from, target.first, request.way, sinceMs);
    const ms = (way.hops.at(-1)?.afterMs ?? sinceMs) - sinceMs;
    const went =
      target.portThen !== undefined && packet.protocol === 'udp'
        ? { ...request, way }
        : this.named({ ...request, way });
    if (way.obstacle === undefined) this.connect(went, ms);
    else if (way.obstacle.because === 'rejected' && !way.obstacle.isUntold) this.refuse(went, way.obstacle, ms);
    else this.lose(went, way.obstacle);
  }

  /** Notes who is to answer, once that is known. */
  private named(request: Request): Request {
    const endpoint = endpointOf(this.kernel, request.way) ?? null;
    if (endpoint?.address === request.endpoint?.address) return request;
    const named = { ...request, endpoint };
    const users = this.usersOf(request);
    if (users === undefined) return named;
    for (const what of request.isLost ? (['sent', 'lost'] as const) : (['sent'] as const)) {
      countEndpoint(users, request, what, -1);
      countEndpoint(users, named, what);
    }
    return named;
  }

  /** The packet has come to where it was to go: does anybody take it? */
  private connect(request: Request, ms: number): void {
    const machine = machineOf(request.way);
    const { destination: address, port } = arrivedAs(request);
    const server = serverAt(this.kernel, machine, address, port);
    if (server === undefined) {
      this.refuse(request, { because: 'nobody-listens', machine, address, port }, ms);
      return;
    }
    if (request.packet.protocol === 'udp') {
      this.lookUp(this.unlost(request), machine, ms);
      return;
    }
    const { way, endpoint } = request;
    const connection = { way, server, endpoint };
    const users = this.usersOf(request);
    if (users?.spec.keepAlive) users.connection ??= connection;
    // There, back, and there again with the request itself.
    this.later('serve', 3 * ms, this.unlost({ ...request, ...connection, isOpen: true }));
  }

  /** A name server has got the question. Each name of the search list is a question of its own. */
  private lookUp(request: Request, machine: string, ms: number): void {
    const { question } = request.target as { question: Question };
    const answer = askNameServer(this.kernel, machine, question);
    if (answer === undefined) {
      this.refuse(request, { because: 'nobody-listens', machine, address: question.server, port: 53 }, ms);
      return;
    }
    this.later('named', 2 * ms * answer.queries, { ...request, lookUp: { server: question.server, ...answer } });
  }

  /** The name is known: on to the address. */
  private goOnByName(request: Request): void {
    const { target, lookUp, packet } = request;
    const [destination] = lookUp?.records ?? [];
    if (target.portThen === undefined) this.finish({ ...request, end: 'answered' });
    else if (destination === undefined) {
      this.finish({ ...request, end: 'refused', failure: { because: 'no-name', name: target.host } });
    } else {
      const http: Packet = { ...packet, protocol: 'tcp', destination, port: target.portThen };
      this.send({ ...request, packet: http, way: { hops: [] }, tries: 1, beganAt: this.kernel.now });
    }
  }

  private serve(request: Request): void {
    const { kernel } = this;
    const machine = machineOf(request.way);
    const back = isOn(kernel, machine)
      ? travel(kernel, placesOf(request).reverse())
      : ({ because: 'no-power', machine } as const);
    if (typeof back !== 'number') {
      this.lose(request, back);
      return;
    }
    const served = { ...request, servedAt: kernel.now };
    const { port } = arrivedAs(request);
    const route = routeAt(kernel, machine, request.server, port, askedBy(request));
    if (route !== undefined) {
      this.relay(served, machine, route);
      return;
    }
    const status = answerOf(kernel, machine, request.server, askedBy(request))?.status;
    if (status !== undefined)
      this.endLater(WORK_MS + back, { ...served, status, end: status >= 500 ? 'failed' : 'answered' });
    else this.refuse(served, { because: 'reset', machine, address: arrivedAs(request).destination }, back / 2);
  }

  /** An Ingress controller hands the request on to a pod, as a client of its own, or answers itself. */
  private relay(request: Request, machine: string, route: Route): void {
    const { kernel } = this;
    const back = travel(kernel, placesOf(request).reverse());
    const backMs = typeof back === 'number' ? back : 0;
    if ('status' in route) {
      this.endLater(WORK_MS + backMs, {
        ...request,
        status: route.status,
        end: route.status >= 500 ? 'failed' : 'answered',
      });
      return;
    }
    const chosen = route.addresses[Math.floor(kernel.randomOf(`ingress-nginx@${machine}`) * route.addresses.length)];
    const [destination = '', port] = (chosen as string).split(':');
    const { destination: source } = arrivedAs(request);
    const packet: Packet = {
      protocol: 'tcp',
      source,
      sourcePort: FIRST_PORT + (request.id % FIRST_PORT),
      destination,
      port: Number(port),
    };
    this.send({
      ...request,
      id: this.book.nextId++,
      outer: request,
      target: { ...request.target, from: machine, first: machine },
      packet,
      way: { hops: [] },
      until: Math.min(request.until, kernel.now + RELAY_PATIENCE_MS),
      beganAt: kernel.now,
      isOpen: false,
      isKept: false,
      tries: 1,
      endpoint: null,
    });
  }

  /** What came of the controller's own request is what it says; NGINX's words for no answer are 502 and 504. */
  private relayed(inner: Request, outer: Request): void {
    const { end, endpoint } = inner;
    const back = travel(this.kernel, placesOf(outer).reverse());
    const status = inner.status ?? (end === 'refused' ? 502 : 504);
    const { outer: _, ...kept } = inner;
    const answered: Request = { ...outer, endpoint, inner: kept, status, end: status >= 500 ? 'failed' : 'answered' };
    const users = this.usersOf(outer);
    if (users !== undefined && endpoint !== null) {
      countEndpoint(users, outer, 'sent', -1);
      countEndpoint(users, answered, 'sent');
    }
    if (typeof back === 'number') this.endLater(WORK_MS + back, answered);
    else this.lose(answered, back);
  }

  /** Told at once that nobody takes it. */
  private refuse(request: Request, failure: Failure, ms: number): void {
    this.endLater(2 * ms, { ...request, failure, end: 'refused' });
  }

  private endLater(afterMs: number, request: Request): void {
    this.later('end', afterMs, { ...this.unlost(request), endsAt: this.kernel.now + afterMs });
  }

  /** A packet was lost: whoever sent it hears nothing, and sends it again until nobody waits any longer. */
  private lose(request: Request, failure: Obstacle): void {
    const users = this.usersOf(request);
    if (users && !request.isLost) countEnd(users, request, 'lost');
    const lost: Request = { ...request, failure, isLost: true };
    const wait = request.packet.protocol === 'udp' ? ASK_AGAIN_MS : AGAIN_MS * 2 ** (request.tries - 1);
    const left = request.until - this.kernel.now;
    if (wait < left) this.later('try', wait, lost);
    else this.later('end', Math.max(0, left), { ...lost, end: 'lost', endsAt: request.until });
  }

  /** It got through after all. */
  private unlost(request: Request): Request {
    if (!request.isLost) return request;
    const users = this.usersOf(request);
    if (users) countEnd(users, request, 'lost', -1);
    const { failure: _, ...rest } = request;
    return { ...rest, isLost: false };
  }

  private finish(request: Request): void {
    const { now } = this.kernel;
    if (request.outer !== undefined) {
      this.relayed({ ...request, endsAt: now }, request.outer);
      return;
    }
    const { end = 'lost', server, isLost } = request;
    const users = this.usersOf(request);
    if (users !== undefined) {
      if (!isLost) countEnd(users, request, end);
      if (end === 'answered' || end === 'failed') countTime(users.took, now - request.sentAt);
      // Whoever was cut off, or has waited in vain, begins anew.
      else if (users.connection?.server === server) users.connection = null;
    }
    const { over } = this.book;
    over.set(String(request.id), { ...request, endsAt: now });
    if (over.size > OVER_KEPT) over.delete(over.firstKey() as string);
  }

  /** Undefined for what an Ingress controller asks, and when they have begun anew since. */
  private usersOf({ users, outer }: Request): Users | undefined {
    return outer !== undefined ? undefined : this.book.users.find(({ id }) => id === users);
  }
}

const NOWHERE: Target = { sender: '', from: '', first: '', source: '', destination: '', port: 0, host: '', path: '' };

function nextPort(users: Users): number {
  const port = users.nextPort;
  users.nextPort = port === LAST_PORT ? FIRST_PORT : port + 1;
  return port;
}

/** The packet as the last place of its way has got it. */
const arrivedAs = ({ way }: Request): Packet => (way.hops.at(-1) as Hop).goes;

const askedBy = (request: Request): Parameters<typeof answerOf>[3] => {
  const { source, sourcePort } = arrivedAs(request);
  return { host: request.target.host, path: request.target.path, client: `${source}:${sourcePort}` };
};

const placesOf = ({ target, way }: Request): string[] => [target.from, ...way.hops.map(({ place }) => place)];
