import type { ReplicationController } from '../../../model/api/generated/types.ts';
import { fill, mapField, put } from '../share.ts';
import { atLeastZero, type Errors, required } from '../validation/field.ts';
import { countOf, created, labelsText } from './columns.ts';
import { selectable } from './fields.ts';
import { kind, SCALE, subresource } from './kind.ts';
import { defaultPodTemplate } from './pod/defaults.ts';
import { validateReplicaStatus } from './replicaset.ts';
import { containerCells, validateTemplate, WIDE, workloadWarnings } from './workload.ts';

export const replicationController = kind<ReplicationController>('v1', 'ReplicationController', {
  folder: 'controllers',
  shortNames: ['rc'],
  categories: ['all'],
  subresources: [SCALE, subresource('status', 'ReplicationController')],
  isSeldom: true,
  orphansByDefault: {},
  defaults(one) {
    const labels = one.spec.template?.metadata?.labels;
    const spec = mapField(fill(one.spec, { replicas: 1, selector: labels }), 'template', defaultPodTemplate);
    return put(put(one, 'metadata', fill(one.metadata, { labels })), 'spec', spec);
  },
  hasGeneration: true,
  templateOf: ({ spec }) => spec.template,
  checks: { create: validate, status: validateReplicaStatus },
  warnings: workloadWarnings,
  fields: selectable('status.replicas'),
  columns: {
    names: `Name,Desired:i,Current:i,Ready:i,Age,${WIDE}`,
    cells: (one, now) => [
      one.metadata.name,
      one.spec.replicas ?? 0,
      one.status?.replicas ?? 0,
      one.status?.readyReplicas ?? 0,
      created(one, now),
      ...containerCells(one.spec.template),
      labelsText(one.spec.selector),
    ],
  },
});

/** Source: pkg/apis/core/validation/validation.go (ValidateReplicationControllerSpec) */
function validate(errors: Errors, { spec }: ReplicationController): void {
  const { selector, template } = spec;
  atLeastZero(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  if (countOf(selector) === 0) required(errors, 'spec.selector');
  atLeastZero(errors, 'spec.replicas', spec.replicas);
  if (template === undefined) required(errors, 'spec.template');
  else validateTemplate(errors, { selector: { matchLabels: selector }, template }, 'ReplicationController', true);
}
