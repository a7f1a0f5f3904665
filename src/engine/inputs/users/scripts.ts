import type { Kernel } from '../../kernel/kernel.ts';
import { hostOf, type Message } from '../../kernel/types.ts';
import type { Connect, ConnectAnswer } from '../../os/network/messages.ts';
import type { MachineResponse } from '../../os/node/machine-requests.ts';
import { type HttpReply, NO_ANSWER } from '../../os/shell/network.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { questionOf } from '../../packets/name-server.ts';
import { ping } from '../../packets/ping.ts';
import type { Site } from '../../packets/site.ts';
import { DNS_PORT, type Target } from '../../packets/target.ts';
import { isLookUp } from './request.ts';
import { newUsers, type Request, type Users, type UsersState } from './state.ts';

/** How many pods' requests are counted at a time. Those of further pods are sent, but not counted. */
const MAX_PODS = 20;
/** A script that has asked so often in a minute, and last within this time, is taken to go on. */
const OFTEN = 3;
const LATELY_MS = 15_000;

/** Whether users send requests just now, or a script keeps doing so. */
export const isAskingAt = ({ isAsking, script, seconds }: Users, now: number): boolean =>
  isAsking ||
  (script !== undefined &&
    now - script.lastAt < LATELY_MS &&
    seconds.reduce((sent, { all }) => sent + all.sent, 0) >= OFTEN);

const hostIn = ({ http, lookUp, address = '' }: Connect): string =>
  http ? (http.request.headers.host?.split(':')[0] ?? lookUp?.name ?? address) : '';

/** Where the request of a program in a container goes first. */
export function targetOfScript(machine: string, body: Connect): Target {
  const { pod, source, http, address = '', lookUp } = body;
  const common = {
    sender: pod,
    from: machine,
    first: machine,
    source,
    host: hostIn(body),
    path: http?.request.path ?? '',
    ...(body.isLoopback && { isLoopback: body.isLoopback }),
    ...(http?.request.transport && { transport: http.request.transport }),
  };
  if (lookUp === undefined) return { ...common, destination: address, port: http?.port ?? 0 };
  const question = questionOf(lookUp, lookUp.name, lookUp.type);
  return { ...common, destination: question.server, port: DNS_PORT, question, ...(http && { portThen: http.port }) };
}

/** The pod among the users, under its key; undefined for a mere look-up, and when too many pods ask. */
export function usersOfScript(usersState: UsersState, body: Connect, now: number): Users | undefined {
  const { pod, http } = body;
  if (http === undefined || body.webhook !== undefined) return undefined;
  const spec = { name: pod, from: pod, to: `http://${hostIn(body)}:${http.port}${http.request.path}` };
  let users = usersState.users.find(({ name, script }) => name === pod && script !== undefined);
  if (users === undefined) {
    if (!makeRoom(usersState, now)) return undefined;
    users = { ...newUsers(usersState, pod, spec, now), isAsking: false };
    usersState.users.push(users);
  }
  if (users.spec.to !== spec.to) users.spec = spec;
  users.script = { ...users.script, lastAt: now };
  return users;
}

function makeRoom({ users }: UsersState, now: number): boolean {
  if (users.filter(({ script }) => script !== undefined).length < MAX_PODS) return true;
  const quiet = users.findIndex(({ script }) => script !== undefined && now - script.lastAt >= LATELY_MS);
  if (quiet >= 0) users.splice(quiet, 1);
  return quiet >= 0;
}

/** A request is over: the program that has sent it, if one has, hears what came of it. */
export function answerScript(kernel: Kernel, request: Request, users: Users | undefined): void {
  const { script, target, packet, end, status, body, headers, lookUp } = request;
  if (script === undefined) return;
  const hasAddress = !isLookUp(request);
  if (users?.script !== undefined) {
    const services = hasAddress ? networkOf(kernel, target.from).state?.packetFilter?.services : undefined;
    const [service] = services?.keysBy('address', packet.destination) ?? [];
    users.script = { lastAt: users.script.lastAt, ...(service && { service }) };
  }
  if (script.waiting) return;
  if (script.terminal) {
    const { requestId, replyTo: to = '', terminal, cause } = script;
    const reply = script.sent ? replyTo(request) : (lookUp ?? { records: [], isLost: true });
    // Docker has accepted the connection already.
    const isCut = terminal.isPublished && end === 'refused';
    const done: MachineResponse = {
      type: 'machineResponse',
      reply: true,
      requestId,
      result: isCut ? { failure: 'empty' } : reply,
    };
    kernel.post(terminal.machine, to, done, kernel.arrival(terminal.machine, to, kernel.now), cause, false);
    return;
  }
  const answer: ConnectAnswer = {
    type: 'connectAnswer',
    reply: true,
    requestId: script.requestId,
    outcome: end === 'lost' ? 'timeout' : end === 'refused' ? 'refused' : 'answered',
    ...(hasAddress && { address: packet.destination }),
    ...(status !== null && { status, body: body ?? '' }),
    ...(request.failure?.because === 'reset' && { status: NO_ANSWER }),
    ...(headers && { headers }),
    ...(lookUp && { lookUp }),
  };
  kernel.post(
    `machine@${target.from}`,
    script.replyTo ?? `containerd@${target.from}`,
    answer,
    kernel.now,
    script.cause,
    script.periodic,
  );
}

/** What came of a request that is over, for the server that has sent it. */
export function replyTo({ status, body = '', headers, end, failure, packet }: Request): HttpReply {
  if (status !== null) return { status, text: body, ...(headers && { headers }) };
  if (failure?.because === 'reset') return { status: NO_ANSWER, text: '' };
  if (failure?.because === 'no-name') return { failure: 'no-name' };
  return { failure: end === 'lost' ? 'silence' : 'refused', address: packet.destination };
}

/** A ping is answered, or lost, at once. */
export function answerPing(site: Site, { id, to, from, body, periodic }: Message<Connect>): void {
  const { kernel } = site;
  const { requestId, source, address = '' } = body;
  const reply = ping(site, source, address, hostOf(to));
  const answer: ConnectAnswer = { type: 'connectAnswer', reply: true, requestId, outcome: 'answered', ping: reply };
  kernel.post(to, from, answer, kernel.now, id, periodic);
}
