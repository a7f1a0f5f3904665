import type {
  DeviceClass,
  DeviceSelector,
  DeviceTaintRule,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceClaimSpec,
  ResourceClaimTemplate,
  ResourceSlice,
} from '../../../../model/api/generated/types.ts';
import { checkLabel, checkLabelValue, checkQualifiedName, checkSubdomain } from '../../../../model/api/names.ts';
import { fill, mapField, mapShared } from '../../share.ts';
import {
  complain,
  duplicate,
  type Errors,
  forbidden,
  invalid,
  oneOf,
  required,
  unsupported,
} from '../../validation/field.ts';
import { age } from '../age.ts';
import { DYN } from '../cel/types.ts';
import { type Columns, created } from '../columns.ts';
import { selectable } from '../fields.ts';
import type { Behaviour, Usage } from '../kind.ts';
import { each, immutable, isRepeated, requireName, storedOnly } from './checks.ts';
import { validateExpression } from './expressions.ts';

// Dynamic Resource Allocation. Source: pkg/apis/resource/{v1/defaults.go,validation/validation.go}

const SHARED = { isShownWhenDeleted: true, warnings: storedOnly('no device is ever allocated to a pod') };
const AGE: Columns = { names: 'Name,Age', cells: (given, now) => [given.metadata.name, created(given, now)] };

export const deviceClass: Behaviour<DeviceClass> = {
  ...SHARED,
  hasGeneration: true,
  checks: { create: (errors, { spec }) => validateSelectors(errors, 'spec', spec.selectors) },
  columns: AGE,
};

export const resourceClaim: Behaviour<ResourceClaim> = {
  ...SHARED,
  defaults: (given) => mapField(given, 'spec', claimDefaults),
  usage: devicesByClass,
  checks: {
    create: (errors, { spec }) => validateClaim(errors, 'spec', spec),
    update: (errors, { spec }, old) => immutable(errors, 'spec', spec, old.spec),
    status(errors, { status: { allocation, reservedFor } = {} }, { status: before }) {
      if (reservedFor && !allocation)
        forbidden(errors, 'status.reservedFor', 'may not be specified when `allocated` is not set');
      if (allocation && before?.allocation) immutable(errors, 'status.allocation', allocation, before.allocation);
    },
  },
  columns: {
    names: 'Name,State,Age',
    cells(given, now) {
      const { allocation, reservedFor } = given.status ?? {};
      const states = [
        given.metadata.deletionTimestamp && 'deleted',
        allocation && 'allocated',
        reservedFor && 'reserved',
      ];
      return [given.metadata.name, states.filter(Boolean).join() || 'pending', created(given, now)];
    },
  },
};

export const resourceClaimTemplate: Behaviour<ResourceClaimTemplate> = {
  ...SHARED,
  defaults: (given) => mapField(given, 'spec', (template) => mapField(template, 'spec', claimDefaults)),
  checks: {
    create: (errors, { spec }) => validateClaim(errors, 'spec.spec', spec.spec),
    update: (errors, { spec }, old) => immutable(errors, 'spec', spec, old.spec),
  },
  columns: AGE,
};

export const resourceSlice: Behaviour<ResourceSlice> = {
  ...SHARED,
  hasGeneration: true,
  fields: selectable('spec.nodeName', 'spec.driver'),
  checks: {
    create: validateSlice,
    update(errors, given, { spec: old }) {
      immutable(errors, 'spec.pool.name', given.spec.pool.name, old.pool.name);
      immutable(errors, 'spec.driver', given.spec.driver, old.driver);
      immutable(errors, 'spec.nodeName', given.spec.nodeName, old.nodeName);
      validateSlice(errors, given);
    },
  },
  columns: {
    names: 'Name,Node,Driver,Pool,Age',
    cells: (given, now) => {
      const { nodeName = '', driver, pool } = given.spec;
      return [given.metadata.name, nodeName, driver, pool.name, created(given, now)];
    },
  },
};

export const deviceTaintRule: Behaviour<DeviceTaintRule> = {
  ...SHARED,
  hasGeneration: true,
  checks: {
    create(errors, { spec }) {
      const { key, value = '', effect } = spec.taint;
      complain(errors, 'spec.taint.key', key, checkQualifiedName(key));
      complain(errors, 'spec.taint.value', value, checkLabelValue(value));
      oneOf(errors, 'spec.taint.effect', effect, ['NoExecute', 'NoSchedule', 'None']);
    },
  },
  columns: {
    names: 'Name,Key,Value,Effect,TimeAdded,Age',
    cells(rule, now) {
      const { key, value = '', effect, timeAdded = rule.metadata.creationTimestamp } = rule.spec.taint;
      return [rule.metadata.name, key, value, effect, age(timeAdded, now), created(rule, now)];
    },
  },
};

/** A request for all devices counts as the most that a claim can get. */
const DEVICES_MAX = 32;

