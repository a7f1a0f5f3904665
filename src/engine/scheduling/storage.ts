import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { objectKey } from '../api/client/informer.ts';
import { claimKeyOf, claimKeysOf } from '../api/volume-matching.ts';
import { defineTable } from '../kernel/table.ts';

/** What a claim that waited for its first consumer gets: a volume that is there or, without one, a new one for the node. */
export interface ClaimPlan {
  readonly claim: string;
  readonly node: string;
  readonly volume?: string;
}

const newVolumes = defineTable<PersistentVolume>('scheduler/volumes', { claim: claimKeyOf });
const newPlans = defineTable<readonly ClaimPlan[]>('scheduler/plans', {
  claim: (plans) => plans.map(({ claim }) => claim),
  volume: (plans) => plans.flatMap(({ volume }) => volume ?? []),
});

/**
 * What the scheduler believes of claims, volumes and classes, with the choices that it has made and not yet seen stored.
 * Source: pkg/scheduler/framework/plugins/volumebinding/assume_cache.go
 */
export class StorageCache {
  readonly claims = new Map<string, PersistentVolumeClaim>();
  readonly volumes = newVolumes();
  readonly classes = new Map<string, StorageClass>();
  readonly resourceClaims = new Map<string, KubernetesObject>();
  /** By the pod that waits for them. */
  readonly plans = newPlans();
  /** How many placed pods use each claim. */
  readonly users = new Map<string, number>();

  set(object: KubernetesObject): void {
    this.homeOf(object).set(objectKey(object), object as never);
  }

  delete(object: KubernetesObject): void {
    this.homeOf(object).delete(objectKey(object));
  }

  countUser(pod: Pod, sign: 1 | -1): void {
    for (const key of claimKeysOf(pod)) {
      const count = (this.users.get(key) ?? 0) + sign;
      if (count === 0) this.users.delete(key);
      else this.users.set(key, count);
    }
  }

  /** What has been chosen for a claim on behalf of another pod. */
  planFor(claim: string): ClaimPlan | undefined {
    return this.plans.by('claim', claim)[0]?.find((plan) => plan.claim === claim);
  }

  private homeOf({ kind }: KubernetesObject): StorageCache['claims' | 'volumes' | 'classes' | 'resourceClaims'] {
    if (kind === 'ResourceClaim') return this.resourceClaims;
    if (kind === 'StorageClass') return this.classes;
    return kind === 'PersistentVolume' ? this.volumes : this.claims;
  }
}
