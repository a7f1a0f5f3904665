import type { CloudRequest, CloudResponse } from '../../api/client/cloud-api.ts';
import { reserve } from '../../api/client/limiter.ts';
import {
  type Address,
  type Effect,
  type Env,
  hostOf,
  type StartBody,
  type Step,
  send,
  type TimerBody,
  timer,
} from '../../kernel/types.ts';
import type { DiskAccess } from '../../os/cri/disks.ts';
import type { HealthChecked } from '../../os/network/messages.ts';
import { accessDisk } from './disk-contents.ts';
import { CHECK_TIMER, checkAll, checked, planChecks } from './health-checks.ts';
import type { FaultCloud, FaultRoute } from './messages.ts';
import { LAUNCH_TIMER, launch, planLaunches } from './node-groups.ts';
import { detach, notFound, OPERATIONS, type Operation } from './operations.ts';
import { type CloudState, type Refused, troublesOf, type Work } from './state.ts';

type CloudBody = StartBody | TimerBody | CloudRequest | DiskAccess | HealthChecked | FaultCloud | FaultRoute;

/** Every answer takes from this to twice as long, beside the work itself. */
const LATENCY_MS = 80;
const WORK = 'operation/';

/** A cloud: an API that takes its time and may say no, and load balancers that ask machines for their health. */
export const step: Step<CloudState, CloudBody> = (state, { body, from, cause }, env) => {
  switch (body.type) {
    case 'start':
      return [...planChecks(state), ...planLaunches(state, true)];
    case 'cloudRequest':
      return begin(state, body, from, env);
    case 'timer':
      if (body.key.startsWith(LAUNCH_TIMER)) return launch(state, body.key.slice(LAUNCH_TIMER.length));
      return body.key === CHECK_TIMER ? checkAll(state, env) : finish(state, body.key, env);
    case 'healthChecked':
      return checked(state, hostOf(from), body, env);
    case 'readDisk':
    case 'writeDisk':
      return accessDisk(state, body, from);
    case 'faultCloud': {
      const wasSlow = state.troubles.get(body.id)?.is === 'slow';
      noteTrouble(state, body, cause);
      return wasSlow ? catchUp(state, env) : [];
    }
    case 'faultRoute':
      for (const { name } of state.routes.by('machine', body.machine)) state.routes.delete(name);
      return [];
    default:
      return [];
  }
};

const operationOf = ({ action }: CloudRequest): Operation<CloudRequest> =>
  OPERATIONS[action] as Operation<CloudRequest>;

function begin(state: CloudState, request: CloudRequest, from: Address, env: Env): Effect[] {
  const begun = turnedAway(state, env) ?? operationOf(request).begin?.(state, request) ?? 0;
  const isTaken = typeof begun === 'number';
  const key = `${WORK}${env.messageId}`;
  const ms = LATENCY_MS * (1 + env.random()) + (isTaken ? begun : 0);
  state.work.set(key, { from, request, doneAt: env.now + ms, ...(!isTaken && { refused: begun }) });
  const lateMs = Math.max(0, ...troublesOf(state, 'slow').map(({ ms }) => ms));
  const more = isTaken ? operationOf(request).begun?.(state, request) : undefined;
  return [timer(key, ms + lateMs), ...(more ?? [])];
}

/** An API that is slow no longer answers what it has kept waiting. */
function catchUp(state: CloudState, { now }: Env): Effect[] {
  if (troublesOf(state, 'slow').length > 0) return [];
  return [...state.work.entries()].map(([key, { doneAt }]) => timer(key, Math.max(0, doneAt - now)));
}

function turnedAway(state: CloudState, env: Env): Refused | undefined {
  const failing = troublesOf(state, 'failing').find(({ rate }) => env.random() < rate);
  if (failing) return { status: 503, error: 'ServiceUnavailable: try again later', fault: failing.since };
  if (reserve(state.limiter, env.now) === 0) return undefined;
  // Who is turned away does not wait for a turn.
  state.limiter.tokens++;
  return { status: 429, error: 'RateLimitExceeded: too many requests' };
}

function finish(state: CloudState, key: string, env: Env): Effect[] {
  const { from, request, refused } = state.work.delete(key) as Work;
  const { requestId, action, name, user } = request;
  const about = {
    ...({ type: 'cloudResponse', reply: true, requestId, action, name, user } as const),
    ...('service' in request && { service: request.service }),
    ...('machine' in request && { machine: request.machine }),
  };
  const body: Pick<CloudResponse, 'address' | 'state'> | undefined = refused
    ? undefined
    : operationOf(request).finish(state, request);
  if (body !== undefined) {
    const told = { ...(body.address && { address: body.address }), ...(body.state && { state: body.state }) };
    const answer: CloudResponse = { ...about, ...told, status: 200, body };
    return [send(from, answer), ...('service' in request ? planChecks(state) : [])];
  }
  const { status, error, fault } = refused ?? notFound(name);
  if (refused) state.lastRefusal = { at: env.now, action, error };
  const answer: CloudResponse = { ...about, status, error, body: { message: error } };
  return [send(from, answer, fault === undefined ? undefined : { also: [fault] })];
}

function noteTrouble(state: CloudState, { id, trouble }: FaultCloud, since: number): void {
  if (trouble === undefined) state.troubles.delete(id);
  else state.troubles.set(id, { ...trouble, since });
  if (trouble?.is !== 'gone') return;
  for (const { name } of state.disks.by('machine', trouble.machine)) detach(state, name, trouble.machine);
}
