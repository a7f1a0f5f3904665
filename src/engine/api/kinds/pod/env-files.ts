import type { PodSpec } from '../../../../model/api/generated/types.ts';
import { type Errors, invalid, missing } from '../../validation/field.ts';
import { containersWithPaths } from './containers.ts';

/** Files with variables lie in volumes that live as long as the Pod. Source: pkg/apis/core/validation/validation.go (validateFileKeyRefVolumes) */
export function validateEnvFiles(errors: Errors, at: string, spec: PodSpec): void {
  for (const { path, container } of containersWithPaths(at, spec))
    for (const [index, { valueFrom }] of (container.env ?? []).entries()) {
      const name = valueFrom?.fileKeyRef?.volumeName;
      if (name === undefined) continue;
      const field = `${path}.env[${index}].valueFrom.fileKeyRef.volumeName`;
      const volume = spec.volumes?.findLast((one) => one.name === name);
      if (volume === undefined) missing(errors, field, name);
      else if (volume.emptyDir === undefined)
        invalid(errors, field, name, 'referenced volume must be of type emptyDir');
    }
}
