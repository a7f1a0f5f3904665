import { type Effect, type Env, send, timer } from '../../kernel/types.ts';
import type { HealthCheck, HealthChecked } from '../../os/network/messages.ts';
import type { BackendChanged } from './messages.ts';
import type { Check, CloudState } from './state.ts';

export const CHECK_TIMER = 'backends';
const CHECK_MS = 5_000;
/** A node's health changes after this many equal results in a row. */
const THRESHOLD = 2;

/** Load balancers have changed: what none of them needs is forgotten, and what is new is asked at once. */
export function planChecks(state: CloudState): Effect[] {
  const { checks } = state;
  const effects: Effect[] = [];
  const unwanted = new Set(checks.keys());
  for (const { phase, spec } of state.balancers.values()) {
    for (const machine of phase === 'creating' ? [] : spec.machines) {
      const check: Check = { machine, port: spec.healthPort, health: 'unknown', against: 0, isAsked: false };
      unwanted.delete(keyOf(check));
      if (!checks.has(keyOf(check))) effects.push(ask(state, check));
    }
  }
  for (const key of unwanted) checks.delete(key);
  return state.isChecking ? effects : [...effects, ...nextRound(state)];
}

/** Asks every machine again; one that has not answered since the last round has failed that one. */
export function checkAll(state: CloudState, env: Env): Effect[] {
  const silent = [...state.checks.values()].filter(({ isAsked }) => isAsked);
  const news = silent.flatMap((check) => judge(state, check, false, env));
  return [...news, ...[...state.checks.values()].map((check) => ask(state, check)), ...nextRound(state)];
}

/** kube-proxy of a machine has answered. */
export function checked(state: CloudState, machine: string, { port, status }: HealthChecked, env: Env): Effect[] {
  const check = state.checks.get(keyOf({ machine, port }));
  return check?.isAsked ? judge(state, check, status === 200, env) : [];
}

function nextRound(state: CloudState): Effect[] {
  state.isChecking = state.checks.size > 0;
  return state.isChecking ? [timer(CHECK_TIMER, CHECK_MS, { periodic: true })] : [];
}

function ask({ checks }: CloudState, check: Check): Effect {
  checks.set(keyOf(check), { ...check, isAsked: true });
  const body: HealthCheck = { type: 'healthCheck', port: check.port };
  return send(`kube-proxy@${check.machine}`, body);
}

function judge({ checks, balancers }: CloudState, check: Check, isHealthy: boolean, env: Env): Effect[] {
  const { machine, port } = check;
  const health = isHealthy ? 'healthy' : 'unhealthy';
  const against = health === check.health ? 0 : check.against + 1;
  const isFirst = check.health === 'unknown';
  const changes = isFirst || against >= THRESHOLD;
  checks.set(keyOf(check), { ...check, isAsked: false, ...(changes ? { health, against: 0 } : { against }) });
  if (!changes) return [];
  return [...balancers.values()]
    .filter(({ phase, spec }) => phase === 'active' && spec.healthPort === port && spec.machines.includes(machine))
    .map(({ service }): BackendChanged => ({ type: 'backendChanged', service, machine, isHealthy, isFirst }))
    .map((news) => send(env.self, news, { periodic: false }));
}

const keyOf = ({ machine, port }: Pick<Check, 'machine' | 'port'>): string => `${machine}:${port}`;
