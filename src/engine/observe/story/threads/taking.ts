import { controllerOf } from '../../../../model/api/object.ts';
import type { Happening } from '../../happenings/happening.ts';

/** Whether a person has created an object of a kind. */
export const isNewlyApplied = ({ what, before, object }: Happening, kind: string): boolean =>
  what === 'desired-state-stored' && before === undefined && object?.kind === kind;

/** Whether a controller has changed an object of a kind. */
export const isChangeOf = ({ what, object }: Happening, kind: string): boolean =>
  what === 'object-changed' && object?.kind === kind;

/** The key of the owner of that kind which controls what it happened to; undefined if there is none. */
export function ownerKey({ before, object = before }: Happening, kind: string): string | undefined {
  const owner = object && controllerOf(object);
  return owner?.kind === kind ? `${kind}/${object?.metadata.namespace}/${owner.name}` : undefined;
}
