import type { Node, Service } from '../../../../model/api/generated/types.ts';
import { TO_BE_DELETED } from '../../../../model/machines/autoscaler-taints.ts';
import type { BalancerSpec } from '../../../../model/views/cloud.ts';
import { deepEqual } from '../../../api/share.ts';

/** What a Service and the nodes mean to a load balancer. Source: staging/src/k8s.io/cloud-provider/controllers/service/controller.go */

export const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';
const RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const KUBE_PROXY_PORT = 10_256;

/** A Service with a class is left to whoever implements that class. */
export const wantsBalancer = ({ spec }: Service): boolean =>
  spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined;

/** Whether a load balancer may exist for it. */
export const hasFinalizer = ({ metadata }: Service): boolean => metadata.finalizers?.includes(FINALIZER) ?? false;

/** Whether it may have a load balancer that it no longer needs. */
export const needsCleanup = (service: Service): boolean =>
  hasFinalizer(service) && (service.metadata.deletionTimestamp !== undefined || !wantsBalancer(service));

const FOLLOWED = [
  'ports',
  'loadBalancerSourceRanges',
  'loadBalancerIP',
  'sessionAffinity',
  'sessionAffinityConfig',
  'externalIPs',
  'externalTrafficPolicy',
  'healthCheckNodePort',
] as const;

/** Whether a change of a Service is one for its load balancer. */
export function needsUpdate(old: Service | undefined, service: Service): boolean {
  if (old === undefined || !wantsBalancer(old)) return wantsBalancer(service);
  return (
    !wantsBalancer(service) ||
    old.metadata.uid !== service.metadata.uid ||
    !deepEqual(old.metadata.annotations, service.metadata.annotations) ||
    FOLLOWED.some((field) => !deepEqual(old.spec?.[field], service.spec?.[field]))
  );
}

/** Whether a node's label lets it be in load balancers: it is absent, or Go reads it as false. */
export const isIncluded = ({ metadata }: Node): boolean =>
  /^(0|f|F|false|False|FALSE)$/.test(metadata.labels?.[EXCLUDED] ?? '0');

/** The nodes of every load balancer. Cordoned ones and those that are not ready stay: its health check decides. */
export function machinesOf(nodes: Iterable<Node>): string[] {
  const isLeaving = ({ metadata, spec }: Node): boolean =>
    metadata.deletionTimestamp !== undefined || (spec.taints ?? []).some(({ key }) => key === TO_BE_DELETED);
  return [...nodes]
    .filter((node) => isIncluded(node) && !isLeaving(node))
    .map(({ metadata }) => metadata.name)
    .sort();
}

/** The name of a Service's load balancer. Source: cloud-provider/cloud.go (DefaultLoadBalancerName) */
export const balancerName = ({ metadata }: Service): string => `a${metadata.uid?.replaceAll('-', '')}`.slice(0, 32);

/** What is ordered for a Service. */
export function specOf({ spec = {}, metadata }: Service, machines: readonly string[]): BalancerSpec {
  const ranges = spec.loadBalancerSourceRanges ?? metadata.annotations?.[RANGES]?.split(',') ?? [];
  return {
    ports: (spec.ports ?? []).map(({ protocol = 'TCP', port }) => ({ protocol: protocol.toLowerCase(), port })),
    machines,
    sourceRanges: ranges.map((range) => range.trim()).filter((range) => range !== ''),
    healthPort: spec.healthCheckNodePort || KUBE_PROXY_PORT,
    isSticky: spec.sessionAffinity === 'ClientIP',
    ...(spec.loadBalancerIP && { wantedAddress: spec.loadBalancerIP }),
  };
}
