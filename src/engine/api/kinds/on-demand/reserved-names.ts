import type { KubernetesObject } from '../../../../model/api/object.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { invalid } from '../../validation/field.ts';
import type { Behaviour } from '../kind.ts';

const SUFFIX = '.static.k8s.io';
const RESERVED = `names ending with "${SUFFIX}" are reserved for static manifest-based configurations and cannot be managed via the API`;

const isReserved = ({ metadata }: KubernetesObject): boolean => metadata.name?.endsWith(SUFFIX) === true;

/**
 * Adds the rule for the names that belong to admission's manifest files. An object that has one already may keep it.
 * Source: pkg/registry/admissionregistration/<resource>/strategy.go
 */
export const withReservedNames = <One extends KubernetesObject>({
  checks,
  ...rest
}: Behaviour<One>): Behaviour<One> => ({
  ...rest,
  checks: {
    update: checks.update ?? checks.create,
    create(errors, object) {
      checks.create?.(errors, object);
      if (isReserved(object) && hasFeature(errors.version, 'ManifestBasedAdmissionControlConfig'))
        invalid(errors, 'metadata.name', object.metadata.name, RESERVED);
    },
  },
  warnings: (object, _old, version) =>
    isReserved(object) && hasFeature(version, 'StaticAdmissionNameWarning') ? [`metadata.name: ${RESERVED}`] : [],
});
