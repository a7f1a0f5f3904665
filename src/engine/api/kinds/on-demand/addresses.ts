import type { IPAddress, ServiceCIDR } from '../../../../model/api/generated/types.ts';
import { checkPathSegment, checkSubdomain } from '../../../../model/api/names.ts';
import { checkStrictIP, isCIDR, NOT_A_CIDR } from '../../ip.ts';
import { qualifiedResource } from '../../resources.ts';
import { complain, type Errors, invalid, required } from '../../validation/field.ts';
import { created, NONE } from '../columns.ts';
import type { Behaviour } from '../kind.ts';
import { each, immutable, requireName, storedOnly } from './checks.ts';

// Source: pkg/apis/networking/validation/validation.go

export const ipAddress: Behaviour<IPAddress> = {
  checkName: checkStrictIP,
  warnings: storedOnly('it does not keep a Service from getting this address'),
  checks: {
    create: validateParent,
    update: (errors, { spec }, old) => immutable(errors, 'spec.parentRef', spec.parentRef, old.spec.parentRef),
  },
  columns: {
    names: 'Name,ParentRef',
    cells: ({ metadata, spec: { parentRef } }) => {
      if (!parentRef) return [metadata.name, NONE];
      const { group = '', resource, namespace, name } = parentRef;
      const parts = [qualifiedResource({ group, plural: resource }).toLowerCase(), namespace, name];
      return [metadata.name, parts.filter(Boolean).join('/')];
    },
  },
};

export const serviceCidr: Behaviour<ServiceCIDR> = {
  warnings: storedOnly('Services get their addresses only from the range that the cluster began with'),
  checks: {
    create: validateRanges,
    update(errors, given, old) {
      const [ranges = [], before = []] = [given.spec.cidrs, old.spec.cidrs];
      // A range of the other IP family may be added.
      if (ranges.length < before.length) immutable(errors, 'spec.cidrs', ranges, before);
      else each('spec.cidrs', before, (range, at, index) => immutable(errors, at, ranges[index], range));
      validateRanges(errors, given);
    },
  },
  columns: {
    names: 'Name,CIDRs,Age',
    cells: (given, now) => [given.metadata.name, given.spec.cidrs?.join() ?? '', created(given, now)],
  },
};

function validateParent(errors: Errors, { spec: { parentRef } }: IPAddress): void {
  const at = 'spec.parentRef';
  if (!parentRef) {
    required(errors, at);
    return;
  }
  const { group, namespace } = parentRef;
  if (group) complain(errors, `${at}.group`, group, checkSubdomain(group));
  requireName(errors, `${at}.resource`, parentRef.resource, checkPathSegment);
  requireName(errors, `${at}.name`, parentRef.name, checkPathSegment);
  if (namespace) complain(errors, `${at}.namespace`, namespace, checkPathSegment(namespace));
}

function validateRanges(errors: Errors, { spec: { cidrs = [] } }: ServiceCIDR): void {
  const field = 'spec.cidrs';
  if (cidrs.length === 0) required(errors, field, 'at least one CIDR required');
  if (cidrs.length > 2) invalid(errors, field, { CIDRs: cidrs }, 'may only hold up to 2 values');
  each(field, cidrs, (range, at) => isCIDR(range) || invalid(errors, at, range, NOT_A_CIDR));
  if (cidrs.length === 2 && cidrs.every(isCIDR) && new Set(cidrs.map((range) => range.includes(':'))).size === 1)
    invalid(
      errors,
      field,
      cidrs,
      'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
    );
}
