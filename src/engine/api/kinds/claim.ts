import type { PersistentVolumeClaimSpec, PersistentVolumeClaimTemplate } from '../../../model/api/generated/types.ts';
import { checkLabel, checkSubdomain } from '../../../model/api/names.ts';
import { bytes, quantityNanos } from '../../../model/api/quantity.ts';
import { complain, type Errors, forbidden, invalid, required, unsupported } from '../validation/field.ts';
import { validateLabelSelector, validateLabels } from '../validation/labels.ts';
import { validateAnnotations } from '../validation/metadata.ts';

const ACCESS_MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
const VOLUME_MODES = ['Block', 'Filesystem'];

/** Source: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimTemplate) */
export function validateClaimTemplate(errors: Errors, at: string, template: PersistentVolumeClaimTemplate): void {
  const { labels, annotations, ...others } = template.metadata ?? {};
  validateAnnotations(errors, `${at}.metadata.annotations`, annotations);
  validateLabels(errors, `${at}.metadata.labels`, labels);
  // Upstream makes this name of Go's.
  for (const name in others) forbidden(errors, `${at}.metadata.${name === 'uid' ? 'uID' : name}`, 'cannot be set');
  validateClaimSpec(errors, `${at}.spec`, template.spec);
}

/** What somebody asks of a volume. Source: the same file (ValidatePersistentVolumeClaimSpec) */
export function validateClaimSpec(errors: Errors, at: string, spec: PersistentVolumeClaimSpec): void {
  const modes: readonly string[] = spec.accessModes ?? [];
  if (modes.length === 0) required(errors, `${at}.accessModes`, 'at least 1 access mode is required');
  validateLabelSelector(errors, `${at}.selector`, spec.selector);
  validateAccessModes(errors, `${at}.accessModes`, modes);
  const storage = spec.resources?.requests?.storage;
  if (storage === undefined) required(errors, `${at}.resources[storage]`);
  else if (quantityNanos(storage) <= 0n)
    invalid(errors, `${at}.resources[storage]`, storage, 'must be greater than zero');
  for (const name of ['storageClassName', 'volumeAttributesClassName'] as const) {
    const value = spec[name];
    if (value) complain(errors, `${at}.${name}`, value, checkSubdomain(value));
    if (name === 'storageClassName' && spec.volumeMode !== undefined && !VOLUME_MODES.includes(spec.volumeMode))
      unsupported(errors, `${at}.volumeMode`, spec.volumeMode, VOLUME_MODES);
    if (name === 'storageClassName') validateSources(errors, at, spec);
  }
}

/** Only known modes, and ReadWriteOncePod only alone. */
export function validateAccessModes(errors: Errors, at: string, modes: readonly string[]): void {
  for (const mode of modes) if (!ACCESS_MODES.includes(mode)) unsupported(errors, at, mode, ACCESS_MODES);
  const known = modes.filter((mode) => ACCESS_MODES.includes(mode));
  if (known.includes('ReadWriteOncePod') && known.some((mode) => mode !== 'ReadWriteOncePod'))
    forbidden(errors, at, 'may not use ReadWriteOncePod with other access modes');
}

/** What a new volume is filled with. Source: the same file (validateDataSource, validateDataSourceRef) */
function validateSources(errors: Errors, at: string, { dataSource, dataSourceRef }: PersistentVolumeClaimSpec): void {
  for (const [name, source] of Object.entries({ dataSource, dataSourceRef })) {
    if (source === undefined) continue;
    const { apiGroup = '', kind } = source;
    if (source.name === '') required(errors, `${at}.${name}.name`);
    if (kind === '') required(errors, `${at}.${name}.kind`);
    if (apiGroup === '' && kind !== 'PersistentVolumeClaim')
      invalid(errors, `${at}.${name}`, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
    if (apiGroup !== '') complain(errors, `${at}.${name}.apiGroup`, apiGroup, checkSubdomain(apiGroup));
  }
  const namespace = dataSourceRef?.namespace;
  if (namespace) complain(errors, `${at}.dataSourceRef.namespace`, namespace, checkLabel(namespace));
  if (dataSource === undefined || dataSourceRef === undefined) return;
  const isSame = (['apiGroup', 'kind', 'name'] as const).every((key) => dataSource[key] === dataSourceRef[key]);
  // Go shows the path that it means as a struct without anything to see.
  if (namespace) invalid(errors, at, {}, 'may not be specified when dataSourceRef.namespace is specified');
  else if (!isSame) invalid(errors, at, {}, 'must match dataSourceRef');
}

/** `100m` is a tenth of a byte. Source: pkg/api/persistentvolumeclaim/util.go (GetWarningsForPersistentVolumeClaimSpec) */
export function sizeWarnings(at: string, spec: PersistentVolumeClaimSpec): string[] {
  return (['requests', 'limits'] as const).flatMap((which) => {
    const size = spec.resources?.[which]?.storage;
    if (quantityNanos(size) % 1_000_000_000n === 0n) return [];
    return [`${at}.resources.${which}[storage]: fractional byte value "${size}" is invalid, must be an integer`];
  });
}

/** No size is negative. Source: pkg/apis/core/validation/validation.go (validateBasicResource) */
export function validateSizes(errors: Errors, at: string, sizes: Readonly<Record<string, string>> = {}): void {
  for (const [name, size] of Object.entries(sizes))
    if (quantityNanos(size) < 0n) invalid(errors, `${at}[${name}]`, bytes(size), 'must be a valid resource quantity');
}
