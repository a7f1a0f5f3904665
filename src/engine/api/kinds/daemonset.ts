import type { DaemonSet, DaemonSetSpec } from '../../../model/api/generated/types.ts';
import { deepEqual, fill, mapField, put } from '../share.ts';
import {
  atLeastZero,
  atMostHundredPercent,
  type Errors,
  intOrPercent,
  invalid,
  numberOf,
  required,
  unsupported,
} from '../validation/field.ts';
import { created, labelsText } from './columns.ts';
import { internalForm } from './internal-form.ts';
import { kind, subresource } from './kind.ts';
import { defaultPodTemplate } from './pod/defaults.ts';
import { templateWarnings } from './pod/warnings.ts';
import { validatePods, WIDE, wideCells, workloadChecks } from './workload.ts';

export const daemonSet = kind<DaemonSet>('apps/v1', 'DaemonSet', {
  shortNames: ['ds'],
  categories: ['all'],
  subresources: [subresource('status', 'DaemonSet')],
  defaults: fillIn,
  hasGeneration: true,
  templateOf: ({ spec }) => spec.template,
  finish: countTemplate,
  checks: workloadChecks(validate, validateStatus),
  warnings: ({ spec }, old) =>
    old !== undefined && deepEqual(spec.template, old.spec.template)
      ? []
      : templateWarnings('spec.template', spec.template),
  columns: {
    names: `Name,Desired:i,Current:i,Ready:i,Up-to-date:i,Available:i,Node Selector,Age,${WIDE}`,
    cells: (set, now) => [
      set.metadata.name,
      set.status?.desiredNumberScheduled ?? 0,
      set.status?.currentNumberScheduled ?? 0,
      set.status?.numberReady ?? 0,
      set.status?.updatedNumberScheduled ?? 0,
      set.status?.numberAvailable ?? 0,
      labelsText(set.spec.template.spec?.nodeSelector),
      created(set, now),
      ...wideCells(set),
    ],
  },
});

/** Source: pkg/apis/apps/v1/defaults.go (SetDefaults_DaemonSet) */
function fillIn(set: DaemonSet): DaemonSet {
  let spec = fill(set.spec, { revisionHistoryLimit: 10 });
  let strategy = fill(spec.updateStrategy ?? {}, { type: 'RollingUpdate' });
  if (strategy.type === 'RollingUpdate')
    strategy = put(strategy, 'rollingUpdate', fill(strategy.rollingUpdate ?? {}, { maxUnavailable: 1, maxSurge: 0 }));
  spec = put(spec, 'updateStrategy', strategy);
  return put(set, 'spec', mapField(spec, 'template', defaultPodTemplate));
}

const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';

/**
 * An annotation counts the versions of the template, whatever the client sends.
 * Source: pkg/registry/apps/daemonset/strategy.go; stored as an annotation by pkg/apis/apps/v1/conversion.go
 */
function countTemplate(set: DaemonSet, old?: DaemonSet): DaemonSet {
  const before = Number(old?.metadata.annotations?.[TEMPLATE_GENERATION] ?? 0);
  const text = String(deepEqual(set.spec.template, old?.spec.template) ? before : before + 1);
  if (set.metadata.annotations?.[TEMPLATE_GENERATION] === text) return set;
  const annotations = { ...set.metadata.annotations, [TEMPLATE_GENERATION]: text };
  return put(set, 'metadata', { ...set.metadata, annotations });
}

/** Source: pkg/apis/apps/validation/validation.go (ValidateDaemonSetSpec) */
function validate(errors: Errors, set: DaemonSet): void {
  const { spec } = set;
  validatePods(errors, spec, 'DaemonSet');
  atLeastZero(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  validateStrategy(errors, spec.updateStrategy);
  atLeastZero(errors, 'spec.revisionHistoryLimit', spec.revisionHistoryLimit);
}

function validateStrategy(errors: Errors, strategy: DaemonSetSpec['updateStrategy']): void {
  const at = 'spec.updateStrategy';
  if (strategy?.type === 'OnDelete') return;
  if (strategy?.type !== 'RollingUpdate') {
    unsupported(errors, at, internalForm('DaemonSetUpdateStrategy', strategy), ['RollingUpdate', 'OnDelete']);
    return;
  }
  const { maxUnavailable, maxSurge } = strategy.rollingUpdate ?? {};
  intOrPercent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
  intOrPercent(errors, `${at}.rollingUpdate.maxSurge`, maxSurge);
  atMostHundredPercent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
  atMostHundredPercent(errors, `${at}.rollingUpdate.maxSurge`, maxSurge);
  const hasUnavailable = numberOf(maxUnavailable) !== 0;
  const hasSurge = numberOf(maxSurge) !== 0;
  if (hasUnavailable && hasSurge)
    invalid(errors, `${at}.rollingUpdate.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero');
  if (!hasUnavailable && !hasSurge)
    required(errors, `${at}.rollingUpdate.maxUnavailable`, 'cannot be 0 when maxSurge is 0');
}

const COUNTS = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const;

function validateStatus(errors: Errors, { status }: DaemonSet): void {
  for (const key of COUNTS) atLeastZero(errors, `status.${key}`, status?.[key]);
}
