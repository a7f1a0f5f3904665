import type { ConfigMap, Secret } from '../../../model/api/generated/types.ts';
import { deepEqual } from '../share.ts';
import { type Errors, forbidden } from '../validation/field.ts';

/** What ConfigMaps and Secrets have in common. */
export const MAX_DATA_BYTES = 1_048_576;
const WHEN_IMMUTABLE = 'field is immutable when `immutable` is set';

/** What was made immutable stays so, with all that is in it. */
export function validateFrozen<Any extends ConfigMap | Secret>(
  errors: Errors,
  now: Any,
  old: Any,
  keys: (keyof Any)[],
): void {
  if (old.immutable !== true) return;
  if (now.immutable !== true) forbidden(errors, 'immutable', WHEN_IMMUTABLE);
  for (const key of keys)
    if (!deepEqual(now[key] ?? {}, old[key] ?? {})) forbidden(errors, String(key), WHEN_IMMUTABLE);
}
