import { Refusal } from '../../model/protocol/act.ts';
import { ANY_NODE, type UsersSpec } from '../../model/views/users.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { namedEntryOf } from './entry.ts';
import { wantedBy } from './target.ts';
import { OUTSIDE } from './wires.ts';

const MAX_PER_SECOND = 1_000;
const MAX_PATIENCE_MS = 600_000;
const MAX_PORT = 65_535;
const MAX_RETRIES = 10;
const MAX_TRIES_PER_SECOND = 5_000;
const MAX_CONNECTIONS = 1_000;
export const MAX_BACKOFF_MS = 30_000;

/** Throws a `Refusal` that says what makes no sense. */
export function checkUsers(spec: UsersSpec, kernel: Kernel): void {
  const { port } = wantedBy(spec);
  within('to', port, MAX_PORT);
  within('perSecond', spec.perSecond, MAX_PER_SECOND, false);
  within('times', spec.times, Number.MAX_SAFE_INTEGER);
  within('patienceMs', spec.patienceMs, MAX_PATIENCE_MS, false);
  checkClient(spec);
  checkCalls(spec);
  const { method = 'GET', headers = {} } = spec;
  if (!/^[A-Z]+$/.test(method)) throw new Refusal(`method: "${method}" is not a method such as GET or POST`);
  if (headers?.constructor !== Object || Object.values(headers).some((value) => typeof value !== 'string'))
    throw new Refusal('headers has to map names to texts');
  const { from = OUTSIDE } = spec;
  const via = namedEntryOf(spec);
  const isPlace =
    from === OUTSIDE || from === ANY_NODE || /^Pod\/[^/]+\/[^/]+$/.test(from) || kernel.machines.has(from);
  if (!isPlace) throw new Refusal(`from: "${from}" is neither outside, nor Pod/NAMESPACE/NAME, nor a machine`);
  if (via !== undefined && !kernel.machines.has(via)) throw new Refusal(`via: there is no machine named ${via}`);
}

function within(name: keyof UsersSpec, value: number | undefined, most: number, isWhole = true): void {
  if (value === undefined) return;
  if (typeof value !== 'number' || !(value > 0 && value <= most) || (isWhole && !Number.isInteger(value)))
    throw new Refusal(`${name}: ${value} is not ${isWhole ? 'a whole number ' : ''}above 0 and up to ${most}`);
}

/** The fields that mean nothing without another. */
const NEEDS = [
  ['backoffMs', 'retries'],
  ['jitter', 'backoffMs'],
  ['connections', 'keepAlive'],
  ['maxConnectionAgeMs', 'keepAlive'],
] as const;

function checkClient(spec: UsersSpec): void {
  const { perSecond = 1, retries = 0, backoffMs = 0, jitter = false, arrivals = 'even' } = spec;
  if (retries !== 0) within('retries', retries, MAX_RETRIES);
  if (backoffMs !== 0) within('backoffMs', backoffMs, MAX_BACKOFF_MS, false);
  within('connections', spec.connections, MAX_CONNECTIONS);
  within('maxConnectionAgeMs', spec.maxConnectionAgeMs, Number.MAX_SAFE_INTEGER, false);
  if (typeof jitter !== 'boolean') throw new Refusal(`jitter: ${jitter} is neither true nor false`);
  if (arrivals !== 'even' && arrivals !== 'random')
    throw new Refusal(`arrivals: ${arrivals} is neither even nor random`);
  for (const [field, needed] of NEEDS)
    if (spec[field] && !spec[needed]) throw new Refusal(`${field}: this has no effect without ${needed}`);
  const tries = perSecond * (retries + 1);
  if (tries > MAX_TRIES_PER_SECOND)
    throw new Refusal(
      `retries: ${perSecond} requests a second with ${retries} retries each could make ${tries} tries a second, and the limit is ${MAX_TRIES_PER_SECOND}`,
    );
}

function checkCalls({ followsCalls = false, callSwitches = {} }: UsersSpec): void {
  if (typeof followsCalls !== 'boolean') throw new Refusal(`followsCalls: ${followsCalls} is neither true nor false`);
  for (const [id, isOn] of Object.entries(callSwitches ?? {}))
    if (typeof isOn !== 'boolean' || !/^\w+\/[^/]+\/[^/]+>Service\/[^/]+\/[^/]+$/.test(id))
      throw new Refusal(
        `callSwitches: "${id}" has to be KIND/NAMESPACE/NAME>Service/NAMESPACE/NAME, set to true or false`,
      );
}
