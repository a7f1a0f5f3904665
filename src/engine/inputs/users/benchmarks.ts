/** The workers of `ab` and `hey`. Their requests are like those of users, but each waits for the one before it. */
import { type ApiRequest, type ApiResponse, OVERLOADED } from '../../api/client/messages.ts';
import { userOfToken } from '../../api/tokens.ts';
import { bytesOf } from '../../components/apiserver/flow-control/cost.ts';
import type { Parts } from '../../kernel/parts.ts';
import { API_SERVER_AT, apiCallOf, apiReplyOf } from '../../os/shell/api-http.ts';
import { type BenchmarkReport, type Durations, MOST_PER_SECOND } from '../../os/shell/benchmark.ts';
import { sizeOf } from '../../os/shell/bulk.ts';
import { type HttpRequest, NO_ANSWER } from '../../os/shell/network.ts';
import { sendAs } from './connecting.ts';
import { API_REQUEST_IDS, answeredWith, isLookUp, newRequest } from './request.ts';
import type { Runner } from './runner.ts';
import { replyTo } from './scripts.ts';
import type { Benchmark, Due, Request, Users } from './state.ts';

const REPORT_EVERY_MS = 1_000;
/** A program that has not asked again after so long has been stopped. */
const ABANDONED_MS = 1_000;
const MOST_AT_ONCE = 20;

export const benchmarks: Parts['benchmarks']['runner'] = { ask, goOn, end, askApi, takeApi };

const benchmarkIn = ({ usersState }: Runner, id: string | undefined): Benchmark | undefined =>
  usersState.benchmarks?.find(({ plan }) => plan.id === id);

/** A program begins a benchmark, or asks how far it has come. */
function ask(runner: Runner, request: Request, { benchmark: plan, ...sent }: HttpRequest, users?: Users): void {
  const { usersState, now } = runner;
  const { question: _question, ...resolved } = request.target;
  const asking = { ...request, target: resolved, users: 0 };
  let benchmark = benchmarkIn(runner, plan?.id);
  if (benchmark === undefined) {
    const others = usersState.benchmarks ?? [];
    if (plan === undefined || plan.isResumed || others.length >= MOST_AT_ONCE) {
      const why = plan?.isResumed
        ? 'the benchmark was interrupted'
        : `the model runs at most ${MOST_AT_ONCE} benchmarks at once`;
      runner.finish(answeredWith(asking, 503, why));
      return;
    }
    const times = { total: {}, connect: {}, processing: {}, lookup: {} };
    const counts = { statuses: {}, troubles: {}, otherLengths: 0, bytes: 0, times };
    benchmark = {
      plan,
      target: { ...request.target, sent },
      since: now,
      asking,
      answerAt: now,
      users: 0,
      spec: { to: '', keepAlive: plan.keepAlive },
      connection: null,
      sent: 0,
      working: plan.workers,
      nextAt: now,
      report: { isOver: false, elapsedMs: 0, isCapped: false, ...counts },
    };
    usersState.benchmarks = [...others, benchmark];
    for (let worker = 0; worker < plan.workers; worker++) takeTurn(runner, benchmark, worker, now);
  }
  Object.assign(benchmark, { asking, users: users?.id ?? 0 });
  reportAt(runner, benchmark, benchmark.report.isOver ? now : now + REPORT_EVERY_MS);
}

function reportAt(runner: Runner, benchmark: Benchmark, at: number): void {
  benchmark.answerAt = runner.schedule({ dueAt: at, id: -1, what: 'report', benchmark: benchmark.plan.id });
}

/** A worker that began its last request at that time sends the next one as soon as it may. */
function takeTurn(runner: Runner, benchmark: Benchmark, worker: number, lastAt: number): void {
  const { plan, report, since } = benchmark;
  const wanted = Math.max(runner.now, lastAt + (plan.everyMs ?? 0));
  // The first requests of all workers may leave together.
  const burstMs = (plan.workers * 1_000) / MOST_PER_SECOND;
  const dueAt = Math.max(wanted, benchmark.nextAt - burstMs);
  if (report.isOver || benchmark.sent >= (plan.requests ?? Infinity) || dueAt >= since + (plan.forMs ?? Infinity)) {
    if (--benchmark.working === 0) stop(runner, benchmark);
    return;
  }
  benchmark.sent++;
  benchmark.nextAt = Math.max(benchmark.nextAt, runner.now) + 1_000 / MOST_PER_SECOND;
  report.isCapped ||= dueAt > wanted;
  runner.schedule({ dueAt, id: worker, what: 'work', benchmark: plan.id });
}

