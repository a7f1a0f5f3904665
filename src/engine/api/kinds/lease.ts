import type { Lease } from '../../../model/api/generated/types.ts';
import { invalid } from '../validation/field.ts';
import { created } from './columns.ts';
import { kind } from './kind.ts';

export const lease = kind<Lease>('coordination.k8s.io/v1', 'Lease', {
  isCreatedByPut: true,
  // Renewals are many; those of nodes go with their node.
  isUncollected: true,
  needsVersion: true,
  checks: {
    /** Source: pkg/apis/coordination/validation/validation.go */
    create(errors, { spec = {} }) {
      const { leaseDurationSeconds, leaseTransitions } = spec;
      if (leaseDurationSeconds !== undefined && leaseDurationSeconds <= 0)
        invalid(errors, 'spec.leaseDurationSeconds', leaseDurationSeconds, 'must be greater than 0');
      if (leaseTransitions !== undefined && leaseTransitions < 0)
        invalid(errors, 'spec.leaseTransitions', leaseTransitions, 'must be greater than or equal to 0');
    },
  },
  columns: {
    names: 'Name,Holder,Age',
    cells: (lease, now) => [lease.metadata.name, lease.spec?.holderIdentity ?? '', created(lease, now)],
  },
});
