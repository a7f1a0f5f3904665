import type { CSINode, CSIStorageCapacity, VolumeAttributesClass } from '../../../../model/api/generated/types.ts';
import { checkQualifiedName, checkSubdomain } from '../../../../model/api/names.ts';
import { deepEqual, without } from '../../share.ts';
import {
  atLeastZero,
  complain,
  duplicate,
  type Errors,
  forbidden,
  invalid,
  NEGATIVE,
  required,
} from '../../validation/field.ts';
import { validateLabelSelector } from '../../validation/labels.ts';
import { CREATED_AT, countOf, created } from '../columns.ts';
import type { Behaviour } from '../kind.ts';
import { each, immutable, isRepeated, requireDriver, requireName, storedOnly } from './checks.ts';

// Source: pkg/apis/storage/validation/validation.go

export const csiNode: Behaviour<CSINode> = {
  needsVersion: true,
  isShownWhenDeleted: true,
  warnings: storedOnly('neither the scheduler nor a storage driver reads it'),
  checks: {
    create: validateDrivers,
    update(errors, given, old) {
      validateDrivers(errors, given);
      for (const driver of given.spec.drivers ?? []) {
        const before = old.spec.drivers?.find(({ name }) => name === driver.name);
        if (before) immutable(errors, 'spec.drivers', without(driver, 'allocatable'), without(before, 'allocatable'));
      }
    },
  },
  columns: {
    names: 'Name,Drivers:i,Age',
    cells: (given, now) => [given.metadata.name, given.spec.drivers?.length ?? 0, created(given, now)],
  },
};

export const csiStorageCapacity: Behaviour<CSIStorageCapacity> = {
  needsVersion: true,
  warnings: storedOnly('the scheduler does not consider the capacity of storage'),
  checks: {
    create(errors, { nodeTopology, storageClassName, capacity }) {
      validateLabelSelector(errors, 'nodeTopology', nodeTopology);
      complain(errors, 'storageClassName', storageClassName, checkSubdomain(storageClassName));
      if (capacity?.startsWith('-')) invalid(errors, 'capacity', capacity, NEGATIVE);
    },
    update(errors, given, old) {
      for (const field of ['nodeTopology', 'storageClassName'] as const)
        immutable(errors, field, given[field], old[field]);
    },
  },
  columns: CREATED_AT,
};

export const volumeAttributesClass: Behaviour<VolumeAttributesClass> = {
  isShownWhenDeleted: true,
  warnings: storedOnly('no storage driver changes the attributes of a volume'),
  checks: {
    create(errors, { driverName, parameters = {} }) {
      requireDriver(errors, 'driverName', driverName);
      if ('' in parameters) invalid(errors, 'parameters', '', 'field can not be empty.');
      if (countOf(parameters) === 0) required(errors, 'parameters', 'must contain at least one key/value pair');
    },
    update(errors, given, old) {
      for (const field of ['driverName', 'parameters'] as const)
        if (!deepEqual(given[field], old[field])) forbidden(errors, field, `updates to ${field} are forbidden.`);
    },
  },
  columns: {
    names: 'Name,DriverName,Age',
    cells: (given, now) => [given.metadata.name, given.driverName, created(given, now)],
  },
};

function validateDrivers(errors: Errors, { spec: { drivers } }: CSINode): void {
  each('spec.drivers', drivers, ({ name, nodeID, allocatable, topologyKeys }, at, index) => {
    requireName(errors, `${at}.name`, name.toLowerCase());
    if (nodeID === '') required(errors, `${at}.nodeID`);
    atLeastZero(errors, `${at}.allocatable.count`, allocatable?.count);
    if (isRepeated(drivers, index)) duplicate(errors, `${at}.name`, name);
    for (const [n, key] of (topologyKeys ?? []).entries()) {
      if (topologyKeys?.indexOf(key) !== n) duplicate(errors, at, key);
      complain(errors, at, key, checkQualifiedName(key));
    }
  });
}
