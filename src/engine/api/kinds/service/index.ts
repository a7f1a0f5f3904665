import type { Service } from '../../../../model/api/generated/types.ts';
import { put } from '../../share.ts';
import { type Cell, created, labelsText, NONE } from '../columns.ts';
import { selectable } from '../fields.ts';
import { kind, PROXY_VERBS, subresource, type Usage } from '../kind.ts';
import { loadBalancerWarnings, validateLoadBalancerStatus } from '../load-balancer-status.ts';
import { defaultService } from './defaults.ts';
import { prepareServiceForCreate, prepareServiceForUpdate } from './strategy.ts';
import { checkServiceName, validateService, validateServiceUpdate } from './validation.ts';
import { serviceWarnings } from './warnings.ts';

export const service = kind<Service>('v1', 'Service', {
  shortNames: ['svc'],
  categories: ['all'],
  subresources: [subresource('proxy', 'ServiceProxyOptions', PROXY_VERBS), subresource('status', 'Service')],
  folder: 'services/specs',
  checkName: checkServiceName,
  isCreatedByPut: true,
  isShownWhenDeleted: true,
  defaults: defaultService,
  prepareForCreate: prepareServiceForCreate,
  prepareForUpdate: (service, old, subresource) =>
    subresource === 'status' ? put(service, 'spec', old.spec) : prepareServiceForUpdate(service, old),
  checks: { create: validateService, update: validateServiceUpdate, status: validateLoadBalancerStatus },
  statusWarnings: loadBalancerWarnings,
  warnings: serviceWarnings,
  columns: { names: 'Name,Type,Cluster-IP,External-IP,Port(s),Age,Selector*', cells },
  fields: selectable('spec.clusterIP', 'spec.type'),
  usage,
});

function cells(service: Service, now: number): Cell[] {
  const ports = (service.spec.ports ?? []).map(
    ({ port, nodePort, protocol }) => `${port}${nodePort ? `:${nodePort}` : ''}/${protocol}`,
  );
  return [
    service.metadata.name,
    service.spec.type ?? '',
    service.spec.clusterIPs?.[0] ?? NONE,
    externalAddress(service),
    ports.join(',') || NONE,
    created(service, now),
    labelsText(service.spec.selector),
  ];
}

function externalAddress({ spec, status }: Service): string {
  const external = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  if (spec.type !== 'LoadBalancer') return external.join(',') || NONE;
  const ingress = (status?.loadBalancer?.ingress ?? []).map((entry) => entry.ip || entry.hostname || '');
  return [...new Set(ingress.filter(Boolean))].sort().concat(external).join(',') || '<pending>';
}

/** Source: pkg/quota/v1/evaluator/core/services.go */
function usage(service: Service): Usage {
  const { type, ports = [] } = service.spec;
  const isBalanced = type === 'LoadBalancer';
  const nodePorts = type === 'NodePort' ? ports.length : isBalanced ? ports.filter((port) => port.nodePort).length : 0;
  return { 'services.nodeports': String(nodePorts), 'services.loadbalancers': isBalanced ? '1' : '0' };
}
