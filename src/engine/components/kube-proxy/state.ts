import type { EndpointSlice } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type ClientState, newClient, newRecorder, type Recorder } from '../../api/client/index.ts';
import type { Credentials } from '../../api/client/messages.ts';
import { durationMs } from '../../api/go-duration.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Address } from '../../kernel/types.ts';
import type { ConntrackConfig } from '../../os/network/conntrack.ts';
import type { ProxyNode } from '../../os/network/fragments.ts';
import type { RuleConfig, ServiceRules } from '../../os/network/packet-filter.ts';
import { LABEL_SERVICE_PROXY_NAME } from '../../os/network/service-ports.ts';

export interface KubeProxyConfig {
  readonly server: Address;
  readonly nodeName: string;
  readonly nodeIP: string;
  readonly clusterCIDR: string;
  readonly serviceCIDR?: string;
  /** KubeProxyConfiguration (kubeproxy.config.k8s.io/v1alpha1). */
  readonly config?: object;
  /** The rest is absent unless it has read its files. */
  readonly user?: string;
  readonly credentials?: Credentials;
  readonly healthz?: Listener | null;
  readonly warning?: ModeWarning;
}

/** The Event about its mode that it records when it starts. */
export interface ModeWarning {
  readonly reason: string;
  readonly message: string;
}

/** Where one of its HTTP servers listens. */
export interface Listener {
  readonly port: number;
  /** Only on 127.0.0.1. */
  readonly isLocal: boolean;
}

/** Fields of KubeProxyConfiguration that are followed. */
export interface ProxyConfiguration {
  readonly mode?: string;
  readonly clusterCIDR?: string;
  readonly detectLocalMode?: string;
  readonly conntrack?: ConntrackConfig;
  readonly nodePortAddresses?: readonly string[];
  readonly nftables?: ProxyConfiguration['iptables'];
  readonly iptables?: {
    readonly masqueradeAll?: boolean;
    readonly localhostNodePorts?: boolean;
    readonly minSyncPeriod?: string;
    readonly syncPeriod?: string;
  };
}

/** Why a Service is in the queue for the next sync. */
export interface Change {
  readonly cause: number;
  readonly at: number;
}

/** What the last sync did; the inspector makes the changed rules from it. */
export interface LastSync {
  readonly at: number;
  readonly full: boolean;
  /** How many Services it wrote. */
  readonly services: number;
  /** The first few of them, before and after. */
  readonly changes: readonly SyncChange[];
}

export interface SyncChange {
  readonly key: string;
  readonly before: ServiceRules | null;
  readonly after: ServiceRules | null;
}

export interface KubeProxyState {
  readonly client: ClientState;
  readonly recorder: Recorder;
  rules: RuleConfig;
  /** It recognises pods by the range of its own node, and not by that of the cluster. */
  readonly detectsByNode?: true;
  /** Absent: the default address. Null: it does not listen. */
  readonly healthz?: Listener | null;
  readonly warning?: ModeWarning;
  /** When it last logged that it cannot list its node. */
  complainedAt?: number;
  readonly nodeName: string;
  readonly nodeIP: string;
  readonly minSyncMs: number;
  /** `syncPeriod`: how soon a failed sync is repeated, and how often it looks for its canary chain. */
  readonly retryMs: number;
  /** Mode that was asked for; ipvs is not modelled, and gets the rules of iptables. */
  readonly mode: string;
  zone: string;
  /** The node's own condition for load balancers: not being deleted. */
  nodeEligible: boolean;
  readonly changed: Table<Change>;
  /** What this process has written into the kernel, by Service. */
  written: Table<ServiceRules>;
  /** The newest resourceVersion of a Service or slice that it has heard of, and the newest as of its last sync. */
  heardVersion: number;
  writtenVersion: number;
  /** Endpoints of all Services: above a thousand the cluster counts as large. */
  endpoints: number;
  needFullSync: boolean;
  /** Request under way; 0 when none. */
  restoring: number;
  nextRequestId: number;
  /** A sync is due at this time; 0 when none is. */
  dueAt: number;
  lastSyncAt: number;
  syncs: number;
  /** Oldest change that is not in the kernel yet; 0 when none. */
  queuedAt: number;
  last: LastSync | null;
}

