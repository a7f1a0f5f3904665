import type {
  PersistentVolumeClaim,
  PodTemplateSpec,
  StatefulSet,
  StatefulSetSpec,
} from '../../../model/api/generated/types.ts';
import { checkLabel } from '../../../model/api/names.ts';
import { deepEqual, fill, mapField, mapShared, put } from '../share.ts';
import {
  atLeastZero,
  atMostHundredPercent,
  complain,
  type Errors,
  forbidden,
  intOrPercent,
  invalid,
  numberOf,
  oneOf,
} from '../validation/field.ts';
import { sizeWarnings, validateClaimSpec } from './claim.ts';
import { created } from './columns.ts';
import { internalForm } from './internal-form.ts';
import { kind, SCALE, subresource } from './kind.ts';
import { defaultPodTemplate } from './pod/defaults.ts';
import { defaultClaim } from './storage/persistentvolumeclaim.ts';
import { containerCells, validateCollisions, validateParts, validatePods, workloadWarnings } from './workload.ts';

export const statefulSet = kind<StatefulSet>('apps/v1', 'StatefulSet', {
  shortNames: ['sts'],
  categories: ['all'],
  subresources: [SCALE, subresource('status', 'StatefulSet')],
  isSeldom: true,
  defaults: fillIn,
  hasGeneration: true,
  checkName: checkLabel,
  templateOf: ({ spec }) => spec.template,
  checks: { create: validate, update: validateUpdate, status: validateStatus },
  warnings: (set, old) => [
    ...workloadWarnings(set, old),
    ...(set.spec.volumeClaimTemplates ?? []).flatMap(({ spec }, i) =>
      sizeWarnings(`spec.volumeClaimTemplates[${i}]`, spec),
    ),
    ...((set.spec.revisionHistoryLimit ?? 0) < 0
      ? ['spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended']
      : []),
  ],
  columns: {
    names: 'Name,Ready,Age,Containers*,Images*',
    cells: (set, now) => [
      set.metadata.name,
      `${set.status?.readyReplicas ?? 0}/${set.spec.replicas}`,
      created(set, now),
      ...containerCells(set.spec.template),
    ],
  },
});

/** The template with a volume for each claim template, in place of its own of that name; claims' names end in `suffix`. */
export function templateWithClaims(
  { volumeClaimTemplates = [] }: StatefulSetSpec,
  template: PodTemplateSpec,
  suffix = '',
): PodTemplateSpec {
  if (volumeClaimTemplates.length === 0 || template.spec === undefined) return template;
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''));
  const claimed = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name + suffix } }));
  const others = template.spec.volumes?.filter(({ name }) => !names.has(name)) ?? [];
  return { ...template, spec: { ...template.spec, volumes: [...claimed, ...others] } };
}

/** Source: pkg/apis/apps/v1/defaults.go (SetDefaults_StatefulSet) */
function fillIn(set: StatefulSet): StatefulSet {
  let spec = fill(set.spec, { podManagementPolicy: 'OrderedReady', replicas: 1, revisionHistoryLimit: 10 });
  let strategy = spec.updateStrategy ?? {};
  if (strategy.type === undefined) strategy = fill(strategy, { type: 'RollingUpdate', rollingUpdate: {} });
  if (strategy.type === 'RollingUpdate')
    strategy = mapField(strategy, 'rollingUpdate', (rolling) => fill(rolling, { partition: 0 }));
  const retention = fill(spec.persistentVolumeClaimRetentionPolicy ?? {}, {
    whenDeleted: 'Retain',
    whenScaled: 'Retain',
  });
  spec = put(put(spec, 'updateStrategy', strategy), 'persistentVolumeClaimRetentionPolicy', retention);
  spec = mapField(spec, 'volumeClaimTemplates', (claims) => mapShared(claims, defaultTemplate));
  return put(set, 'spec', mapField(spec, 'template', defaultPodTemplate));
}

