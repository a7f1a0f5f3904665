/** Compares two clusters. What is only a matter of timing, or was added by the reader, is no difference. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { Difference, Observation } from '../format/comparison.ts';
import { type Observations, observe } from './observations.ts';

/** A cluster, and the same one when its stop began. */
export interface Moment {
  readonly cluster: SimulatedCluster;
  readonly start: SimulatedCluster;
}

const LOOKS = 6;
const LOOK_EVERY_MS = 4_000;
/** So many requests can be lost by chance when a pod stops. */
const FEW_REQUESTS = 3;
/** These change without anybody's act. */
const PASSING: readonly Observation['what'][] = ['ready', 'endpoints', 'served', 'running'];

/** What is observed in a copy that is left alone for a while. */
function* futureOf({ cluster, start }: Moment): Generator<Observations> {
  const copy = cluster.fork();
  for (let look = 0; look < LOOKS; look++) {
    copy.advance(LOOK_EVERY_MS);
    stopIfPartMissed();
    yield observe(copy, start);
  }
}

/** The script's clusters stand still, so their future is worked out once. */
const futures = new WeakMap<SimulatedCluster, readonly Observations[]>();

function agree(expected: Observation | undefined, found: Observation | undefined): boolean {
  if (expected?.what !== 'failed') return expected?.value === found?.value;
  const counts = [Number(expected.value), Number(found?.value)];
  return Math.min(...counts) > FEW_REQUESTS || Math.max(...counts) <= FEW_REQUESTS * (1 + Math.min(...counts));
}

/** By the ids of the observations. */
export function differencesOf(own: Moment, script: Moment): Map<string, Difference> {
  const found = observe(own.cluster, own.start);
  const expected = observe(script.cluster, script.start);
  // The script may end just before its users recover, so an outage is compared with what follows.
  const isOutage = ({ what, value }: Observation): boolean => what === 'served' && value !== 'all';
  let open = [...expected].filter(([id, one]) =>
    found.has(id) ? isOutage(one) || !agree(one, found.get(id)) : one.what === 'exists',
  );
  if (open.length === 0) return new Map();
  const later = futures.get(script.cluster) ?? [...futureOf(script)];
  futures.set(script.cluster, later);
  const isInScript = (id: string, seen: Observations): boolean =>
    (id === 'served' ? later : [expected, ...later]).some((one) => agree(one.get(id), seen.get(id)));
  open = open.filter(([id]) => !isInScript(id, found));
  const future = futureOf(own);
  while (open.some(([, { what }]) => PASSING.includes(what))) {
    const { done, value: seen } = future.next();
    if (done) break;
    open = open.filter(([id, { what }]) => !PASSING.includes(what) || !isInScript(id, seen));
  }
  const before = observe(script.start);
  return new Map(
    open.map(([id, one]) => {
      const isChoice = before.get(id)?.value !== one.value;
      const { value } = (isOutage(one) && later.at(-1)?.get(id)) || one;
      return [id, { ...(found.get(id) ?? { ...one, value: 0 }), expected: value, isChoice }];
    }),
  );
}
