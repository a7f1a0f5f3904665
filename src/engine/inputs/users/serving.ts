/** A request has reached its server, which answers it or first asks others. */

import { splitKey } from '../../../model/objects/keys.ts';
import type { Failure } from '../../../model/views/users.ts';
import { callsForAll } from '../../../model/views/users.ts';
import { extended } from '../../api/share.ts';
import type { HttpAnswer } from '../../components/runtime/http-answers.ts';
import { ANSWER_MS } from '../../components/runtime/work/take.ts';
import type { LateAnswer } from '../../os/network/messages.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { type HttpQuestion, type HttpReply, NO_ANSWER } from '../../os/shell/network.ts';
import { answerOf, connectFor, isServing, logComplaint, makesOwnCalls, withOomKill } from '../../packets/servers.ts';
import { machineOf, travel } from '../../packets/way.ts';
import { isOn } from '../../packets/wires.ts';
import { failedCallOf, startCalls, usersWithCalls } from './app-calls.ts';
import { begin, goOnByName, send } from './connecting.ts';
import { countEndpoint } from './counting.ts';
import { endLater, GIVEN_UP_MS, later, lose, refuse, unlost, usersOf } from './delays.ts';
import { greet } from './past-calls.ts';
import { answeredWith, arrivedAs, askedBy, changed, placesOf } from './request.ts';
import type { Runner } from './runner.ts';
import { replyTo } from './scripts.ts';
import { sendFromPod, withPatience } from './senders.ts';
import type { Request } from './state.ts';

/** `upstream` is what the server has heard from another one that it has asked for this request. */
export function serve(runner: Runner, request: Request, upstream?: HttpReply): void {
  const { kernel } = runner;
  const machine = machineOf(request.way);
  const back = isOn(kernel, machine)
    ? travel(kernel, placesOf(request).reverse())
    : ({ because: 'no-power', machine } as const);
  if (typeof back !== 'number') {
    lose(runner, request, back);
    return;
  }
  // A request whose pod has made calls, or has passed it on, comes here a second time for its answer.
  const isFirst = request.calls === undefined && upstream?.turn === undefined;
  const served = isFirst ? changed(request, { servedAt: kernel.now }) : request;
  const mismatch = isFirst ? greet(runner.usersState, kernel, request) : undefined;
  if (mismatch !== undefined) {
    refuse(runner, served, mismatch, back / 2);
    return;
  }
  const asked = askedBy(request);
  if (
    upstream === undefined &&
    !makesOwnCalls(kernel, machine, request.server, asked.port) &&
    makeCalls(runner, served)
  )
    return;
  const call = failedCallOf(request);
  const asking = call?.call && usersWithCalls(runner.usersState, request);
  if (call?.call && asking && callsForAll(asking.spec)) {
    const complaint = complaintAbout(call);
    logComplaint(kernel, machine, request.server, complaint);
    // The server itself would answer with its page, and write that into its access log.
    if (asked.method !== undefined && isServing(kernel, machine, request.server)) {
      failWith(runner, served, call.call.to, `${complaint}\n`, back);
      return;
    }
  }
  const calledMs = upstream || request.calls ? kernel.now - (request.servedAt ?? kernel.now) : 0;
  const answer = answerOf(
    kernel,
    machine,
    request.server,
    calledMs > 0 ? extended(asked, { calledMs }) : asked,
    upstream,
  );
  const users = answer?.route === undefined ? undefined : usersOf(runner, request);
  if (users) users.route = answer?.route;
  if (answer !== undefined && call?.call) failWith(runner, served, call.call.to, '', back);
  else if (answer?.forward?.turn !== undefined) relay(runner, served, machine, answer.forward);
  else if (answer?.forward) {
    const connect = connectFor(kernel, machine, request.server, answer.forward);
    const { carried } = answer.forward;
    const script = { requestId: 0, cause: 0, periodic: true, waiting: served };
    sendFromPod(runner, machine, connect, carried === undefined ? script : { ...script, carried });
  } else if (answer?.answerLater) {
    answer.answerLater({ request: served.id });
    later(runner, 'api', served.until - kernel.now, unlost(runner, served));
  } else respond(runner, served, answer, back);
}

/** A server that has kept a request waiting has answered it. */
export function takeLateAnswer(runner: Runner, { request: id, answer }: LateAnswer): void {
  const { underWay } = runner.usersState;
  const request = underWay.get(String(id));
  if (request?.end !== null) return;
  const back = travel(runner.kernel, placesOf(request).reverse());
  // If the answer is lost, its client waits until it gives up.
  if (typeof back === 'number') respond(runner, request, answer, back);
}

