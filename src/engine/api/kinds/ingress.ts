import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressRule,
  IngressSpec,
  IngressTLS,
  TypedLocalObjectReference,
} from '../../../model/api/generated/types.ts';
import {
  checkPathSegment,
  checkPortName,
  checkPortNumber,
  checkSubdomain,
  checkWildcardSubdomain,
} from '../../../model/api/names.ts';
import { isIP } from '../ip.ts';
import { complain, type Errors, invalid, required, unsupported, validateReference } from '../validation/field.ts';
import { created, NONE } from './columns.ts';
import { ingressClass } from './ingressclass.ts';
import { kind, subresource } from './kind.ts';
import { loadBalancerWarnings, NOT_A_NAME, validateLoadBalancerStatus } from './load-balancer-status.ts';
import { checkServiceName } from './service/validation.ts';

/** In older manifests it says the class. */
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

export const ingress = kind<Ingress>('networking.k8s.io/v1', 'Ingress', {
  shortNames: ['ing'],
  subresources: [subresource('status', 'Ingress')],
  isSeldom: true,
  // The class that is the default is looked up for a new one.
  readsAlso: [ingressClass.storage],
  hasGeneration: true,
  checks: {
    create(errors, given) {
      validate(errors, given.spec ?? {});
      const named = given.metadata.annotations?.[CLASS_ANNOTATION];
      const { ingressClassName } = given.spec ?? {};
      if (named !== undefined && ingressClassName !== undefined && named !== ingressClassName)
        invalid(
          errors,
          `annotations.${CLASS_ANNOTATION}`,
          named,
          'must match `ingressClassName` when both are specified',
        );
    },
    update: (errors, given) => validate(errors, given.spec ?? {}),
    status: validateLoadBalancerStatus,
  },
  statusWarnings: loadBalancerWarnings,
  warnings: ({ metadata, spec }, old) =>
    old === undefined && metadata.annotations?.[CLASS_ANNOTATION] !== undefined && spec?.ingressClassName === undefined
      ? [`annotation "${CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`]
      : [],
  columns: {
    names: 'Name,Class,Hosts,Address,Ports,Age',
    cells: (given, now) => [
      given.metadata.name,
      given.spec?.ingressClassName ?? NONE,
      hostsOf(given.spec?.rules ?? []),
      addressesOf(given),
      given.spec?.tls?.length ? '80, 443' : '80',
      created(given, now),
    ],
  },
});

const HOSTS_SHOWN = 3;
/** An address takes at most so many characters of a table. */
const ADDRESS_CHARS = 16;

/** Source: pkg/printers/internalversion/printers.go (formatHosts) */
function hostsOf(rules: readonly IngressRule[]): string {
  const hosts: string[] = [];
  let hasMore = false;
  for (const { host } of rules) {
    if (hosts.length === HOSTS_SHOWN) hasMore = true;
    if (!hasMore && host) hosts.push(host);
  }
  if (hosts.length === 0) return '*';
  return hasMore ? `${hosts.join(',')} + ${rules.length - HOSTS_SHOWN} more...` : hosts.join(',');
}

function addressesOf({ status }: Ingress): string {
  const all = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname || '');
  const text = [...new Set(all)].filter(Boolean).sort().join(',');
  return text.length > ADDRESS_CHARS ? `${text.slice(0, ADDRESS_CHARS - 3)}...` : text;
}

/** Source: pkg/apis/networking/validation/validation.go (ValidateIngressSpec) */
function validate(errors: Errors, { defaultBackend, rules = [], tls = [], ingressClassName }: IngressSpec): void {
  if (rules.length === 0 && defaultBackend === undefined)
    invalid(errors, 'spec', null, 'either `defaultBackend` or `rules` must be specified');
  if (defaultBackend !== undefined) validateBackend(errors, 'spec.defaultBackend', defaultBackend);
  for (const [index, rule] of rules.entries()) validateRule(errors, `spec.rules[${index}]`, rule);
  for (const [index, one] of tls.entries()) validateTLS(errors, `spec.tls[${index}]`, one);
  validateReference(errors, 'spec.ingressClassName', ingressClassName);
}

function validateRule(errors: Errors, at: string, { host = '', http }: IngressRule): void {
  if (host !== '') {
    if (isIP(host)) invalid(errors, `${at}.host`, host, NOT_A_NAME);
    validateHost(errors, `${at}.host`, host);
  }
  if (http === undefined) return;
  if (http.paths.length === 0) required(errors, `${at}.http.paths`);
  for (const [index, path] of http.paths.entries()) validatePath(errors, `${at}.http.paths[${index}]`, path);
}

const validateHost = (errors: Errors, at: string, host: string): void =>
  complain(errors, at, host, host.includes('*') ? checkWildcardSubdomain(host) : checkSubdomain(host));

function validateTLS(errors: Errors, at: string, { hosts = [], secretName = '' }: IngressTLS): void {
  for (const [index, host] of hosts.entries()) validateHost(errors, `${at}.hosts[${index}]`, host);
  if (secretName !== '') complain(errors, `${at}.secretName`, secretName, checkSubdomain(secretName));
}

const INVALID_SEQUENCES = ['//', '/./', '/../', '%2f', '%2F'];
const INVALID_ENDINGS = ['/..', '/.'];

function validatePath(errors: Errors, at: string, { path = '', pathType, backend }: HTTPIngressPath): void {
  if (pathType === undefined) {
    required(errors, `${at}.pathType`, 'pathType must be specified');
    return;
  }
  const isWhole = pathType === 'Exact' || pathType === 'Prefix';
  if (!isWhole && pathType !== 'ImplementationSpecific')
    unsupported(errors, `${at}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix']);
  else if (!path.startsWith('/') && (isWhole || path !== ''))
    invalid(errors, `${at}.path`, path, 'must be an absolute path');
  if (isWhole) {
    for (const part of INVALID_SEQUENCES)
      if (path.includes(part)) invalid(errors, `${at}.path`, path, `must not contain '${part}'`);
    for (const ending of INVALID_ENDINGS)
      if (path.endsWith(ending)) invalid(errors, `${at}.path`, path, `cannot end with '${ending}'`);
  }
  validateBackend(errors, `${at}.backend`, backend);
}

function validateBackend(errors: Errors, at: string, { resource, service }: IngressBackend): void {
  if (resource !== undefined && service !== undefined)
    invalid(errors, at, '', 'cannot set both resource and service backends');
  else if (resource !== undefined) validateResource(errors, `${at}.resource`, resource);
  else if (service === undefined) invalid(errors, at, '', 'resource or service backend is required');
  else {
    if (service.name === '') required(errors, `${at}.service.name`);
    else complain(errors, `${at}.service.name`, service.name, checkServiceName(service.name, errors.version));
    const { name = '', number = 0 } = service.port ?? {};
    if (name !== '' && number !== 0) invalid(errors, at, '', 'cannot set both port name & port number');
    else if (name !== '') complain(errors, `${at}.service.port.name`, name, checkPortName(name));
    else if (number !== 0) complain(errors, `${at}.service.port.number`, number, checkPortNumber(number));
    else required(errors, at, 'port name or number is required');
  }
}

function validateResource(errors: Errors, at: string, of: TypedLocalObjectReference): void {
  if (of.apiGroup !== undefined) complain(errors, `${at}.apiGroup`, of.apiGroup, checkSubdomain(of.apiGroup));
  for (const field of ['kind', 'name'] as const)
    if (of[field] === '') required(errors, `${at}.${field}`);
    else complain(errors, `${at}.${field}`, of[field], checkPathSegment(of[field]));
}
