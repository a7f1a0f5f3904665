import type { StorageVersionMigration } from '../../../../model/api/generated/types.ts';
import { checkLabel1035, checkSubdomain } from '../../../../model/api/names.ts';
import { qualifiedResource } from '../../resources.ts';
import { complain, required } from '../../validation/field.ts';
import type { Behaviour } from '../kind.ts';
import { immutable, storedOnly } from './checks.ts';

const STATES = ['Running', 'Failed', 'Succeeded'];

/** Source: pkg/apis/storagemigration/validation/validation.go */
export const storageVersionMigration: Behaviour<StorageVersionMigration> = {
  needsVersion: true,
  warnings: storedOnly('no object is rewritten in etcd'),
  checks: {
    create(errors, { spec }) {
      const { group, resource } = spec.resource;
      if (resource) complain(errors, 'spec.resource.resource', resource, checkLabel1035(resource));
      else required(errors, 'spec.resource.resource', 'resource is required to be set');
      if (group) complain(errors, 'spec.resource.group', group, checkSubdomain(group));
    },
    update: (errors, { spec }, old) => immutable(errors, 'spec', spec, old.spec),
  },
  columns: {
    names: 'Name,Resource,Status',
    cells: ({ metadata, spec, status }) => [
      metadata.name,
      qualifiedResource({ group: spec.resource.group, plural: spec.resource.resource }),
      status?.conditions?.findLast((one) => one.status === 'True' && STATES.includes(one.type))?.type ?? 'Unknown',
    ],
  },
};
