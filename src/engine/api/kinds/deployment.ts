import type { Deployment, DeploymentSpec } from '../../../model/api/generated/types.ts';
import { deepEqual, fill, mapField, put } from '../share.ts';
import {
  atLeastZero,
  atMostHundredPercent,
  type Errors,
  forbidden,
  intOrPercent,
  invalid,
  numberOf,
  unsupported,
} from '../validation/field.ts';
import { created } from './columns.ts';
import { internalForm } from './internal-form.ts';
import { kind, SCALE, subresource } from './kind.ts';
import { defaultPodTemplate } from './pod/defaults.ts';
import { validateParts, validatePods, WIDE, wideCells, workloadChecks, workloadWarnings } from './workload.ts';

export const deployment = kind<Deployment>('apps/v1', 'Deployment', {
  shortNames: ['deploy'],
  categories: ['all'],
  subresources: [SCALE, subresource('status', 'Deployment')],
  defaults: fillIn,
  hasGeneration: true,
  templateOf: ({ spec }) => spec.template,
  // Its annotations are copied to its ReplicaSets, so they count as well.
  isNewGeneration: ({ metadata }, old) => !deepEqual(metadata.annotations ?? {}, old.metadata.annotations ?? {}),
  keptByStatus: ['labels'],
  checks: workloadChecks(validate, validateStatus),
  warnings: workloadWarnings,
  columns: {
    names: `Name,Ready,Up-to-date,Available,Age,${WIDE}`,
    cells: (deployment, now) => [
      deployment.metadata.name,
      `${deployment.status?.readyReplicas ?? 0}/${deployment.spec.replicas ?? 0}`,
      deployment.status?.updatedReplicas ?? 0,
      deployment.status?.availableReplicas ?? 0,
      created(deployment, now),
      ...wideCells(deployment),
    ],
  },
});

/** Source: pkg/apis/apps/v1/defaults.go (SetDefaults_Deployment) */
function fillIn(deployment: Deployment): Deployment {
  let spec = fill(deployment.spec, { replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 });
  let strategy = fill(spec.strategy ?? {}, { type: 'RollingUpdate' });
  if (strategy.type === 'RollingUpdate')
    strategy = put(
      strategy,
      'rollingUpdate',
      fill(strategy.rollingUpdate ?? {}, { maxUnavailable: '25%', maxSurge: '25%' }),
    );
  spec = put(spec, 'strategy', strategy);
  return put(deployment, 'spec', mapField(spec, 'template', defaultPodTemplate));
}

/** Source: pkg/apis/apps/validation/validation.go (ValidateDeploymentSpec) */
function validate(errors: Errors, deployment: Deployment): void {
  const { spec } = deployment;
  atLeastZero(errors, 'spec.replicas', spec.replicas);
  validatePods(errors, spec, 'ReplicaSet');
  validateStrategy(errors, spec.strategy);
  atLeastZero(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  atLeastZero(errors, 'spec.revisionHistoryLimit', spec.revisionHistoryLimit);
  const deadline = spec.progressDeadlineSeconds;
  if (deadline === undefined) return;
  atLeastZero(errors, 'spec.progressDeadlineSeconds', deadline);
  if (deadline <= (spec.minReadySeconds ?? 0))
    invalid(errors, 'spec.progressDeadlineSeconds', deadline, 'must be greater than minReadySeconds');
}

function validateStrategy(errors: Errors, strategy: DeploymentSpec['strategy']): void {
  const at = 'spec.strategy';
  switch (strategy?.type) {
    case 'Recreate':
      if (strategy.rollingUpdate !== undefined)
        forbidden(errors, `${at}.rollingUpdate`, "may not be specified when strategy `type` is 'Recreate'");
      break;
    case 'RollingUpdate': {
      const { maxUnavailable, maxSurge } = strategy.rollingUpdate ?? {};
      intOrPercent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
      intOrPercent(errors, `${at}.rollingUpdate.maxSurge`, maxSurge);
      if (numberOf(maxUnavailable) === 0 && numberOf(maxSurge) === 0)
        invalid(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable ?? 0, 'may not be 0 when `maxSurge` is 0');
      atMostHundredPercent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
      break;
    }
    default:
      unsupported(errors, at, internalForm('DeploymentStrategy', strategy), ['Recreate', 'RollingUpdate']);
  }
}

const COUNTS = [
  'observedGeneration',
  'replicas',
  'updatedReplicas',
  'readyReplicas',
  'availableReplicas',
  'unavailableReplicas',
  'terminatingReplicas',
  'collisionCount',
] as const;

function validateStatus(errors: Errors, { status = {} }: Deployment): void {
  for (const key of COUNTS) atLeastZero(errors, `status.${key}`, status[key]);
  validateParts(errors, status, ['updatedReplicas', 'readyReplicas', 'availableReplicas'], 'status.replicas');
}
