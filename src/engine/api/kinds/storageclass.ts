import type { StorageClass } from '../../../model/api/generated/types.ts';
import { checkQualifiedName } from '../../../model/api/names.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { utf8Length } from '../base64.ts';
import { deepEqual, fill } from '../share.ts';
import {
  complain,
  duplicate,
  type Errors,
  forbidden,
  IMMUTABLE,
  invalid,
  required,
  tooLong,
  unsupported,
} from '../validation/field.ts';
import { defaultClassOf, isDefaultClass } from '../volumes.ts';
import { created } from './columns.ts';
import { kind } from './kind.ts';
import { OLD_NODE_LABELS, oldWords } from './node-labels.ts';

export const storageClass = kind<StorageClass>('storage.k8s.io/v1', 'StorageClass', {
  namespaced: false,
  shortNames: ['sc'],
  isShownWhenDeleted: true,
  isSeldom: true,
  defaults: (given) => fill(given, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  checks: { create: validate, update: validateUpdate },
  warnings: ({ allowedTopologies }) =>
    (allowedTopologies ?? []).flatMap(({ matchLabelExpressions }, i) =>
      (matchLabelExpressions ?? []).flatMap(({ key }, j) =>
        oldWords(OLD_NODE_LABELS, { [key]: '' }, () => `allowedTopologies[${i}].matchLabelExpressions[${j}].key`),
      ),
    ),
  columns: {
    names: 'Name,Provisioner,ReclaimPolicy,VolumeBindingMode,AllowVolumeExpansion,Age',
    cells: (given, now, version, listed = [given]) => [
      (hasFeature(version, 'OneDefaultStorageClassColumn') ? given === defaultClassOf(listed) : isDefaultClass(given))
        ? `${given.metadata.name} (default)`
        : given.metadata.name,
      given.provisioner,
      given.reclaimPolicy ?? 'Delete',
      given.volumeBindingMode ?? 'Immediate',
      given.allowVolumeExpansion ?? false,
      created(given, now),
    ],
  },
});

const MODES = ['Immediate', 'WaitForFirstConsumer'];
const MAX_PARAMETERS = 512;
const MAX_PARAMETER_BYTES = 262_144;

/** Source: pkg/apis/storage/validation/validation.go (ValidateStorageClass) */
function validate(errors: Errors, { provisioner, parameters = {}, ...given }: StorageClass): void {
  if (provisioner === '') required(errors, 'provisioner');
  else complain(errors, 'provisioner', provisioner.toLowerCase(), checkQualifiedName(provisioner.toLowerCase()));
  validateParameters(errors, parameters);
  const policy = given.reclaimPolicy ?? '';
  if (policy !== '' && policy !== 'Delete' && policy !== 'Retain')
    unsupported(errors, 'reclaimPolicy', policy, ['Delete', 'Retain']);
  const mode = given.volumeBindingMode;
  if (mode === undefined) required(errors, 'volumeBindingMode');
  else if (!MODES.includes(mode)) unsupported(errors, 'volumeBindingMode', mode, MODES);
  validateTopologies(errors, given.allowedTopologies ?? []);
}

function validateParameters(errors: Errors, parameters: Readonly<Record<string, string>>): void {
  const entries = Object.entries(parameters);
  if (entries.length > MAX_PARAMETERS) {
    tooLong(errors, 'parameters', MAX_PARAMETERS);
    return;
  }
  if ('' in parameters) invalid(errors, 'parameters', '', 'field can not be empty.');
  const size = entries.reduce((sum, [key, value]) => sum + utf8Length(key) + utf8Length(value), 0);
  if (size > MAX_PARAMETER_BYTES) tooLong(errors, 'parameters', MAX_PARAMETER_BYTES);
}

/** No label twice in a term, no value twice in a label, no term twice. */
function validateTopologies(errors: Errors, terms: NonNullable<StorageClass['allowedTopologies']>): void {
  // An empty term counts as one that was there before.
  const earlier: Record<string, string[]>[] = terms.map(() => ({}));
  for (const [index, term] of terms.entries()) {
    const at = `allowedTopologies[${index}].matchLabelExpressions`;
    const labels: Record<string, string[]> = {};
    for (const [position, { key, values }] of (term.matchLabelExpressions ?? []).entries()) {
      if (values.length === 0) required(errors, `${at}[${position}].values`);
      for (const [i, value] of values.entries())
        if (values.indexOf(value) < i) duplicate(errors, `${at}[${position}].values[${i}]`, value);
      complain(errors, `${at}[${position}].key`, key, checkQualifiedName(key));
      if (labels[key] !== undefined) duplicate(errors, `${at}[${position}].key`, key);
      labels[key] = [...new Set(values)].sort();
    }
    for (const other of earlier) if (deepEqual(other, labels)) duplicate(errors, at, '');
    earlier.push(labels);
  }
}

/** Volumes have been made by it: only what concerns later ones may change. */
function validateUpdate(errors: Errors, given: StorageClass, old: StorageClass): void {
  validate(errors, given);
  for (const field of ['parameters', 'provisioner', 'reclaimPolicy'] as const) {
    if (deepEqual(given[field], old[field])) continue;
    if (hasFeature(errors.version, 'RewordedValidation')) invalid(errors, field, given[field] ?? null, IMMUTABLE);
    else forbidden(errors, field, `updates to ${field} are forbidden.`);
  }
  if (given.volumeBindingMode !== old.volumeBindingMode)
    invalid(errors, 'volumeBindingMode', given.volumeBindingMode, IMMUTABLE);
}
