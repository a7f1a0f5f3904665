import type { PodDisruptionBudget } from '../../../model/api/generated/types.ts';
import { checkPathSegment } from '../../../model/api/names.ts';
import {
  atLeastZero,
  atMostHundredPercent,
  type Errors,
  intOrPercent,
  invalid,
  unsupported,
} from '../validation/field.ts';
import { validateLabelSelector } from '../validation/labels.ts';
import { created } from './columns.ts';
import { kind, subresource } from './kind.ts';

const COUNTS = ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'] as const;

export const podDisruptionBudget = kind<PodDisruptionBudget>('policy/v1', 'PodDisruptionBudget', {
  shortNames: ['pdb'],
  subresources: [subresource('status', 'PodDisruptionBudget')],
  checkName: checkPathSegment,
  hasGeneration: true,
  needsVersion: true,
  checks: {
    create: validate,
    status(errors, { status }) {
      for (const key of COUNTS) atLeastZero(errors, `status.${key}`, status?.[key]);
    },
  },
  columns: {
    names: 'Name,Min Available,Max Unavailable,Allowed Disruptions:i,Age',
    cells: (budget, now) => [
      budget.metadata.name,
      `${budget.spec.minAvailable ?? 'N/A'}`,
      `${budget.spec.maxUnavailable ?? 'N/A'}`,
      budget.status?.disruptionsAllowed ?? 0,
      created(budget, now),
    ],
  },
});

/** Source: pkg/apis/policy/validation/validation.go */
function validate(errors: Errors, budget: PodDisruptionBudget): void {
  const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy } = budget.spec;
  if (minAvailable !== undefined && maxUnavailable !== undefined)
    invalid(errors, 'spec', budget.spec, 'minAvailable and maxUnavailable cannot be both set');
  intOrPercent(errors, 'spec.minAvailable', minAvailable);
  atMostHundredPercent(errors, 'spec.minAvailable', minAvailable);
  intOrPercent(errors, 'spec.maxUnavailable', maxUnavailable);
  atMostHundredPercent(errors, 'spec.maxUnavailable', maxUnavailable);
  validateLabelSelector(errors, 'spec.selector', selector);
  if (
    unhealthyPodEvictionPolicy !== undefined &&
    !['AlwaysAllow', 'IfHealthyBudget'].includes(unhealthyPodEvictionPolicy)
  )
    unsupported(errors, 'spec.unhealthyPodEvictionPolicy', unhealthyPodEvictionPolicy, [
      'AlwaysAllow',
      'IfHealthyBudget',
    ]);
}
