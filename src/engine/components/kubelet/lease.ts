import type { Lease } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Answer, type Call, call, dropConnection } from '../../api/client/index.ts';
import { extended } from '../../api/share.ts';
import { toRFC3339Micro } from '../../api/time.ts';
import { after, type Kubelet, type Tag } from './kubelet.ts';
import { DEFAULT_SETTINGS, settingsOf } from './settings.ts';
import { skipsRenewal } from './shortcuts/lease.ts';

/** How many times a failed renewal is retried at once. From the second failure on, it uses a new connection. */
const MAX_RETRIES = 5;
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

/**
 * The node's heartbeat: a PUT after each quarter of the Lease's duration, with the object of the last answer.
 * Source: staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go
 */
export function renewLease(k: Kubelet): void {
  if (hasUsualLease(k) && skipsRenewal(k)) return;
  after(k, 'lease', settingsOf(k.state.config).leaseSeconds * 250, true);
  const { node } = k.state;
  if (node.leaseUnderWay) return;
  node.leaseFailures = 0;
  tryRenew(k);
}

/** Only the usual renewals can be skipped, and only their timer also serves the housekeeping. */
export const hasUsualLease = ({ state }: Kubelet): boolean =>
  settingsOf(state.config).leaseSeconds === DEFAULT_SETTINGS.leaseSeconds;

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
  const spec = extended(old?.spec ?? {}, {
    holderIdentity: name,
    leaseDurationSeconds: settingsOf(config).leaseSeconds,
    renewTime: toRFC3339Micro(k.env.wallNow),
  });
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
