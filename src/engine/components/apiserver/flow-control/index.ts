/** The way of a request through an API server under load: it waits for seats, is handled, and waits for the CPU. */

import { cpuMillis } from '../../../../model/api/quantity.ts';
import type { ApiRequest } from '../../../api/client/messages.ts';
import { durationMs } from '../../../api/go-duration.ts';
import type { Parts } from '../../../kernel/parts.ts';
import { cancel, type Effect, type Env, type Message, send, timer } from '../../../kernel/types.ts';
import type { MemoryHeld } from '../../../os/cri/held-memory.ts';
import { admit, lengthOf } from '../../../os/work/queue.ts';
import type { ApiServerState } from '../state.ts';
import { classify, type Level, levelsOf } from './classify.ts';
import { costOf, UNNOTICED_MS } from './cost.ts';
import { countSlow, type Handler, isCharged, isConfigured, isResponse } from './entry-points.ts';
import { fits, keyOf, mayWait, nextInLine, reject, seat, unseat } from './seats.ts';
import { type Flow, newFlow } from './state.ts';

const DONE = 'flow/done/';
const LATE = 'flow/late/';
/** A request waits for its seats for a quarter of its timeout. */
const TIMEOUT_MS = 60_000;
const LONGEST_WAIT_MS = 60_000;
/** Go lets a goroutine run for so long, so a small request waits only that long for each large one. */
const TIME_SLICE_MS = 10;
/** After so long without a wait the server is taken to be under light load again. */
const CALM_MS = 40_000;
const MEMORY_STEP_BYTES = 8 * 1_048_576;

export const FLOW_CONTROL: Parts['flow-control'] = {
  step,
  levelsOf,
  takeOver(state, env, request, effects) {
    const flow = begin(state, env);
    const place = classify(state, request, levelsOf(state));
    const from = effects.find(isResponse)?.to;
    if (place && from) seat(flow, { ...place, from, request });
    return [...pay(flow, env, effects), ...tellMemory(flow, env)];
  },
};

function step(state: ApiServerState, message: Message, env: Env, handle: Handler): Effect[] {
  const effects: Effect[] = [];
  const flow = state.flow ?? begin(state, env);
  const { body } = message;
  if (body.type === 'apiRequest') effects.push(...arrive(state, flow, message as Message<ApiRequest>, env, handle));
  else if (body.type === 'timer' && body.key.startsWith(DONE)) {
    const held = unseat(flow, body.key.slice(DONE.length))?.held;
    if (held) effects.push(send(held.to, held.body));
  } else if (body.type === 'timer' && body.key.startsWith(LATE)) {
    const late = flow.inLine.delete(body.key.slice(LATE.length));
    if (late) effects.push(reject(flow, late.level, late.from, late.request, env.now, true));
  } else for (const effect of pay(flow, env, handle(state, message, env))) effects.push(effect);
  if (flow.inLine.size > 0) effects.push(...dispatch(state, flow, message, env, handle));
  effects.push(...tellMemory(flow, env));
  if (isCalm(state, flow, env.now)) state.flow = undefined;
  return effects;
}

/** Gives seats to the requests that are in flight already. */
function begin(state: ApiServerState, env: Env): Flow {
  const flow = newFlow(coresOf(env), env.now);
  state.flow = flow;
  const levels = levelsOf(state);
  for (const waiting of state.waiting.values()) {
    if (!('request' in waiting)) continue;
    const place = classify(state, waiting.request, levels);
    if (place) seat(flow, { ...place, from: waiting.from, request: waiting.request });
  }
  return flow;
}

interface Containers {
  readonly containers: { by(index: string, value: string): { config: { linux: { cpuLimitMillis: number } } }[] };
}

/** The server has its machine's cores, or its container's limit. */
function coresOf(env: Env): number {
  const machine = env.machineAt?.(env.host);
  const { cpu = '4' } = (machine?.config ?? {}) as { cpu?: string };
  const [own] =
    (machine?.diskOf('containerd') as Containers | undefined)?.containers.by('component', 'kube-apiserver') ?? [];
  return Math.min(cpuMillis(cpu), own?.config.linux.cpuLimitMillis || Infinity) / 1000;
}

