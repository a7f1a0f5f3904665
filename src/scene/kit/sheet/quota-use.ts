/** How much of a quota is used, and how many pods it keeps out. */
import type { Deployment, ResourceQuota } from '../../../model/api/generated/types.ts';
import { quantityNanos } from '../../../model/api/quantity.ts';
import type { App } from '../apps.ts';
import { amountText, parseAmount } from './amounts.ts';

/** It reads as "`used` of `hard` `resource`": "3 of 4 pods", or "0.5 of 2 CPUs (requests)". */
export interface Use {
  readonly quota: ResourceQuota;
  readonly resource: string;
  readonly used: string;
  readonly hard: string;
  readonly share: number;
}

export const tightestUse = (quotas: readonly ResourceQuota[]): Use | undefined =>
  quotas
    .flatMap((quota) => Object.keys(quota.status?.hard ?? {}).map((resource) => usageOf(quota, resource)))
    .sort((one, other) => other.share - one.share)[0];

function usageOf(quota: ResourceQuota, resource: string): Use {
  const used = String(quota.status?.used?.[resource] ?? 0);
  const hard = String(quota.status?.hard?.[resource]);
  const most = Number(quantityNanos(hard));
  const share = most > 0 ? Number(quantityNanos(used)) / most : 1;
  const [, limited = 'requests', sort] = /^(?:(requests|limits)\.)?(\w+)$/.exec(resource) ?? [];
  if (sort !== 'cpu' && sort !== 'memory') return { quota, resource, used, hard, share };
  const part = amountText(sort, parseAmount(sort, used));
  const all = amountText(sort, parseAmount(sort, hard));
  const isSameUnit = sort === 'cpu' || part.endsWith(all.slice(-3));
  return { quota, resource: `(${limited})`, used: isSameUnit ? part.replace(/\s.*/, '') : part, hard: all, share };
}

/** How many pods a Deployment lacks because the API server refuses them. */
export function refusedOf({ object, pods, leaving }: App, reason: RegExp = /(exceeded|failed) quota/): number {
  const { spec, status } = object as Deployment;
  const isRefused = status?.conditions?.some(
    ({ type, message }) => type === 'ReplicaFailure' && reason.test(message ?? ''),
  );
  return isRefused ? Math.max(0, (spec?.replicas ?? 1) - pods.length + leaving) : 0;
}
