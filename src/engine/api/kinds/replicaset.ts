import type { ReplicaSet } from '../../../model/api/generated/types.ts';
import { fill, mapField, put } from '../share.ts';
import { atLeastZero, type Errors } from '../validation/field.ts';
import { created } from './columns.ts';
import { kind, SCALE, subresource } from './kind.ts';
import { defaultPodTemplate } from './pod/defaults.ts';
import { validateParts, validatePods, WIDE, wideCells, workloadChecks, workloadWarnings } from './workload.ts';

export const replicaSet = kind<ReplicaSet>('apps/v1', 'ReplicaSet', {
  shortNames: ['rs'],
  categories: ['all'],
  subresources: [SCALE, subresource('status', 'ReplicaSet')],
  defaults: (set) => put(set, 'spec', mapField(fill(set.spec, { replicas: 1 }), 'template', defaultPodTemplate)),
  hasGeneration: true,
  templateOf: ({ spec }) => spec.template,
  checks: workloadChecks<ReplicaSet>(validate, validateReplicaStatus),
  warnings: workloadWarnings,
  columns: {
    names: `Name,Desired:i,Current:i,Ready:i,Age,${WIDE}`,
    cells: (set, now) => [
      set.metadata.name,
      set.spec.replicas ?? 0,
      set.status?.replicas ?? 0,
      set.status?.readyReplicas ?? 0,
      created(set, now),
      ...wideCells(set),
    ],
  },
});

/** Source: pkg/apis/apps/validation/validation.go (ValidateReplicaSetSpec) */
function validate(errors: Errors, set: ReplicaSet): void {
  const { spec } = set;
  atLeastZero(errors, 'spec.replicas', spec.replicas);
  atLeastZero(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  validatePods(errors, spec, 'ReplicaSet');
}

const COUNTS = [
  'replicas',
  'fullyLabeledReplicas',
  'readyReplicas',
  'availableReplicas',
  'observedGeneration',
  'terminatingReplicas',
] as const;

/** The counts of a ReplicaSet or a ReplicationController. */
export function validateReplicaStatus(errors: Errors, { status = { replicas: 0 } }: Pick<ReplicaSet, 'status'>): void {
  for (const key of COUNTS) atLeastZero(errors, `status.${key}`, status[key]);
  validateParts(errors, status, ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'], 'status.replicas');
}
