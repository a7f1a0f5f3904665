import type { Beat } from '../../model/protocol/story.ts';
import type { BeatFacts } from '../../words/beat-facts.ts';
import type { SimulatedCluster } from '../index.ts';
import { shownWith } from '../observe/story/shown.ts';
import { APPS, REQUESTS, WISHES } from './claims/apps.ts';
import { CLOUD } from './claims/cloud.ts';
import { CLUSTER } from './claims/cluster.ts';
import { type Checks, type Claim, Observer } from './claims/observer.ts';
import { PODS } from './claims/pods.ts';
import { MILESTONES, WORKLOADS } from './claims/workloads.ts';

export type { Claim };

export const CHECKS: Checks<BeatFacts> = {
  ...WISHES,
  ...PODS,
  ...APPS,
  ...REQUESTS,
  ...WORKLOADS,
  ...MILESTONES,
  ...CLUSTER,
  ...CLOUD,
};

/**
 * Takes the cluster from step to step, and lists every count or state that a step says and the cluster does not have. The
 * last step is shown until `endsAt`, so it has to hold then too. `look` may add what else is wrong at each of these moments.
 */
export function disagreements(
  cluster: SimulatedCluster,
  beats: readonly Beat[],
  endsAt = 0,
  look: (beat: Beat) => readonly Claim[] = () => [],
): string[] {
  const last = beats.at(-1);
  const moments = [...beats, ...(last && endsAt > last.to ? [{ ...last, to: endsAt }] : [])];
  return moments.flatMap((beat) => {
    cluster.advanceTo(beat.to);
    const claimsOf = CHECKS[beat.fact.say];
    return [...claimsOf(beat.fact as never, new Observer(shownWith(cluster, beat), beat)), ...look(beat)].flatMap(
      ([said, found]) =>
        said === found ? [] : `${JSON.stringify(beat.fact)} says ${said}, but the cluster has ${found}`,
    );
  });
}
