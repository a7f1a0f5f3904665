/** What mutating policies and webhooks see of an object, and what becomes of their results. */

import type { KubernetesObject } from '../../../../../model/api/object.ts';
import { isFields } from '../../../../../model/api/unvalidated.ts';
import { decode, type FieldValidation } from '../../../../api/kinds/decode.ts';
import { applyDefaults } from '../../../../api/kinds/defaults.ts';
import type { Kind } from '../../../../api/kinds/kind.ts';
import { REVIEWS } from '../../../../api/kinds/reviews.ts';
import { deepEqual, put } from '../../../../api/share.ts';
import { namespaceMismatch } from '../../create.ts';
import { noteChange } from '../../record.ts';
import type { Handling } from '../../server.ts';
import type { Attempt } from '../entry-points.ts';
import { Interruption } from '../journal.ts';
import { inVersion } from '../matching.ts';

/** The attempt with the object as it is now. A real server sets the UID and the time after mutating admission. */
export function attemptWith(attempt: Attempt, object: KubernetesObject | undefined): Attempt {
  if (object === undefined || attempt.operation !== 'CREATE') return { ...attempt, object };
  const { uid: _uid, creationTimestamp: _time, ...metadata } = object.metadata ?? {};
  return { ...attempt, object: { ...object, metadata } };
}

/**
 * Decodes the result of a patch, which is in the version `kind`, adds defaults and records the change. Returns `before`
 * if nothing has changed, and a message if it cannot be decoded.
 */
export function acceptPatched(
  handling: Handling,
  kind: Kind,
  before: KubernetesObject,
  patched: unknown,
  fieldValidation: FieldValidation,
): KubernetesObject | string {
  const { resource } = handling.info;
  let result = patched as KubernetesObject;
  if (before.kind === resource.kind && !REVIEWS.includes(resource)) {
    const decoded = decode(kind, patched, { fieldValidation, version: handling.env.version });
    if ('status' in decoded) return decoded.status.message ?? '';
    result = inVersion(applyDefaults(decoded.object), kind, resource);
    const status = namespaceMismatch(handling, result);
    if (status) throw new Interruption({ status });
    // A patch may replace all of the metadata, but these fields are the server's.
    for (const field of ['uid', 'creationTimestamp', 'namespace'] as const)
      result = put(result, 'metadata', put(result.metadata, field, before.metadata[field]));
  } else if (!isFields(patched) || (before.metadata && !isFields(patched.metadata)))
    return `the patch has left no ${before.kind}`;
  if (deepEqual(result, before)) return before;
  noteChange(handling.record, 'mutating', before, result);
  return result;
}
