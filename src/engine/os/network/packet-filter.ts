import type { EndpointSlice, Service } from '../../../model/api/generated/types.ts';
import { extended } from '../../api/share.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import { type ProxyNode, serviceFragments } from './fragments.ts';

/** The part of KubeProxyConfiguration that rules depend on. */
export interface RuleConfig {
  /** Source range of pods; empty means kube-proxy cannot tell pods from others and masquerades nothing for it. */
  readonly clusterCIDR: string;
  readonly masqueradeAll: boolean;
  /** CIDRs whose addresses take node ports; empty means all local addresses. */
  readonly nodePortAddresses: readonly string[];
  readonly localhostNodePorts: boolean;
  /** Absent: iptables. */
  readonly mode?: 'nftables';
  /** Of nftables: addresses of this range that no Service has are dropped. */
  readonly serviceCIDR?: string;
  /** Of nftables: kube-proxy's version, which decides the layout of its table. */
  readonly version?: string;
}

/** What the rules of one Service were made from: they follow from these objects, which all nodes share. */
export interface ServiceRules {
  readonly service: Service;
  readonly slices: readonly EndpointSlice[];
}

/** The Kubernetes part of a node's packet filter, as kube-proxy last wrote it. */
export interface PacketFilter {
  readonly config: RuleConfig;
  readonly node: ProxyNode;
  /** More than a thousand endpoints: rules are written without most comments. */
  large: boolean;
  /** By `namespace/name`. */
  readonly services: Table<ServiceRules>;
}

/** One `iptables-restore`: everything, or only what changed. */
export interface RuleChange {
  readonly full?: { readonly config: RuleConfig; readonly node: ProxyNode };
  readonly large: boolean;
  readonly set: readonly (readonly [string, ServiceRules])[];
  readonly remove: readonly string[];
}

/** `address`: the addresses that lead to the Service; `port`: those of its ports that every machine takes. */
const newServices = defineTable<ServiceRules>('machine/service-rules', {
  address: ({ service }) => addressesOf(service),
  port: ({ service }) => nodePortsOf(service),
});

function addressesOf({ spec, status }: Service): readonly string[] {
  const balanced = (status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip ?? '');
  return [...new Set([spec?.clusterIP ?? '', ...(spec?.externalIPs ?? []), ...balanced])].filter((ip) => ip !== '');
}

function nodePortsOf({ spec }: Service): readonly string[] | undefined {
  const ports = [...(spec?.ports ?? []).map(({ nodePort }) => nodePort), spec?.healthCheckNodePort];
  return ports.some(Boolean) ? ports.filter(Boolean).map(String) : undefined;
}

/** The filter after a restore. */
export function restoreRules(old: PacketFilter | null, change: RuleChange): PacketFilter | null {
  const filter = change.full ? extended(change.full, { large: change.large, services: newServices() }) : old;
  if (!filter) return null;
  for (const key of change.remove) filter.services.delete(key);
  for (const [key, rules] of change.set) filter.services.set(key, rules);
  return filter.large === change.large ? filter : { ...filter, large: change.large };
}

/**
 * The addresses that each Service's rules lead to. A Service without rules, such as a headless one, is left out. The
 * rules of those that are `lost` lead nowhere.
 */
export function endpointsIn(
  { services, node }: PacketFilter,
  lost: readonly string[] = [],
): Record<string, readonly string[]> {
  const endpoints: Record<string, readonly string[]> = {};
  for (const { service, slices } of services.values()) {
    const ports = serviceFragments(service, slices, node);
    const addresses = new Set(ports.flatMap(({ reachable }) => reachable.map(({ ip }) => ip)));
    const key = `${service.metadata.namespace}/${service.metadata.name}`;
    if (ports.length > 0) endpoints[key] = lost.includes(key) ? [] : [...addresses];
  }
  return endpoints;
}
