import type { Service, ServicePort, ServiceSpec } from '../../../../model/api/generated/types.ts';
import { deepEqual, fill, mapField, mapShared, put } from '../../share.ts';

const NO_BALANCER: NonNullable<Service['status']> = Object.freeze({ loadBalancer: Object.freeze({}) });

/**
 * A new Service, before its addresses and ports are allocated.
 * Source: pkg/registry/core/service/strategy.go
 */
export function prepareServiceForCreate(service: Service): Service {
  return { ...service, spec: withBothClusterIPs(service.spec), status: NO_BALANCER };
}

/**
 * The main resource: what was allocated stays unless another value is asked for, what the new type has no use
 * for goes, the status stays.
 * Source: pkg/registry/core/service/strategy.go (patchAllocatedValues, dropTypeDependentFields), storage/storage.go
 * (normalizeClusterIPs)
 */
export function prepareServiceForUpdate(service: Service, old: Service): Service {
  const before = old.spec;
  let spec = withBothClusterIPs(withAllocated(service.spec, before), before);
  if (spec !== before) spec = withoutUnused(spec, before);
  const status = spec.type === 'LoadBalancer' ? old.status : NO_BALANCER;
  return put(put(service, 'spec', spec), 'status', deepEqual(status, old.status) ? old.status : status);
}

export function needsClusterIP(spec: ServiceSpec): boolean {
  return spec.type !== 'ExternalName';
}

export function needsNodePort(spec: ServiceSpec): boolean {
  return spec.type === 'NodePort' || (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false);
}

/** A port of its own for health checks: load balancers that only send to nodes with local endpoints. */
export function needsHealthCheckNodePort(spec: ServiceSpec): boolean {
  return spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';
}

/** Whether it can be reached from outside. Source: pkg/api/service/util.go (ExternallyAccessible) */
export const isExternal = ({ type, externalIPs = [] }: ServiceSpec): boolean =>
  type === 'LoadBalancer' || type === 'NodePort' || (type === 'ClusterIP' && externalIPs.length > 0);

/** `clusterIP` and the first of `clusterIPs` are the same field twice; who knows only the older one has both changed. */
function withBothClusterIPs(spec: ServiceSpec, before?: ServiceSpec): ServiceSpec {
  const { clusterIP, clusterIPs } = spec;
  const only = clusterIP === undefined ? undefined : [clusterIP];
  if (before === undefined) return clusterIPs === undefined ? put(spec, 'clusterIPs', only) : spec;
  if (clusterIP === before.clusterIP) return fill(spec, { clusterIPs: before.clusterIPs });
  return deepEqual(clusterIPs, before.clusterIPs) ? put(spec, 'clusterIPs', only) : spec;
}

function withAllocated(spec: ServiceSpec, before: ServiceSpec): ServiceSpec {
  let out = spec;
  if (needsClusterIP(spec) && needsClusterIP(before))
    out = fill(out, { clusterIP: before.clusterIP, clusterIPs: before.clusterIPs });
  if (needsNodePort(out) && needsNodePort(before) && out.ports !== undefined && out.ports !== before.ports)
    out = put(out, 'ports', withNodePorts(out.ports, before.ports ?? []));
  if (needsHealthCheckNodePort(out) && needsHealthCheckNodePort(before))
    out = fill(out, { healthCheckNodePort: before.healthCheckNodePort });
  return out;
}

/** Ports keep their numbers by name, unless another port of the Service has taken them over. */
function withNodePorts(ports: ServicePort[], before: readonly ServicePort[]): ServicePort[] {
  const kept = before.filter(({ nodePort }) => ports.some((port) => port.nodePort === nodePort));
  return ports.map((port) => {
    const nodePort = before.findLast(({ name }) => name === port.name)?.nodePort;
    const isFree = nodePort !== undefined && !kept.some((other) => other.nodePort === nodePort);
    return port.nodePort === undefined && isFree ? { ...port, nodePort } : port;
  });
}

/** Only values that the user left as they were are dropped; changed ones are for validation to refuse. */
function withoutUnused(spec: ServiceSpec, before: ServiceSpec): ServiceSpec {
  let out = spec;
  const drop = (key: keyof ServiceSpec) => {
    if (out[key] !== undefined && deepEqual(out[key], before[key])) out = put(out, key, undefined);
  };
  if (needsClusterIP(before) && !needsClusterIP(out))
    for (const key of ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'internalTrafficPolicy'] as const)
      drop(key);
  if (usesNodePorts(before) && !usesNodePorts(out) && deepEqual(nodePortsOf(before), nodePortsOf(out)))
    out = mapField(out, 'ports', (list) => mapShared(list, (port) => put(port, 'nodePort', undefined)));
  if (needsHealthCheckNodePort(before) && !needsHealthCheckNodePort(out)) drop('healthCheckNodePort');
  if (before.type === 'LoadBalancer' && out.type !== 'LoadBalancer') {
    drop('allocateLoadBalancerNodePorts');
    drop('loadBalancerClass');
  }
  if (!isExternal(out)) drop('externalTrafficPolicy');
  return out;
}

const usesNodePorts = ({ type }: ServiceSpec): boolean => type === 'NodePort' || type === 'LoadBalancer';
const nodePortsOf = ({ ports = [] }: ServiceSpec): (number | undefined)[] =>
  [...new Set(ports.map(({ nodePort }) => nodePort))].sort();