function stop(runner: Runner, benchmark: Benchmark): void {
  if (benchmark.report.isOver) return;
  Object.assign(benchmark.report, { isOver: true, elapsedMs: runner.now - benchmark.since });
  if (benchmark.asking) reportAt(runner, benchmark, runner.now);
}

function goOn(runner: Runner, { what, id: worker, benchmark: id }: Due): void {
  const { usersState, now } = runner;
  const benchmark = benchmarkIn(runner, id);
  if (benchmark === undefined) return;
  const { asking, report, target, plan } = benchmark;
  if (what === 'work') {
    if (report.isOver) return;
    const users = usersState.users.find((one) => one.id === benchmark.users);
    if (users) runner.countSent(users);
    const request = newRequest(usersState, users, target, now, plan.timeoutMs);
    sendAs(runner, benchmark, { ...request, benchmark: plan.id, slot: worker });
  } else if (benchmark.answerAt === now) {
    if (asking === null || report.isOver)
      usersState.benchmarks = usersState.benchmarks?.filter((one) => one !== benchmark);
    if (asking === null) return;
    benchmark.asking = null;
    reportAt(runner, benchmark, now + ABANDONED_MS);
    const { times, ...brief } = report;
    runner.finish(answeredWith(asking, 200, JSON.stringify(report.isOver ? { ...brief, times } : brief)));
  }
}

function count(counts: Durations, key: string | number): void {
  counts[key] = (counts[key] ?? 0) + 1;
}

/** One of a benchmark's requests is over. */
function end(runner: Runner, request: Request): void {
  const benchmark = benchmarkIn(runner, request.benchmark);
  if (benchmark === undefined || benchmark.report.isOver) return;
  const { report, plan } = benchmark;
  const reply = replyTo(request);
  report.address = request.packet.destination;
  if ('failure' in reply || reply.status === NO_ANSWER) {
    count(report.troubles, isLookUp(request) ? 'no-name' : 'failure' in reply ? reply.failure : 'empty');
    if ('text' in reply && reply.text) report.why = reply.text;
    if (plan.stopsAtTrouble) stop(runner, benchmark);
  } else note(report, request, reply.status, runner.now);
  takeTurn(runner, benchmark, request.slot ?? 0, request.sentAt);
}

function note(report: BenchmarkReport, request: Request, status: number, now: number): void {
  const { body = '', headers, sentAt, beganAt, servedAt, isKept } = request;
  const bytes = Number(headers?.['Content-Length'] ?? sizeOf(body));
  count(report.statuses, status);
  report.first ??= {
    status,
    bytes,
    headers: { 'Content-Type': body.startsWith('<') ? 'text/html' : 'text/plain', ...headers },
  };
  report.bytes += bytes;
  if (bytes !== report.first.bytes) report.otherLengths++;
  const connect = isKept ? 0 : (servedAt ?? now) - sentAt;
  const times = { total: now - sentAt, connect, processing: now - sentAt - connect, lookup: beganAt - sentAt };
  for (const [name, ms] of Object.entries(times))
    count(report.times[name as keyof typeof times], Number(ms.toPrecision(3)));
}

/** A request has reached an API server, which takes it as a message. False if the connection is of no use. */
function askApi(runner: Runner, request: Request): boolean {
  const { target, headers, id } = request;
  const sent = target.sent as HttpRequest;
  if (!sent.tls) return false;
  const token = sent.headers.authorization?.replace(/^Bearer\s*/, '');
  const user = benchmarkIn(runner, request.benchmark)?.plan.user ?? (token ? userOfToken(token) : '');
  const agent = sent.headers['user-agent']?.split('/')[0] ?? '';
  const asker = { user, agent, dial: true, close: true } as const;
  const body: ApiRequest = { type: 'apiRequest', requestId: API_REQUEST_IDS + id, ...apiCallOf(sent), ...asker };
  const from = `machine@${headers?.[API_SERVER_AT]}`;
  const to = `apiserver@${headers?.[API_SERVER_AT]}`;
  runner.kernel.post(from, to, body, runner.kernel.arrival(from, to, runner.now), 0, true);
  return true;
}

/** The request with the API server's response. A list is not written out, because only its size matters. */
function takeApi(request: Request, response: ApiResponse): Request {
  const { items, rows, message } = (response.body ?? {}) as { items?: unknown[]; rows?: unknown[]; message?: string };
  if (typeof response.body === 'string' || message === OVERLOADED) {
    const reply = apiReplyOf(response);
    return answeredWith(request, response.status, 'text' in reply ? reply.text : '', {});
  }
  const bytes = Math.round(bytesOf(items ?? rows ?? [response.body]));
  return answeredWith(request, response.status, '', {
    'Content-Type': 'application/json',
    'Content-Length': `${bytes}`,
  });
}