const newServices = defineTable<KubernetesObject>('kube-proxy/services');
const newSlices = defineTable<KubernetesObject>('kube-proxy/endpointslices', {
  service: (object) => serviceKeyOf(object as unknown as EndpointSlice),
});
const newNodes = defineTable<KubernetesObject>('kube-proxy/nodes');
const newChanged = defineTable<Change>('kube-proxy/changed');
const newWritten = defineTable<ServiceRules>('kube-proxy/written');

const LABEL_SERVICE_NAME = 'kubernetes.io/service-name';
const LABEL_HEADLESS = 'service.kubernetes.io/headless';
/** Source: kubernetes/pkg/proxy/apis/config/v1alpha1/defaults.go */
const MIN_SYNC_MS = 1_000;
const SYNC_PERIOD_MS = 30_000;

/** `namespace/name` of the Service that a slice belongs to. */
export function serviceKeyOf({ metadata }: Pick<EndpointSlice, 'metadata'>): string | undefined {
  const name = metadata?.labels?.[LABEL_SERVICE_NAME];
  return name === undefined ? undefined : `${metadata?.namespace}/${name}`;
}

export function createKubeProxy(
  process: KubeProxyConfig,
  _disk?: unknown,
  _host?: string,
  version?: string,
): KubeProxyState {
  const { server, nodeName, nodeIP, credentials, healthz, warning } = process;
  const { user = 'system:serviceaccount:kube-system:kube-proxy' } = process;
  const given = (process.config ?? {}) as ProxyConfiguration;
  const isNft = given.mode === 'nftables';
  const ofMode = isNft ? given.nftables : given.iptables;
  // Source: kubernetes/cmd/kube-proxy/app/server.go (the selectors of its informers).
  const labelSelector = `!${LABEL_HEADLESS},!${LABEL_SERVICE_PROXY_NAME}`;
  const informers = {
    services: { path: '/api/v1/services', query: { labelSelector }, table: newServices },
    endpointslices: {
      path: '/apis/discovery.k8s.io/v1/endpointslices',
      query: { labelSelector },
      table: newSlices,
    },
    nodes: { path: '/api/v1/nodes', query: { fieldSelector: `metadata.name=${nodeName}` }, table: newNodes },
  };
  return {
    client: newClient(server, user, 'kube-proxy', informers, credentials),
    ...(healthz !== undefined && { healthz }),
    ...(warning && { warning }),
    ...(given.detectLocalMode === 'NodeCIDR' && { detectsByNode: true }),
    recorder: newRecorder('kube-proxy', nodeName),
    rules: {
      clusterCIDR: given.clusterCIDR ?? process.clusterCIDR,
      masqueradeAll: ofMode?.masqueradeAll ?? false,
      nodePortAddresses: given.nodePortAddresses ?? [],
      localhostNodePorts: given.iptables?.localhostNodePorts ?? true,
      ...(isNft && { mode: 'nftables', serviceCIDR: process.serviceCIDR ?? '' }),
      ...(isNft && version !== undefined && { version }),
    },
    nodeName,
    nodeIP,
    minSyncMs: durationMs(ofMode?.minSyncPeriod ?? '') || MIN_SYNC_MS,
    retryMs: durationMs(ofMode?.syncPeriod ?? '') || SYNC_PERIOD_MS,
    mode: given.mode || 'iptables',
    zone: '',
    nodeEligible: true,
    changed: newChanged(),
    written: newWritten(),
    heardVersion: 0,
    writtenVersion: 0,
    endpoints: 0,
    needFullSync: true,
    restoring: 0,
    dueAt: 0,
    nextRequestId: 1,
    lastSyncAt: Number.MIN_SAFE_INTEGER,
    syncs: 0,
    queuedAt: 0,
    last: null,
  };
}

export function nodeOf({ nodeName, nodeIP, zone }: KubeProxyState): ProxyNode {
  return { name: nodeName, ip: nodeIP, zone };
}

/** /healthz fails when a change waits longer than two sync periods. Source: pkg/proxy/healthcheck/proxy_health.go */
export const isCurrent = ({ queuedAt, retryMs }: KubeProxyState, now: number): boolean =>
  queuedAt === 0 || now - queuedAt <= 2 * retryMs;
