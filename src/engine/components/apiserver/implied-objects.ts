import type { IPAddress, Service, ServiceCIDR } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { kinds } from '../../api/kinds/index.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { deepEqual } from '../../api/share.ts';
import { uidFrom } from '../../api/uid.ts';
import { part } from '../../kernel/parts.ts';
import type { Effect } from '../../kernel/types.ts';
import type { Operation } from '../etcd/messages.ts';
import { DEFAULT_SUBNET, firstClusterIP } from './allocation.ts';
import { askEtcd, overdueTxn } from './etcd-requests.ts';
import { unchanged } from './server.ts';
import type { ApiServerConfig, ApiServerState, Change } from './state.ts';

const MANAGED_BY = 'ipaddress.kubernetes.io/managed-by';
const ALLOCATOR = 'ipallocator.k8s.io';

/** Stored objects: those of an API server's cache, of etcd or of a snapshot. */
export interface Stored {
  get(key: string): KubernetesObject | undefined;
  list(kind: Kind): readonly KubernetesObject[];
}

type Ranges = Pick<ApiServerConfig, 'serviceSubnet' | 'firstServiceSubnet'>;
type Implied = KubernetesObject & { readonly spec?: unknown };

/**
 * A real server keeps the default ServiceCIDR, an IPAddress for each Service, and the defaults of flow control. Here they
 * are stored only once a client asks for their kind. These are the writes that bring one of those kinds up to date.
 * Source: pkg/controlplane/controller/defaultservicecidr, pkg/registry/core/service/ipallocator
 */
export const impliedWrites = (stored: Stored, ranges: Ranges, kind: Kind): Operation[] =>
  writesBetween(kind, stored.list(kind), wantedOf(stored, ranges, kind));

/** The transaction with those writes; undefined if there are none. */
export function impliedObjects(state: ApiServerState, kind: Kind): object | undefined {
  const { objects, config } = state;
  const stored: Stored = {
    get: (key) => objects.get(key),
    list: ({ namespaced, storage }) => objects.by(namespaced ? 'resource' : 'collection', storage),
  };
  const writes = impliedWrites(stored, config, kind);
  const compare = writes.map(({ key }) => unchanged(key, objects.get(key)));
  return writes.length > 0 ? overdueTxn(compare, writes) : undefined;
}

/** Once IPAddresses are stored, each follows its Service, so that a watch sees it come and go. */
export function followService(state: ApiServerState, { old, object, deleted }: Change): Effect[] {
  const writes = writesBetween(
    kinds.ipaddresses as Kind,
    addressesOf(old ? [old] : []),
    addressesOf(deleted ? [] : [object]),
  );
  // Every API server tries this, and only the first one creates the address.
  const compare = writes.filter(({ op }) => op === 'put').map(({ key }) => unchanged(key, undefined));
  return writes.length > 0 && !state.etcdLost ? askEtcd(state, { wait: 'addresses' }, overdueTxn(compare, writes)) : [];
}

const isOwn = ({ metadata }: KubernetesObject): boolean => metadata.labels?.[MANAGED_BY] === ALLOCATOR;

function writesBetween({ storage }: Kind, present: readonly Implied[], wanted: readonly Implied[]): Operation[] {
  const left = new Map(present.map((object) => [storage + object.metadata.name, object]));
  const writes: Operation[] = [];
  for (const value of wanted) {
    const key = storage + value.metadata.name;
    const live = left.get(key);
    left.delete(key);
    if (!live || (isOwn(live) && !deepEqual(live.spec, value.spec))) writes.push({ op: 'put', key, value });
  }
  for (const [key, live] of left) if (isOwn(live)) writes.push({ op: 'delete', key });
  return writes;
}

function wantedOf(stored: Stored, ranges: Ranges, kind: Kind): readonly Implied[] {
  if (kind === kinds.ipaddresses) return addressesOf(stored.list(kinds.services as Kind));
  const since = stored.get(`${kinds.namespaces.storage}default`)?.metadata.creationTimestamp;
  if (since === undefined) return [];
  if (kind === kinds.servicecidrs) return [defaultRange(subnetOf(stored, ranges), since)];
  return part('flow-control')
    .defaults(kind)
    .map(({ metadata, ...rest }) => ({
      ...rest,
      metadata: { ...metadata, uid: uidFrom(`${kind.kind}/${metadata.name}`), creationTimestamp: since },
    }));
}

/** A change of the flag does not change the default ServiceCIDR. Service `kubernetes` shows which range is in force. */
function subnetOf(
  stored: Stored,
  { serviceSubnet = DEFAULT_SUBNET, firstServiceSubnet = serviceSubnet }: Ranges,
): string {
  const own = stored.get(`${kinds.services.storage}default/kubernetes`) as Service | undefined;
  return own?.spec.clusterIP === firstClusterIP(firstServiceSubnet) ? firstServiceSubnet : serviceSubnet;
}

function defaultRange(subnet: string, since: string): ServiceCIDR {
  const message = 'Kubernetes default Service CIDR is ready';
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'ServiceCIDR',
    metadata: { name: 'kubernetes', uid: uidFrom('ServiceCIDR/kubernetes'), creationTimestamp: since },
    spec: { cidrs: [subnet] },
    status: { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: since, reason: '', message }] },
  };
}

function addressesOf(services: readonly KubernetesObject[]): IPAddress[] {
  return (services as Service[])
    .filter(({ spec }) => spec.clusterIP && spec.clusterIP !== 'None')
    .map(({ metadata: { namespace, name, uid, creationTimestamp }, spec }) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IPAddress',
      metadata: {
        name: spec.clusterIP as string,
        uid: uidFrom(`IPAddress/${uid}`),
        creationTimestamp,
        labels: { 'ipaddress.kubernetes.io/ip-family': 'IPv4', [MANAGED_BY]: ALLOCATOR },
      },
      spec: { parentRef: { resource: 'services', namespace, name } },
    }));
}
