import type { Lease } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Answer, type Call, call, dropConnection } from '../../api/client/index.ts';
import { leaseHeartbeat } from '../../api/skipped-renewals.ts';
import { toRFC3339Micro } from '../../api/time.ts';
import { after, type Kubelet, type Tag } from './kubelet.ts';
import type { NodeState } from './state.ts';

/** Source: pkg/kubelet/kubelet.go (nodeLeaseRenewIntervalFraction), pkg/kubelet/apis/config/v1beta1/defaults.go */
const LEASE_SECONDS = 40;
const RENEW_MS = 10_000;
/** So often a failed renewal is tried again at once; from the second failure on over a new connection. */
const MAX_RETRIES = 5;
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

/** The node's heartbeat: one PUT every 10 s. Of a Node that has just been created, no Lease is looked for. */
export function startLease(k: Kubelet, isNew: boolean): void {
  if (!isNew) {
    renewLease(k);
    return;
  }
  after(k, 'lease', RENEW_MS, true);
  k.env.heartbeats?.skip(heartbeatOf(k), false);
  write(k, undefined);
}

const heartbeatOf = (k: Kubelet): string => leaseHeartbeat('kube-node-lease', k.state.config.name);

/**
 * Renews with the object of the last answer, so that one request is enough. `maySleep` unless the timer has other work.
 * Source: staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go
 */
export function renewLease(k: Kubelet, maySleep = false): void {
  const { node } = k.state;
  const { now, heartbeats, self } = k.env;
  const name = heartbeatOf(k);
  if (node.isAsleep) node.renewedAt = now - RENEW_MS;
  const hasSucceeded = node.renewedAt !== 0 && now - node.renewedAt <= RENEW_MS;
  const isSkipped = !node.leaseUnderWay && heartbeats?.skip(name, hasSucceeded);
  const waitMs = isSkipped && maySleep ? (heartbeats?.sleep(name, self, 'lease', RENEW_MS) ?? RENEW_MS) : RENEW_MS;
  after(k, 'lease', waitMs, true);
  node.isAsleep = waitMs > RENEW_MS;
  if (isSkipped) node.renewedAt = now;
  if (isSkipped || node.leaseUnderWay) return;
  node.leaseFailures = 0;
  tryRenew(k);
}

/** How long ago the Lease was renewed, or would have been if the kubelet did not sleep. */
export const leaseAgeMs = ({ renewedAt, isAsleep }: NodeState, now: number): number =>
  isAsleep ? (now - renewedAt) % RENEW_MS : now - renewedAt;

function tryRenew(k: Kubelet): void {
  const { kept, config } = k.state;
  const lease = kept.get('lease') as Lease | undefined;
  if (lease === undefined) {
    send(k, { method: 'GET', path: `${LEASES}/${config.name}` }, 'get');
  } else {
    write(k, lease);
  }
}

function write(k: Kubelet, old: Lease | undefined): void {
  const { config, kept } = k.state;
  const { name } = config;
  const uid = kept.get('node')?.metadata.uid;
  const spec = {
    ...old?.spec,
    holderIdentity: name,
    leaseDurationSeconds: LEASE_SECONDS,
    renewTime: toRFC3339Micro(k.env.wallNow),
  };
  if (old) send(k, { method: 'PUT', path: `${LEASES}/${name}`, body: { ...old, spec } }, 'put');
  else {
    const ownerReferences = uid ? [{ apiVersion: 'v1', kind: 'Node', name, uid }] : undefined;
    const metadata = { name, namespace: 'kube-node-lease', ...(ownerReferences && { ownerReferences }) };
    const body = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec };
    send(k, { method: 'POST', path: LEASES, body }, 'post');
  }
}

function send(k: Kubelet, what: Call, verb: string): void {
  k.state.node.leaseUnderWay = true;
  const tag: Tag = { to: 'lease', uid: verb };
  k.out.push(...call(k.state.client, k.env, what, tag, { periodic: true, cause: k.cause }));
}

export function leaseAnswered(k: Kubelet, verb: string, answer: Answer): void {
  const { kept } = k.state;
  const { node } = k.state;
  node.leaseUnderWay = false;
  if (answer.status === 200 || answer.status === 201) {
    kept.set('lease', answer.body as KubernetesObject);
    if (verb === 'get') write(k, answer.body as Lease);
    else node.renewedAt = k.env.now;
  } else if (answer.status === 404 && verb === 'get') {
    write(k, undefined);
  } else if (answer.status === 404 || answer.status === 409) {
    // Somebody else changed or removed it: look again, at once.
    kept.delete('lease');
    send(k, { method: 'GET', path: `${LEASES}/${k.state.config.name}` }, 'get');
  } else if (answer.error === 'timeout' && ++node.leaseFailures < MAX_RETRIES) {
    // The server may be gone without a word: a new connection may lead to another one.
    if (node.leaseFailures > 1) k.out.push(...dropConnection(k.state.client, k.env));
    tryRenew(k);
  }
}
