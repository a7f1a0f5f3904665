import type { PodSpec } from '../../../../model/api/generated/types.ts';
import { unifiedDiff } from '../../unified-diff.ts';
import { internal } from '../internal-form.ts';

/**
 * The diff that a forbidden change of a Pod's spec is answered with. It shows the server's internal form:
 * Go's field names and order, nothing left out, and the host's namespaces inside the security context.
 * Source: pkg/apis/core/types.go, pkg/apis/core/validation/validation.go (ValidatePodUpdate)
 */
export const podSpecDiff = (old: PodSpec, changed: PodSpec, version?: string): string =>
  internalDiff('PodSpec', old, changed, version);

export function internalDiff(struct: string, old: object, changed: object, version?: string): string {
  const linesOf = (value: object): string[] => JSON.stringify(internal(struct, value, version), null, 1).split('\n');
  return unifiedDiff(linesOf(old), linesOf(changed));
}