/** Without an answer, the server has ended. */
function respond(runner: Runner, served: Request, answer: HttpAnswer | undefined, back: number): void {
  if (answer !== undefined && (answer.status !== NO_ANSWER || served.script)) {
    const { delayMs = 0, waitMs = 0, slowedBy } = answer;
    const slow = delayMs + waitMs > 0 && !served.script?.replyTo ? extended(served, { isSlow: true as const }) : served;
    const waited = slowedBy ? extended(slow, { slowedBy }) : slow;
    const answered = answeredWith(unlost(runner, waited), answer.status, answer.body, answer.headers);
    endLater(
      runner,
      ANSWER_MS + delayMs + waitMs + back,
      answer.failure ? { ...answered, failure: answer.failure } : answered,
    );
  } else {
    const reset: Failure = { because: 'reset', machine: machineOf(served.way), address: arrivedAs(served).destination };
    const waited = answer?.slowedBy ? { ...served, slowedBy: answer.slowedBy } : served;
    refuse(runner, waited, reset, (back + (answer?.waitMs ?? 0)) / 2);
  }
}

function failWith(runner: Runner, served: Request, service: string, body: string, backMs: number): void {
  const failed = answeredWith(unlost(runner, served), 500, body);
  endLater(runner, ANSWER_MS + backMs, changed(failed, { failure: { because: 'call-failed', service } }));
}

function complaintAbout({ call, end, status, failure }: Request): string {
  const { name } = splitKey(call?.to ?? '');
  let why = end === 'lost' ? 'timed out' : 'connection refused';
  if (status !== null) why = `status ${status}`;
  if (failure?.because === 'no-name') why = 'no such host';
  if (failure?.because === 'wrong-protocol') why = `the server does not speak ${failure.scheme}`;
  return `${OWN_PREFIX}error: this app is assumed to need ${name} for each request, and that call has failed: ${why}`;
}

/** Whether the pod first calls other apps. */
function makeCalls(runner: Runner, served: Request): boolean {
  const calls = startCalls(runner.usersState, runner.site, served);
  for (const { request, failure } of calls)
    if (failure !== undefined) refuse(runner, request, failure, GIVEN_UP_MS / 2);
    else if (request.lookUp === undefined) begin(runner, request);
    else goOnByName(runner, request);
  return calls.length > 0;
}

/** The proxy of an Ingress controller or a Gateway hands the request on to a pod, as a client of its own. */
function relay(
  runner: Runner,
  request: Request,
  machine: string,
  { url, request: onward, timeoutMs = 0, connectMs = timeoutMs, turn }: HttpQuestion,
): void {
  const { now } = runner.kernel;
  const { destination: source } = arrivedAs(request);
  const { sender, host } = request.target;
  // Without a method, the request of a user stands in no access log.
  const { method: _, ...unlogged } = onward;
  const sent = askedBy(request).method ? onward : unlogged;
  const ends = { sender, from: machine, first: machine, source, destination: url.host, port: url.port };
  const target = { ...ends, host: onward.headers.host?.split(':')[0] ?? host, path: url.path, sent, turn };
  const inner = withPatience(runner, undefined, target, {
    patienceMs: Math.min(request.until - now, timeoutMs),
    connectMs,
  });
  send(runner, { ...inner, users: request.users, outer: request });
}

/** The proxy answers with what came of its own request. From now on the request counts for the pod behind it. */
export function relayed(runner: Runner, { outer: _, ...inner }: Request, outer: Request): void {
  const passed = { ...outer, endpoint: inner.endpoint, inner };
  const users = usersOf(runner, outer);
  if (users !== undefined && inner.endpoint !== null) {
    countEndpoint(users, outer, 'sent', -1);
    countEndpoint(users, passed, 'sent');
  }
  serve(runner, passed, { ...replyTo(inner), turn: inner.target.turn });
}

/** A slow answer never comes if its process has ended meanwhile. */
export function unlessCutOff(runner: Runner, request: Request): Request {
  if (!request.isSlow || request.isLost) return request;
  const machine = machineOf(request.way);
  if (isServing(runner.kernel, machine, request.server)) return request;
  const { body: _body, headers: _headers, ...rest } = request;
  const failure = { because: 'reset', machine, address: arrivedAs(request).destination } as const;
  return { ...rest, end: 'refused', status: null, failure: withOomKill(runner.kernel, failure) };
}