function defaultTemplate(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  return defaultClaim(put(put(claim, 'apiVersion', 'v1'), 'kind', 'PersistentVolumeClaim'));
}

/** Source: pkg/apis/apps/validation/validation.go (ValidateStatefulSetSpec) */
function validate(errors: Errors, { spec }: StatefulSet, isNew = true): void {
  if (spec.podManagementPolicy !== 'OrderedReady' && spec.podManagementPolicy !== 'Parallel')
    invalid(errors, 'spec.podManagementPolicy', spec.podManagementPolicy, "must be 'OrderedReady' or 'Parallel'");
  validateStrategy(errors, spec);
  for (const key of ['whenDeleted', 'whenScaled'] as const)
    oneOf(
      errors,
      `spec.persistentVolumeClaimRetentionPolicy.${key}`,
      spec.persistentVolumeClaimRetentionPolicy?.[key],
      ['Retain', 'Delete'],
    );
  for (const [index, claim] of (spec.volumeClaimTemplates ?? []).entries())
    if (isNew) validateClaimSpec(errors, `spec.volumeClaimTemplates[${index}].spec`, claim.spec ?? {});
  atLeastZero(errors, 'spec.replicas', spec.replicas);
  atLeastZero(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  atLeastZero(errors, 'spec.ordinals.start', spec.ordinals?.start);
  if (isNew && spec.serviceName) complain(errors, 'spec.serviceName', spec.serviceName, checkLabel(spec.serviceName));
  // The controller says what its pods are called.
  const unnamed = mapField(spec.template, 'spec', (pod) =>
    put(put(pod, 'hostname', undefined), 'subdomain', undefined),
  );
  validatePods(errors, { selector: spec.selector, template: templateWithClaims(spec, unnamed) }, 'StatefulSet');
}

function validateStrategy(errors: Errors, { updateStrategy = {} }: StatefulSetSpec): void {
  const { type, rollingUpdate } = updateStrategy;
  const at = 'spec.updateStrategy.rollingUpdate';
  if (type === 'RollingUpdate') {
    const { partition, maxUnavailable = 1 } = rollingUpdate ?? {};
    atLeastZero(errors, `${at}.partition`, partition);
    intOrPercent(errors, `${at}.maxUnavailable`, maxUnavailable);
    if (numberOf(maxUnavailable) === 0) invalid(errors, `${at}.maxUnavailable`, maxUnavailable, 'cannot be 0');
    atMostHundredPercent(errors, `${at}.maxUnavailable`, maxUnavailable);
  } else if (type !== 'OnDelete')
    invalid(
      errors,
      'spec.updateStrategy',
      internalForm('StatefulSetUpdateStrategy', updateStrategy),
      "must be 'RollingUpdate' or 'OnDelete'",
    );
  else if (rollingUpdate !== undefined) {
    const shown = internalForm('RollingUpdateStatefulSetStrategy', rollingUpdate);
    invalid(errors, at, shown, "only allowed for updateStrategy 'RollingUpdate'");
  }
}

function validateUpdate(errors: Errors, set: StatefulSet, old: StatefulSet): void {
  if (set.spec === old.spec) return;
  validate(errors, set, false);
  const kept = ['selector', 'serviceName', 'podManagementPolicy', 'volumeClaimTemplates'] as const;
  if (kept.some((key) => !deepEqual(set.spec[key], old.spec[key])))
    forbidden(
      errors,
      'spec',
      "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
    );
}

function validateStatus(errors: Errors, set: StatefulSet, old: StatefulSet): void {
  const { status = { replicas: 0 } } = set;
  const parts = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const;
  for (const key of ['replicas', ...parts, 'observedGeneration', 'collisionCount'] as const)
    atLeastZero(errors, `status.${key}`, status[key]);
  validateParts(errors, status, parts, 'status.replicas', 'status.readyReplicas');
  validateCollisions(errors, set, old);
}
