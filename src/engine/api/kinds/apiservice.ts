import { conditionOf } from '../../../model/api/conditions.ts';
import type { APIService, APIServiceSpec } from '../../../model/api/generated/types.ts';
import { checkLabel1035, checkPathSegment, checkPortNumber, checkSubdomain } from '../../../model/api/names.ts';
import { fill, mapField, put } from '../share.ts';
import { complain, type Errors, invalid, required, requireFields } from '../validation/field.ts';
import { type Cell, created } from './columns.ts';
import { kind, subresource } from './kind.ts';

export const apiService = kind<APIService>('apiregistration.k8s.io/v1', 'APIService', {
  namespaced: false,
  folder: 'apiregistration.k8s.io/apiservices',
  categories: ['api-extensions'],
  subresources: [subresource('status', 'APIService')],
  isSeldom: true,
  needsVersion: true,
  checkName: checkPathSegment,
  defaults: (given) =>
    put(
      given,
      'spec',
      mapField(given.spec, 'service', (service) => fill(service, { port: 443 })),
    ),
  finish(given) {
    if (given.spec.service !== undefined) return given;
    return { ...given, status: { conditions: [{ ...LOCAL, lastTransitionTime: given.metadata.creationTimestamp }] } };
  },
  checks: { create: validate },
  columns: { names: 'Name,Service,Available,Age', cells },
});

const LOCAL = { type: 'Available', status: 'True', reason: 'Local', message: 'Local APIServices are always available' };

/** Source: staging/src/k8s.io/kube-aggregator/pkg/apis/apiregistration/validation/validation.go */
function validate(errors: Errors, { metadata, spec }: APIService): void {
  const { group = '', version = '' } = spec;
  if (metadata.name !== `${version}.${group}`)
    invalid(errors, 'metadata.name', metadata.name, `must be \`spec.version+"."+spec.group\`: "${version}.${group}"`);
  if (group !== '') complain(errors, 'spec.group', group, checkSubdomain(group));
  else if (version !== 'v1')
    required(errors, 'spec.group', 'only v1 may have an empty group and it better be legacy kube');
  complain(errors, 'spec.version', version, checkLabel1035(version));
  for (const [field, most] of [
    ['groupPriorityMinimum', 20_000],
    ['versionPriority', 1000],
  ] as const)
    if (spec[field] <= 0 || spec[field] > most)
      invalid(errors, `spec.${field}`, spec[field], `must be positive and less than ${most}`);
  validateBackend(errors, spec);
}

function validateBackend(
  errors: Errors,
  { service, caBundle = '', insecureSkipTLSVerify: isInsecure }: APIServiceSpec,
): void {
  const at = 'spec.insecureSkipTLSVerify';
  if (service === undefined) {
    const size = Math.floor((caBundle.replace(/=/g, '').length * 3) / 4);
    if (size > 0) invalid(errors, 'spec.caBundle', `${size} bytes`, 'local APIServices may not have a caBundle');
    if (isInsecure) invalid(errors, at, true, 'local APIServices may not have insecureSkipTLSVerify');
    return;
  }
  requireFields(errors, 'spec.service', service, 'namespace name');
  for (const complaint of checkPortNumber(service.port ?? 0))
    invalid(errors, 'spec.service.port', service.port, `port is not valid: ${complaint}`);
  if (isInsecure && caBundle !== '') invalid(errors, at, true, 'may not be true if caBundle is present');
}

function cells(given: APIService, now: number): Cell[] {
  const { service } = given.spec;
  const { status = 'Unknown', reason } = conditionOf(given, 'Available') ?? {};
  return [
    given.metadata.name,
    service ? `${service.namespace}/${service.name}` : 'Local',
    status === 'True' || !reason ? status : `${status} (${reason})`,
    created(given, now),
  ];
}
