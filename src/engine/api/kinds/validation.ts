import type { KubernetesObject } from '../../../model/api/object.ts';
import type { FieldError } from '../status.ts';
import { newErrors } from '../validation/field.ts';
import { validateMetadata, validateMetadataUpdate } from '../validation/metadata.ts';
import { kindNamed } from './index.ts';
import type { Checks, Kind } from './kind.ts';

/**
 * What is wrong with a new object after defaults, `prepareForCreate` and admission; in upstream's order.
 * Source: pkg/apis/<group>/validation/validation.go
 */
export function validateCreate(
  object: KubernetesObject,
  kind: Kind | undefined = kindNamed(object.kind),
  version?: string,
): FieldError[] {
  const errors = newErrors(version);
  const checkName = kind?.checkName;
  validateMetadata(
    errors,
    object.metadata,
    kind?.namespaced !== false,
    checkName && ((name) => checkName(name, version)),
  );
  kind?.checks.create?.(errors, object);
  return kind?.custom ? errors.filter(isNotAboutDomain) : errors;
}

/**
 * What is wrong with an object that is to replace `old`, after `prepareForUpdate`. What is shared with `old`
 * is not looked at again. `subresource` is '' for the main resource.
 * Source: pkg/apis/<group>/validation/validation.go, staging/src/k8s.io/apiserver/pkg/registry/rest/update.go
 */
export function validateUpdate(
  object: KubernetesObject,
  old: KubernetesObject,
  subresource = '',
  kind: Kind | undefined = kindNamed(object.kind),
  version?: string,
): FieldError[] {
  const errors = newErrors(version);
  if (object === old) return errors;
  validateMetadataUpdate(errors, object.metadata, old.metadata, kind?.leavesMetadata !== true);
  const checks: Checks<KubernetesObject> = kind?.checks ?? {};
  if (subresource === 'status') checks.status?.(errors, object, old);
  else if (subresource === 'ephemeralcontainers' || subresource === 'finalize' || subresource === 'resize')
    checks[subresource]?.(errors, object, old);
  else if (checks.update !== undefined) checks.update(errors, object, old);
  else checks.create?.(errors, object);
  if (errors.some(isOfNewerRule)) {
    const before = validateCreate(old, kind, version).filter(isOfNewerRule);
    const wasThere = (error: FieldError): boolean =>
      before.some(({ field, value }) => value === error.value && (value !== undefined || field === error.field));
    return errors.filter((error) => !isOfNewerRule(error) || !wasThere(error));
  }
  return kind?.custom ? errors.filter(isNotAboutDomain) : errors;
}

/** An object that an older version has stored may keep the values that break these rules. */
const isOfNewerRule = ({ field, detail = '' }: FieldError): boolean =>
  detail.endsWith('non-sidecar initContainers') ||
  field.endsWith('.image.reference') ||
  (/ipBlock|addresses\[/i.test(field) && /leading 0s|IPv4-mapped|bits set/.test(detail));

/** A finalizer of a custom resource needs no domain; it gets a warning instead. */
const isNotAboutDomain = ({ field }: FieldError): boolean => !field.startsWith('metadata.finalizers[');
