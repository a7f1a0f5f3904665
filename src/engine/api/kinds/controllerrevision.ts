import type { ControllerRevision } from '../../../model/api/generated/types.ts';
import { controllerOf, groupOf } from '../../../model/api/object.ts';
import { qualifiedKind } from '../resources.ts';
import { deepEqual } from '../share.ts';
import { atLeastZero, type Errors, IMMUTABLE, invalid, required } from '../validation/field.ts';
import { created, NONE } from './columns.ts';
import { kind } from './kind.ts';

export const controllerRevision = kind<ControllerRevision>('apps/v1', 'ControllerRevision', {
  checks: { create: (errors, revision) => validate(errors, revision), update: validate },
  columns: {
    names: 'Name,Controller,Revision,Age',
    cells(revision, now) {
      const owner = controllerOf(revision);
      const kind = owner && qualifiedKind(groupOf(owner.apiVersion), owner.kind).toLowerCase();
      const controller = owner ? `${kind}/${owner.name}` : NONE;
      return [revision.metadata.name, controller, revision.revision, created(revision, now)];
    },
  },
});

/** Source: pkg/apis/apps/validation/validation.go (ValidateControllerRevisionCreate) */
function validate(errors: Errors, { revision, data }: ControllerRevision, old?: ControllerRevision): void {
  atLeastZero(errors, 'revision', revision);
  if (old === undefined) {
    if (data === undefined || data === null) required(errors, 'data', 'data is mandatory');
    else if (typeof data !== 'object' || Array.isArray(data))
      required(errors, 'data', 'data must be a valid JSON object');
  } else if (!deepEqual(data, old.data)) invalid(errors, 'data', data, IMMUTABLE);
}
