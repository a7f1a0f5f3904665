/** The Services and the DNS of a copy, in the model's own network. */
import { part } from '../../../engine/kernel/parts.ts';
import type { Deployment, Service } from '../../../model/api/generated/types.ts';
import { isClusterDns } from '../../../model/dump/cluster-copy.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { type Dump, fullNameOf } from './dump.ts';

const DNS_ADDRESS = '10.96.0.10';

/** Adds what the dump lacks of a cluster DNS. Its pods fit on any node, so they displace none of the dump's. */
export function addDns(dump: Dump): void {
  const addons = part('cluster-copy').addons('', DNS_ADDRESS, { endpoint: '' });
  const service = addons.find(({ kind }) => kind === 'Service') as Service;
  if (!dump.get('Service', 'kube-system', 'kube-dns'))
    dump.add({ ...service, spec: { ...service.spec, clusterIPs: [DNS_ADDRESS] } });
  if (dump.objects.some((one) => isClusterDns(one.metadata.namespace, podTemplateOf(one)?.metadata?.labels))) return;
  const { spec, ...deployment } = addons.find(({ kind }) => kind === 'Deployment') as Deployment;
  const { affinity, containers = [] } = spec.template.spec ?? {};
  const pod = {
    affinity,
    containers: containers.map(({ name, image, ports }) => ({ name, image, ports })),
    tolerations: [
      { key: 'CriticalAddonsOnly', operator: 'Exists' },
      { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' },
    ],
  };
  dump.add({ ...deployment, spec: { ...spec, template: { ...spec.template, spec: pod } } });
  dump.note('dns', fullNameOf(deployment));
}

export const hasBalancers = (dump: Dump): boolean =>
  dump.list<Service>('Service').some(({ status }) => status?.loadBalancer?.ingress?.length);

export function assignAddresses(dump: Dump): void {
  for (const [i, service] of dump.list<Service>('Service').entries()) {
    // The model's cloud stands in for whichever controller has made a load balancer.
    const { loadBalancerClass: _class, ...spec } = service.spec;
    if (spec.type === 'ExternalName' || spec.clusterIP === 'None') continue;
    if (service.status?.loadBalancer?.ingress?.length) dump.note('balancers', fullNameOf(service));
    const isDns = fullNameOf(service) === 'kube-system/kube-dns';
    const clusterIP = isDns ? DNS_ADDRESS : `10.96.${1 + Math.floor(i / 250)}.${1 + (i % 250)}`;
    const addresses = { clusterIP, clusterIPs: [clusterIP], ipFamilies: ['IPv4'], ipFamilyPolicy: 'SingleStack' };
    dump.replace({ ...service, spec: { ...spec, ...addresses }, status: { loadBalancer: {} } });
  }
}
