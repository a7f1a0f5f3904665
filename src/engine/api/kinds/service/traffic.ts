import type { Service, ServiceSpec } from '../../../../model/api/generated/types.ts';
import { checkPortNumber, checkQualifiedName } from '../../../../model/api/names.ts';
import { checkLegacyCIDR } from '../../ip.ts';
import { complain, type Errors, forbidden, invalid, oneOf, required, unsupported } from '../../validation/field.ts';
import { isExternal, needsHealthCheckNodePort } from './strategy.ts';

export const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const ONLY_BALANCED = "may only be used when `type` is 'LoadBalancer'";
const POLICIES = ['Cluster', 'Local'];
const DISTRIBUTIONS = ['PreferClose', 'PreferSameZone', 'PreferSameNode'];

/** Who may come, and which way. Source: pkg/apis/core/validation/validation.go (validateService) */
export function validateTraffic(errors: Errors, { metadata, spec }: Service, old?: Service): void {
  const isBalanced = spec.type === 'LoadBalancer';
  const ranges = spec.loadBalancerSourceRanges ?? [];
  const annotation = metadata.annotations?.[SOURCE_RANGES];
  if (ranges.length > 0) {
    const known = old?.spec.loadBalancerSourceRanges?.map((range) => range.trim());
    if (!isBalanced) forbidden(errors, 'spec.LoadBalancerSourceRanges', ONLY_BALANCED);
    for (const [index, range] of ranges.entries())
      validateRange(errors, `spec.LoadBalancerSourceRanges[${index}]`, range.trim(), known);
  } else if (annotation !== undefined) {
    const field = `metadata.annotations[${SOURCE_RANGES}]`;
    if (!isBalanced) forbidden(errors, field, ONLY_BALANCED);
    if (annotation.trim() !== '' && old?.metadata.annotations?.[SOURCE_RANGES] !== annotation)
      for (const range of annotation.split(',')) validateRange(errors, field, range.trim());
  }
  if (spec.allocateLoadBalancerNodePorts !== undefined && !isBalanced)
    forbidden(errors, 'spec.allocateLoadBalancerNodePorts', ONLY_BALANCED);
  validateClass(errors, spec);
  validatePolicies(errors, spec);
}

function validateRange(errors: Errors, field: string, range: string, known?: readonly string[]): void {
  if (!known?.includes(range)) complain(errors, field, range, checkLegacyCIDR(range, errors.version));
}

export function validateClass(errors: Errors, { type, loadBalancerClass: name }: ServiceSpec): void {
  if (name === undefined) return;
  if (type !== 'LoadBalancer') forbidden(errors, 'spec.loadBalancerClass', ONLY_BALANCED);
  else complain(errors, 'spec.loadBalancerClass', name, checkQualifiedName(name));
}

function validatePolicies(errors: Errors, spec: ServiceSpec): void {
  const { type, externalTrafficPolicy: policy, healthCheckNodePort: port, internalTrafficPolicy: inner } = spec;
  if (isExternal(spec)) oneOf(errors, 'spec.externalTrafficPolicy', policy, POLICIES);
  else if (policy !== undefined)
    invalid(errors, 'spec.externalTrafficPolicy', policy, 'may only be set for externally-accessible services');
  const field = 'spec.healthCheckNodePort';
  if (needsHealthCheckNodePort(spec)) {
    if (port === undefined) required(errors, field);
    else complain(errors, field, port, checkPortNumber(port));
  } else if (port !== undefined)
    invalid(
      errors,
      field,
      port,
      "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
    );
  if (inner !== undefined) {
    if (!POLICIES.includes(inner)) unsupported(errors, 'spec.internalTrafficPolicy', inner, POLICIES);
  } else if (type === 'ClusterIP' || type === 'NodePort' || type === 'LoadBalancer')
    required(errors, 'spec.internalTrafficPolicy');
  const { trafficDistribution: distribution } = spec;
  if (distribution !== undefined && !DISTRIBUTIONS.includes(distribution))
    unsupported(errors, 'spec.trafficDistribution', distribution, DISTRIBUTIONS);
}
