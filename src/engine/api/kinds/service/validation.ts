import type { Service, ServicePort, ServiceSpec } from '../../../../model/api/generated/types.ts';
import {
  type Complaints,
  checkLabel,
  checkLabel1035,
  checkPortNumber,
  checkQualifiedName,
  checkSubdomain,
} from '../../../../model/api/names.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { checkLegacyIP, specialUse } from '../../ip.ts';
import { Verbatim } from '../../status.ts';
import {
  complain,
  duplicate,
  type Errors,
  forbidden,
  IMMUTABLE,
  invalid,
  oneOf,
  portNumberOrName,
  required,
} from '../../validation/field.ts';
import { validateLabels } from '../../validation/labels.ts';
import { isHeadless, validateAddressesUpdate, validateClusterIPs } from './addresses.ts';
import { needsHealthCheckNodePort } from './strategy.ts';
import { validateClass, validateTraffic } from './traffic.ts';

const TYPES = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const DAY_SECONDS = 86_400;
export const TOPOLOGY_MODE = 'service.kubernetes.io/topology-mode';
export const TOPOLOGY_HINTS = 'service.kubernetes.io/topology-aware-hints';

/** Source: pkg/apis/core/validation/validation.go (validateService) */
export function validateService(errors: Errors, service: Service, old?: Service): void {
  const { spec, metadata } = service;
  const { [TOPOLOGY_MODE]: mode, [TOPOLOGY_HINTS]: hints } = metadata.annotations ?? {};
  if (mode !== undefined && hints !== undefined && mode !== hints)
    invalid(
      errors,
      `metadata.annotations[${TOPOLOGY_MODE}]`,
      mode,
      `must match annotations[${TOPOLOGY_HINTS}] when both are specified`,
    );
  const ports = spec.ports ?? [];
  if (ports.length === 0 && !isHeadless(spec) && spec.type !== 'ExternalName') required(errors, 'spec.ports');
  if (spec.type === 'ExternalName') validateExternalName(errors, spec);
  else if (isHeadless(spec) && (spec.type === 'LoadBalancer' || spec.type === 'NodePort'))
    invalid(errors, 'spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`);
  const names = new Set<string>();
  for (const [index, port] of ports.entries())
    validatePort(errors, `spec.ports[${index}]`, port, ports.length > 1, names);
  validateLabels(errors, 'spec.selector', spec.selector);
  validateAffinity(errors, spec);
  validateClusterIPs(errors, spec, old?.spec);
  for (const [index, ip] of (spec.externalIPs ?? []).entries()) {
    const field = `spec.externalIPs[${index}]`;
    const complaints = old?.spec.externalIPs?.includes(ip) ? [] : checkLegacyIP(ip, errors.version);
    complain(errors, field, ip, complaints.length > 0 ? complaints : specialUse(ip));
  }
  oneOf(errors, 'spec.type', spec.type, TYPES);
  if (spec.type === 'ClusterIP')
    for (const [index, port] of ports.entries())
      if (port.nodePort !== undefined)
        forbidden(errors, `spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'");
  validateDistinctPorts(errors, ports);
  validateTraffic(errors, service, old);
}

/** Source: the same file (ValidateServiceUpdate) */
export function validateServiceUpdate(errors: Errors, service: Service, old: Service): void {
  const { spec } = service;
  validateAddressesUpdate(errors, spec, old.spec);
  if (spec.type === 'LoadBalancer' && old.spec.type === 'LoadBalancer')
    if (spec.loadBalancerClass !== old.spec.loadBalancerClass)
      invalid(errors, 'spec.loadBalancerClass', spec.loadBalancerClass ?? null, 'may not change once set');
  validateClass(errors, spec);
  if (needsHealthCheckNodePort(spec) && needsHealthCheckNodePort(old.spec))
    if (spec.healthCheckNodePort !== old.spec.healthCheckNodePort)
      forbidden(errors, 'spec.healthCheckNodePort', IMMUTABLE);
  validateService(errors, service, old);
}

function validateExternalName(errors: Errors, spec: ServiceSpec): void {
  if ((spec.clusterIPs ?? []).length > 0)
    forbidden(errors, 'spec.clusterIPs', 'may not be set for ExternalName services');
  for (const key of ['ipFamilies', 'ipFamilyPolicy'] as const)
    if (spec[key] !== undefined) forbidden(errors, `spec.${key}`, 'may not be set for ExternalName services');
  const name = spec.externalName?.replace(/\.$/, '') ?? '';
  if (name === '') required(errors, 'spec.externalName');
  else complain(errors, 'spec.externalName', name, checkSubdomain(name));
}

function validatePort(
  errors: Errors,
  at: string,
  port: ServicePort,
  isNameRequired: boolean,
  names: Set<string>,
): void {
  const name = port.name ?? '';
  if (name === '') {
    if (isNameRequired) required(errors, `${at}.name`);
  } else {
    complain(errors, `${at}.name`, name, checkLabel(name));
    if (names.has(name)) duplicate(errors, `${at}.name`, name);
    names.add(name);
  }
  complain(errors, `${at}.port`, port.port, checkPortNumber(port.port));
  oneOf(errors, `${at}.protocol`, port.protocol, PROTOCOLS);
  portNumberOrName(errors, `${at}.targetPort`, port.targetPort);
  if (port.appProtocol !== undefined)
    complain(errors, `${at}.appProtocol`, port.appProtocol, checkQualifiedName(port.appProtocol));
}

function validateAffinity(errors: Errors, spec: ServiceSpec): void {
  oneOf(errors, 'spec.sessionAffinity', spec.sessionAffinity, ['ClientIP', 'None']);
  const at = 'spec.sessionAffinityConfig';
  if (spec.sessionAffinity === 'ClientIP') {
    const seconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds;
    if (seconds === undefined) required(errors, at, 'when session affinity type is ClientIP');
    else if (seconds <= 0 || seconds > DAY_SECONDS)
      invalid(errors, `${at}.clientIP.timeoutSeconds`, seconds, `must be greater than 0 and less than ${DAY_SECONDS}`);
  } else if (spec.sessionAffinity === 'None' && spec.sessionAffinityConfig !== undefined)
    forbidden(errors, at, 'must not be set when session affinity is None');
}

function validateDistinctPorts(errors: Errors, ports: readonly ServicePort[]): void {
  const numbers = new Set<string>();
  const nodePorts = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const at = `spec.ports[${index}]`;
    if (port.nodePort !== undefined) {
      const key = `${port.protocol}/${port.nodePort}`;
      if (nodePorts.has(key)) duplicate(errors, `${at}.nodePort`, port.nodePort);
      nodePorts.add(key);
    }
    const key = `${port.protocol}/${port.port}`;
    if (numbers.has(key)) duplicate(errors, at, internalPort(port));
    numbers.add(key);
  }
}

/** The server shows its own form of the port here: the fields that have to differ, the others empty. */
function internalPort({ protocol, port }: ServicePort): Verbatim {
  const fields = { Name: '', Protocol: protocol ?? '', AppProtocol: null, Port: port, TargetPort: 0, NodePort: 0 };
  return new Verbatim(JSON.stringify(fields));
}

export const checkServiceName = (name: string, version?: string): Complaints =>
  hasFeature(version, 'RelaxedServiceNameValidation') ? checkLabel(name) : checkLabel1035(name);
