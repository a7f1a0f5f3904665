import type { VolumeAttachment } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { deepEqual } from '../../share.ts';
import { type Errors, forbidden, IMMUTABLE, invalid, required, validateReference } from '../../validation/field.ts';
import { created } from '../columns.ts';
import { internalForm } from '../internal-form.ts';
import { kind, subresource } from '../kind.ts';
import { validateDriver } from '../pod/disks.ts';

export const volumeAttachment = kind<VolumeAttachment>('storage.k8s.io/v1', 'VolumeAttachment', {
  namespaced: false,
  subresources: [subresource('status', 'VolumeAttachment')],
  isShownWhenDeleted: true,
  isSeldom: true,
  needsVersion: true,
  checks: {
    create(errors, { spec }) {
      validate(errors, spec);
      if (!hasFeature(errors.version, 'RewordedValidation')) validateDriver(errors, 'spec.attacher', spec.attacher);
      validateReference(errors, 'spec.source.persistentVolumeName', spec.source.persistentVolumeName);
    },
    update(errors, { spec }, old) {
      validate(errors, spec);
      if (!deepEqual(spec, old.spec)) invalid(errors, 'spec', internalForm('VolumeAttachmentSpec', spec), IMMUTABLE);
    },
  },
  columns: {
    names: 'Name,Attacher,PV,Node,Attached:b,Age',
    cells: (attachment, now) => [
      attachment.metadata.name,
      attachment.spec.attacher,
      attachment.spec.source.persistentVolumeName ?? '',
      attachment.spec.nodeName,
      attachment.status?.attached ?? false,
      created(attachment, now),
    ],
  },
});

const ONE_SOURCE = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';

/** Source: pkg/apis/storage/validation/validation.go (ValidateVolumeAttachment) */
function validate(errors: Errors, { attacher, source, nodeName }: VolumeAttachment['spec']): void {
  if (hasFeature(errors.version, 'RewordedValidation')) validateDriver(errors, 'spec.attacher', attacher);
  else if (attacher === '') required(errors, 'spec.attacher');
  if (!source.inlineVolumeSpec && !source.persistentVolumeName) required(errors, 'spec.source', ONE_SOURCE);
  if (source.inlineVolumeSpec && source.persistentVolumeName) forbidden(errors, 'spec.source', ONE_SOURCE);
  validateReference(errors, 'spec.nodeName', nodeName);
}