/** Source: pkg/quota/v1/evaluator/core/resource_claims.go */
function devicesByClass({ spec }: ResourceClaim): Usage {
  const sums = new Map<string, number>();
  for (const { exactly, firstAvailable = [] } of spec.devices?.requests ?? []) {
    const most = new Map<string, number>();
    for (const { deviceClassName: name, count = DEVICES_MAX } of exactly ? [exactly] : firstAvailable)
      most.set(name, Math.max(count, most.get(name) ?? 0));
    for (const [name, count] of most) sums.set(name, count + (sums.get(name) ?? 0));
  }
  return Object.fromEntries(
    [...sums].map(([name, count]) => [`${name}.deviceclass.resource.k8s.io/devices`, String(count)]),
  );
}

function requestDefaults<Request extends ExactDeviceRequest>(given: Request): Request {
  const request = fill<ExactDeviceRequest>(given, { allocationMode: 'ExactCount' });
  return (request.allocationMode === 'ExactCount' ? fill(request, { count: 1 }) : request) as Request;
}

const claimDefaults = (spec: ResourceClaimSpec): ResourceClaimSpec =>
  mapField(spec, 'devices', (devices) =>
    mapField(devices, 'requests', (requests) =>
      mapShared(requests, (request) =>
        mapField(mapField(request, 'exactly', requestDefaults), 'firstAvailable', (all) =>
          mapShared(all, requestDefaults),
        ),
      ),
    ),
  );

function validateClaim(errors: Errors, field: string, { devices: { requests = [] } = {} }: ResourceClaimSpec): void {
  const either = 'exactly one of `exactly` or `firstAvailable` is required';
  each(`${field}.devices.requests`, requests, ({ name, exactly, firstAvailable }, at, index) => {
    requireName(errors, `${at}.name`, name, checkLabel);
    if (isRepeated(requests, index)) duplicate(errors, at, name);
    if (!exactly && !firstAvailable) required(errors, at, either);
    else if (exactly && firstAvailable) invalid(errors, at, null, `${either}, but multiple fields are set`);
    else if (exactly) validateRequest(errors, `${at}.exactly`, exactly);
    else each(`${at}.firstAvailable`, firstAvailable, (one, inList) => validateRequest(errors, inList, one));
  });
}

function validateRequest(errors: Errors, at: string, request: ExactDeviceRequest): void {
  const { allocationMode: mode, count = 0 } = request;
  requireName(errors, `${at}.deviceClassName`, request.deviceClassName);
  validateSelectors(errors, at, request.selectors);
  if (mode !== 'All' && mode !== 'ExactCount') unsupported(errors, `${at}.allocationMode`, mode, ['All', 'ExactCount']);
  else if (mode === 'All' && count !== 0)
    invalid(errors, `${at}.count`, count, "must not be specified when allocationMode is 'All'");
  else if (mode === 'ExactCount' && count <= 0) invalid(errors, `${at}.count`, count, 'must be greater than zero');
}

function validateSelectors(errors: Errors, field: string, selectors: readonly DeviceSelector[] | undefined): void {
  each(`${field}.selectors`, selectors, ({ cel }, at) => {
    if (cel) validateExpression(errors, `${at}.cel.expression`, cel.expression, new Map([['device', DYN]]), 'bool');
    else required(errors, `${at}.cel`);
  });
}

const PLACES = ['nodeName', 'nodeSelector', 'allNodes', 'perDeviceNodeSelection'] as const;

function validateSlice(errors: Errors, { spec }: ResourceSlice): void {
  const { pool, devices = [] } = spec;
  requireName(errors, 'spec.driver', spec.driver.toLowerCase());
  requireName(errors, 'spec.pool.name', pool.name, (name) => name.split('/').flatMap(checkSubdomain));
  if (pool.resourceSliceCount <= 0)
    invalid(errors, 'spec.pool.resourceSliceCount', pool.resourceSliceCount, 'must be greater than zero');
  if (pool.generation < 0)
    invalid(errors, 'spec.pool.generation', pool.generation, 'must be greater than or equal to zero');
  const listed = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');
  const given = PLACES.filter((name) => spec[name]);
  const one = `exactly one of ${listed(PLACES)} is required`;
  if (given.length === 0) required(errors, 'spec', one);
  if (given.length > 1) invalid(errors, 'spec', `{${listed(given)}}`, `${one}, but multiple fields are set`);
  each('spec.devices', devices, ({ name, attributes = {} }, at, index) => {
    requireName(errors, `${at}.name`, name, checkLabel);
    if (isRepeated(devices, index)) duplicate(errors, at, name);
    for (const [key, value] of Object.entries(attributes))
      if (Object.keys(value).length !== 1)
        invalid(errors, `${at}.attributes[${key}]`, '', 'exactly one value must be specified');
  });
}
