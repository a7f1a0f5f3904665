import type { IngressLoadBalancerIngress, Pod, Service } from '../../../model/api/generated/types.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import { flagOf } from '../../os/network/add-on.ts';
import type { IngressNginxState } from './state.ts';

/** Labels that differ between the replicas of one controller. */
const REVISION_LABELS = ['pod-template-hash', 'controller-revision-hash', 'pod-template-generation'];

/**
 * Where the controller says that its Ingresses are reached: the addresses of its flag, of its Service, or of its nodes.
 * Source: ingress-nginx internal/ingress/status/status.go (runningAddresses)
 */
export function publishedAddresses(state: IngressNginxState): IngressLoadBalancerIngress[] {
  const publishedAddress = flagOf(state.config, 'publish-status-address');
  const publishedService = flagOf(state.config, 'publish-service');
  const service = state.client.informers.services?.objects.get(publishedService ?? '') as Service | undefined;
  const ofPods = (): string[] => (publishedService ? ofService(service) : ofNodes(state));
  const addresses = publishedAddress ? publishedAddress.split(',').map((one) => one.trim()) : ofPods();
  return [...new Set(addresses)]
    .filter(Boolean)
    .sort()
    .map((address) => (/^[\d.]+$|:/.test(address) ? { ip: address } : { hostname: address }));
}

function ofService(service: Service | undefined): string[] {
  const { type, clusterIP = '', externalName = '', externalIPs = [] } = service?.spec ?? {};
  if (type === 'ExternalName') return [externalName];
  if (type === 'NodePort' && externalIPs.length > 0) return [...externalIPs];
  if (type !== 'LoadBalancer') return [clusterIP];
  return [
    ...(service?.status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? ''),
    ...externalIPs,
  ];
}

function ofNodes({ client, config }: IngressNginxState): string[] {
  const pods = [...(client.informers.pods?.objects.values() ?? [])] as Pod[];
  const own = pods.find(({ metadata }) => metadata.name === config.pod);
  if (own === undefined) return [];
  const labels = Object.entries(own.metadata.labels ?? {}).filter(([key]) => !REVISION_LABELS.includes(key));
  return pods
    .filter(({ metadata }) => matchesAll(Object.fromEntries(labels), metadata.labels))
    .filter(({ status }) => status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True'))
    .map(({ status }) => status?.hostIP ?? '');
}
