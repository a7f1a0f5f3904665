import type { ResourceQuota } from '../../../model/api/generated/types.ts';
import { compareQuantities } from '../../../model/api/quantity.ts';
import { deepEqual, mapField, put } from '../share.ts';
import { type Errors, IMMUTABLE, invalid } from '../validation/field.ts';
import { isQuotaResource, validateAmount, validateResourceName } from '../validation/resources.ts';
import { created } from './columns.ts';
import { kind, subresource } from './kind.ts';
import { roundedUp } from './pod/defaults.ts';
import { validateScopes } from './quota-scopes.ts';

export const resourceQuota = kind<ResourceQuota>('v1', 'ResourceQuota', {
  shortNames: ['quota'],
  subresources: [subresource('status', 'ResourceQuota')],
  isShownWhenDeleted: true,
  defaults: (quota) => put(quota, 'spec', mapField(quota.spec, 'hard', roundedUp)),
  checks: {
    create: (errors, quota) => validate(errors, quota),
    update: validate,
    status(errors, quota, old) {
      if (quota.status === old.status) return;
      validateList(errors, 'status.hard', quota.status?.hard);
      validateList(errors, 'status.used', quota.status?.used);
    },
  },
  warnings,
  columns: {
    names: 'Name,Request,Limit,Age',
    cells(quota, now) {
      const uses = Object.keys(quota.spec?.hard ?? {}).sort();
      const show = (names: string[]): string =>
        names
          .map((name) => `${name}: ${quota.status?.used?.[name] ?? '0'}/${quota.status?.hard?.[name] ?? '0'}`)
          .join(', ');
      return [
        quota.metadata.name,
        show(uses.filter((name) => !name.startsWith('limits.'))),
        show(uses.filter((name) => name.startsWith('limits.'))),
        created(quota, now),
      ];
    },
  },
});

/** Source: pkg/apis/core/validation/validation.go (ValidateResourceQuota) */
function validate(errors: Errors, { spec, status }: ResourceQuota, old?: ResourceQuota): void {
  validateList(errors, 'spec.hard', spec.hard);
  validateScopes(errors, spec);
  if (old === undefined) {
    validateList(errors, 'status.hard', status?.hard);
    validateList(errors, 'status.used', status?.used);
    return;
  }
  const [now, before] = [spec, old.spec].map(({ scopes = [] }) => [...new Set(scopes)].sort());
  if (!deepEqual(now, before)) invalid(errors, 'spec.scopes', spec.scopes ?? null, IMMUTABLE);
}

function validateList(errors: Errors, field: string, list: Record<string, string> | undefined): void {
  for (const name in list) {
    const at = `${field}[${name}]`;
    validateResourceName(errors, at, name);
    if (!name.includes('/') && !isQuotaResource(name))
      invalid(errors, at, name, 'must be a standard resource for quota');
    validateAmount(errors, at, name, list[name] as string);
  }
}

/** Nobody asks for more than may be used. Source: pkg/registry/core/resourcequota/strategy.go (WarningsOnCreate) */
function warnings({ spec: { hard = {} } }: ResourceQuota, old?: ResourceQuota): string[] {
  if (old !== undefined) return [];
  return ['cpu', 'memory', 'storage', 'ephemeral-storage'].flatMap((name) => {
    const asked = `requests.${name}`;
    const used = `limits.${name}`;
    const isBare = hard[asked] === undefined && (name === 'cpu' || name === 'memory');
    const request = hard[isBare ? name : asked];
    const limit = hard[used];
    if (request === undefined || limit === undefined || compareQuantities(request, limit) <= 0) return [];
    return [`ResourceQuota ${isBare ? name : asked} (${request}) should be less than ${used} (${limit})`];
  });
}
