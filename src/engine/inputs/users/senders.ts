/** How users, programs in pods and terminals each begin a request. */
import { part } from '../../kernel/parts.ts';
import { nearestTick } from '../../kernel/time.ts';
import type { Connect } from '../../os/network/messages.ts';
import { NOWHERE, type Target, targetOf } from '../../packets/target.ts';
import { begin, sendAs } from './connecting.ts';
import { nextSlot } from './connections.ts';
import { countSent } from './counting.ts';
import { GIVEN_UP_MS, refuse } from './delays.ts';
import { replaceSender } from './replacing.ts';
import { newRequest } from './request.ts';
import { attemptAfter, backoffAfter, firstAttempt } from './retries.ts';
import type { Runner } from './runner.ts';
import { targetOfScript, usersOfScript } from './scripts.ts';
import { secondOfSeries } from './series.ts';
import type { Attempt, Request, Users } from './state.ts';
import { isOpenFor } from './waiting.ts';

const PATIENCE_MS = 5_000;
/** Users who wait look so often whether they can begin. */
const LOOK_AGAIN_MS = 100;

export function ask(runner: Runner, users: Users): void {
  const { now } = runner.kernel;
  replaceSender(users, runner.site);
  const { spec, total } = users;
  if (spec.waits && total.sent === 0) {
    users.since = now;
    users.nextAt = now + LOOK_AGAIN_MS;
    if (!isOpenFor(spec, runner.site)) return;
  }
  countSent(users, now);
  const rate = spec.perSecond ?? 1;
  users.nextAt = nearestTick(
    spec.arrivals === 'random'
      ? now - (Math.log(1 - runner.random()) * 1_000) / rate
      : users.since + (total.sent * 1_000) / rate,
  );
  if (spec.times !== undefined && total.sent >= spec.times) users.isAsking = false;
  attempt(runner, users, firstAttempt(spec, now));
}

export function attempt(runner: Runner, users: Users, attempt: Attempt | undefined): void {
  const { now } = runner.kernel;
  const { spec } = users;
  secondOfSeries(users, runner.site).sent++;
  const target = targetOf(spec, runner.site);
  const isUnsent = 'because' in target;
  const slot = nextSlot(users);
  const plain = newRequest(runner.usersState, users, isUnsent ? NOWHERE : target, now, spec.patienceMs ?? PATIENCE_MS);
  const request = attempt || slot ? { ...plain, ...(attempt && { attempt }), ...(slot && { slot }) } : plain;
  if (!isUnsent) sendAs(runner, users, request);
  else refuse(runner, request, target, GIVEN_UP_MS / 2);
}

export function retryLater(runner: Runner, users: Users, id: number, failed: Attempt): void {
  const dueAt = runner.now + backoffAfter(failed, users.spec, runner.random);
  runner.schedule({ dueAt, id, what: 'retry', retry: { users: users.id, attempt: attemptAfter(failed) } });
}

export function sendFromPod(
  runner: Runner,
  machine: string,
  body: Connect,
  script: NonNullable<Request['script']>,
): void {
  const { now } = runner.kernel;
  const users = usersOfScript(runner.usersState, body, now);
  const sent = body.http?.request;
  if (users && !sent?.benchmark) runner.countSent(users);
  const plain = withPatience(runner, users, targetOfScript(machine, body), body);
  const request = { ...plain, script: { ...script, ...(sent && { sent }) } };
  if (sent?.benchmark) part('benchmarks').runner.ask(runner, request, sent, users);
  else begin(runner, request);
}

export function withPatience(
  runner: Runner,
  users: Users | undefined,
  target: Target,
  patience: Pick<Connect, 'patienceMs' | 'connectMs'>,
): Request {
  const { now } = runner.kernel;
  const { patienceMs, connectMs = patienceMs } = patience;
  const request = newRequest(runner.usersState, users, target, now, Math.min(connectMs, patienceMs));
  return connectMs < patienceMs ? { ...request, openUntil: now + patienceMs } : request;
}
