import type { Pod } from '../../model/api/generated/types.ts';
import { podKeyOf } from './cache.ts';
import type { Profile } from './config.ts';
import type { Cycle, FilterStatus } from './framework.ts';

/** What the filters say of a node as the cache has it at this moment. */
export type Trial = (slot: number) => FilterStatus | undefined;

/**
 * Tries one node with the pods that wait for it and without them: they may take its room, and they may never come.
 * Source: pkg/scheduler/framework/runtime/framework.go (RunFilterPluginsWithNominatedPods)
 */
export function trialOf(cycle: Cycle, profile: Profile): Trial {
  const nominees = nomineesBySlot(cycle);
  return (slot) => {
    const pods = nominees.get(slot);
    return (pods && tryWith(cycle, profile, slot, pods)) ?? tryNode(cycle, profile, slot);
  };
}

/** The nodes that refuse the pod once those count that wait for them; undefined when nobody waits. */
export function refusalsForNominees(cycle: Cycle, profile: Profile): Map<number, FilterStatus> | undefined {
  if (cycle.cache.nominations.size === 0) return undefined;
  const refusals = new Map<number, FilterStatus>();
  for (const [slot, pods] of nomineesBySlot(cycle)) {
    const status = tryWith(cycle, profile, slot, pods);
    if (status) refusals.set(slot, status);
  }
  return refusals;
}

/** Room is held only against pods that are no more important. */
function nomineesBySlot({ cache, pod }: Cycle): Map<number, Pod[]> {
  const bySlot = new Map<number, Pod[]>();
  const own = podKeyOf(pod);
  for (const [key, other] of cache.nominations) {
    const slot = cache.slotOf(other.node);
    if (slot === undefined || key === own || (other.pod.spec.priority ?? 0) < (pod.spec.priority ?? 0)) continue;
    bySlot.set(slot, [...(bySlot.get(slot) ?? []), other.pod]);
  }
  return bySlot;
}

function tryWith(cycle: Cycle, profile: Profile, slot: number, pods: readonly Pod[]): FilterStatus | undefined {
  const { cache } = cycle;
  for (const pod of pods) cache.assume(pod, cache.nameOf(slot));
  const status = tryNode(cycle, profile, slot);
  for (const pod of pods) cache.forget(podKeyOf(pod));
  return status;
}

/** Each plugin takes its PreFilter again, as the pods in the cache are no longer those that it counted. */
function tryNode(cycle: Cycle, { filters, preFilters }: Profile, slot: number): FilterStatus | undefined {
  for (const plugin of filters) {
    const prepared = preFilters.includes(plugin) ? plugin.preFilter!(cycle) : undefined;
    if (prepared === 'skip') continue;
    if (prepared && 'status' in prepared) return prepared.status;
    const status = plugin.filter
      ? plugin.filter(cycle, slot)
      : plugin.check!(cycle.shape.placement, cycle.cache.nodes[slot]!);
    if (status) return status;
  }
  return undefined;
}
