/** Every request reaches a container here, whoever sends it: users, a pod, a terminal, the API server or the kubelet. */
import { extended } from '../../api/share.ts';
import { part } from '../../kernel/parts.ts';
import { WEBHOOK_AGENT } from '../../os/network/messages.ts';
import {
  CONNECT_ONLY,
  type HttpReply,
  NO_ANSWER,
  NOT_HTTP_ANSWER,
  NOT_TLS,
  RAW,
  SELF_SIGNED,
} from '../../os/shell/network.ts';
import { proxyConfigOf } from './add-ons.ts';
import { answerHttp, type HttpAnswer } from './http-answers.ts';
import type { Image } from './image.ts';
import { GRPC_CHECK } from './image-programs.ts';
import { imageFor } from './images.ts';
import { serving } from './processes.ts';
import type { Behaviour } from './software/behaviour.ts';
import { COMMAND } from './software/database-command.ts';
import { errorPage } from './software/web-servers.ts';
import type { Container, ContainerdState, Incoming } from './state.ts';
import { hold, LONGEST_WAIT_MS, PROBE, takeWork, turnedAwayBy, waitFor } from './work/take.ts';

/**
 * What the container answers, and after how long: `waitMs` for a worker and the CPU, and then `delayMs`. If the answer
 * has `forward`, the caller sends that from the container's pod, and comes back with the result as `upstream`.
 */
export function receive(
  state: ContainerdState,
  row: Container,
  request: Incoming,
  now: number,
  upstream?: HttpReply,
): HttpAnswer {
  // The kernel accepts a connection without the process.
  const isConnect = request.method === CONNECT_ONLY && !request.isCall;
  const image = imageFor(row.config);
  // It keeps a request while it asks other servers, at most until then.
  const givenUpAt = now - (request.calledMs ?? 0) + LONGEST_WAIT_MS;
  if (upstream && !request.isFromKubelet) hold(state, row, givenUpAt, now, -1);
  const slowedBy = isConnect || request.isFromKubelet ? undefined : turnedAwayBy(state, row, now);
  if (slowedBy)
    return image.queueLimit === undefined
      ? { status: NO_ANSWER, body: '', waitMs: LONGEST_WAIT_MS, slowedBy }
      : { status: 503, body: 'too many requests are waiting\n', failure: { because: 'shed', slowedBy } };
  const running = serving(row, request.port, now, true, request.transport);
  const refusal = running && !upstream ? handshake(state, row, running.program, request) : undefined;
  const answer = refusal ?? answerHttp(state, row, request, now, upstream);
  if (answer.forward && !request.isFromKubelet) hold(state, row, givenUpAt, now);
  if (answer.forward || isConnect) return answer;
  const job = {
    cpuMs:
      (answer.cpuMs ?? image.answerCpuMs) *
      coldness(image, now - (running?.since ?? 0) - (running?.program.startMs ?? 0)),
    isStated: answer.cpuMs !== undefined || (row.config.description !== undefined && image.answerCpuMs > 1),
    heldMs: (answer.delayMs ?? 0) + (request.calledMs ?? 0),
  };
  // A steady probe is skipped, so one that is sent must not be in anybody's way either.
  const isFree = request.isFromKubelet && answer.cpuMs === undefined;
  const taken = isFree ? waitFor(state, row, PROBE, now) : takeWork(state, row, job, now);
  if (answer.delayMs && !isFree) hold(state, row, now + answer.delayMs, now);
  return taken.waitMs > 0 ? extended(answer, taken) : answer;
}

/** How many times its usual cost an answer has, so long after the server began to listen. */
const coldness = ({ warmUpMs = 0, warmUpFactor = 5 }: Image, upMs: number): number =>
  upMs < warmUpMs ? warmUpFactor - ((warmUpFactor - 1) * upMs) / warmUpMs : 1;

const OTHER_PROTOCOLS = new Set([CONNECT_ONLY, RAW, COMMAND, GRPC_CHECK]);

const closed = (why: string): HttpAnswer => ({ status: NO_ANSWER, body: why });

/** The answer if the server does not speak the client's protocol, or the client rejects the server's certificate. */
export function handshake(
  state: ContainerdState,
  row: Container,
  program: Behaviour,
  { method = 'GET', port, headers, tls: given }: Incoming,
): HttpAnswer | undefined {
  // Users who name no scheme send no headers, and speak whatever the server does.
  if (!headers || program.isUnknown || OTHER_PROTOCOLS.has(method)) return undefined;
  // A proxy has its listeners and certificates from its controller.
  if (proxyConfigOf(state, row, port)) return undefined;
  const isWebhook = headers['user-agent'] === WEBHOOK_AGENT;
  // Any other program may have found a certificate in its files.
  if (isWebhook && !program.http && !program.answeredBy) return undefined;
  const tls = isWebhook ? ({ serverName: '', trusts: 'all' } as const) : given;
  if (!program.tls.includes(port)) return tls ? closed(NOT_TLS) : asAnotherProtocol(row, program, port);
  if (!tls)
    return program.sites
      ? errorPage(400, 'The plain HTTP request was sent to HTTPS port')
      : { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' };
  if (tls.trusts !== 'authority') return tls.trusts ? undefined : closed(SELF_SIGNED);
  const objections = program.certificates?.map((pem) => part('routing').objectionTo(pem, tls)) ?? [];
  return objections[0] && objections.every(Boolean) ? closed(objections[0]) : undefined;
}

/** A database hangs up on HTTP, and MySQL greets in its own protocol first. */
function asAnotherProtocol({ config }: Container, program: Behaviour, port: number): HttpAnswer | undefined {
  if (program.http || program.routes || program.answeredBy) return undefined;
  const { speaks, notHttp } = imageFor(config);
  if (speaks === 'mysql' || notHttp?.includes(port)) return closed(NOT_HTTP_ANSWER);
  return speaks && closed('');
}