function arrive(state: ApiServerState, flow: Flow, message: Message<ApiRequest>, env: Env, handle: Handler): Effect[] {
  const { from, body: request, id: cause, periodic } = message;
  const levels = levelsOf(state);
  const place = classify(state, request, levels);
  if (place === undefined) return handle(state, message, env);
  const level = levels.find(({ name }) => name === place.level) as Level;
  if (fits(flow, level, place) && flow.inLine.keysBy('level', level.name).size === 0) {
    seat(flow, { ...place, from, request });
    return pay(flow, env, handle(state, message, env));
  }
  if (!mayWait(flow, level, place))
    return [reject(flow, level.name, from, request, env.now, state.config.inflight?.isFair !== false)];
  const key = keyOf(from, request.requestId);
  flow.inLine.set(key, { ...place, from, request, cause, periodic, since: env.now });
  flow.busyAt = env.now;
  const timeoutMs = durationMs(request.query?.timeout ?? '') || TIMEOUT_MS;
  return [timer(LATE + key, Math.min(timeoutMs / 4, LONGEST_WAIT_MS))];
}

/** Hands free seats to requests that wait. Those of a level that was deleted wait no longer. */
function dispatch(state: ApiServerState, flow: Flow, current: Message, env: Env, handle: Handler): Effect[] {
  const effects: Effect[] = [];
  const levels = levelsOf(state);
  for (const name of [...flow.inLine.indexValues('level')].sort()) {
    const level = levels.find((one) => one.name === name);
    for (
      let next = nextInLine(flow, name);
      next && (!level || fits(flow, level, next));
      next = nextInLine(flow, name)
    ) {
      const { cause, periodic, since: _since, ...seated } = next;
      const key = keyOf(next.from, next.request.requestId);
      flow.inLine.delete(key);
      seat(flow, seated);
      effects.push(cancel(LATE + key));
      for (const effect of pay(flow, env, handle(state, { ...current, from: next.from, body: next.request }, env)))
        effects.push(
          effect.effect === 'send' || effect.effect === 'timer'
            ? { ...effect, cause: effect.cause ?? cause, periodic: effect.periodic ?? periodic }
            : effect,
        );
    }
  }
  return effects;
}

/** A response leaves when the CPU has done its work. Until then its request keeps its seats, and the response its memory. */
function pay(flow: Flow, { now }: Env, effects: readonly Effect[]): Effect[] {
  return effects.map((effect) => {
    if (!isResponse(effect)) return effect;
    const { to, body, cause, periodic } = effect;
    const key = keyOf(to, body.requestId);
    const seated = flow.seated.get(key);
    if (seated === undefined) return effect;
    const { cpuMs, memoryBytes } = isCharged(seated.request)
      ? costOf(seated.request, body)
      : { cpuMs: 0, memoryBytes: 0 };
    const delayMs = timeFor(flow, cpuMs, now) - UNNOTICED_MS;
    if (delayMs <= 0) {
      unseat(flow, key);
      return effect;
    }
    flow.seated.set(key, { ...seated, held: { to, body, bytes: memoryBytes } });
    flow.heldBytes += memoryBytes;
    flow.busyAt = now;
    return timer(DONE + key, delayMs, { cause, periodic });
  });
}

/** How long so much work takes from now. The seats keep the line in front of the cores short. */
function timeFor(flow: Flow, cpuMs: number, now: number): number {
  const cores = Math.ceil(flow.cores);
  const serviceMs = (cpuMs * cores) / flow.cores;
  const roundMs = (Math.floor(lengthOf(flow.cpu, now) / cores) * TIME_SLICE_MS * cores) / flow.cores;
  const { queue = flow.cpu, waitMs = 0 } =
    admit(flow.cpu, { seats: cores, mostWaiting: Infinity }, serviceMs, now) ?? {};
  if (cpuMs > 0) flow.cpu = queue;
  return (cpuMs > TIME_SLICE_MS ? waitMs : Math.min(waitMs, roundMs)) + serviceMs;
}

/** The server's container grows and shrinks with the responses that it holds. */
function tellMemory(flow: Flow, env: Env): Effect[] {
  const bytes = Math.floor(flow.heldBytes / MEMORY_STEP_BYTES) * MEMORY_STEP_BYTES;
  const isNews = bytes > flow.toldBytes || bytes < flow.toldBytes / 2;
  if (!isNews || !env.machineAt?.(env.host)?.diskOf('containerd')) return [];
  const body: MemoryHeld = { type: 'memoryHeld', component: 'kube-apiserver', moreBytes: bytes - flow.toldBytes };
  flow.toldBytes = bytes;
  return [send(`containerd@${env.host}`, body, { periodic: true })];
}

const isCalm = (state: ApiServerState, flow: Flow, now: number): boolean =>
  now - flow.busyAt > CALM_MS &&
  flow.inLine.size === 0 &&
  flow.toldBytes === 0 &&
  lengthOf(flow.cpu, now) === 0 &&
  !isConfigured(state) &&
  countSlow(state) === 0;
