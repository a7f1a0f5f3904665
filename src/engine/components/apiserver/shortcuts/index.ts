import { PROTOBUF } from '../../../api/client/messages.ts';
import { noteRead, noteWatch } from '../../../api/shortcuts/readers.ts';
import type { Effect } from '../../../kernel/types.ts';
import type { Handling } from '../server.ts';
import { writeDeferredEvents } from './deferred-events.ts';
import { advanceRevision } from './list-revision.ts';

/** Kubernetes' own components, whose writes cannot make a heartbeat fail. */
const COMPONENT = /^system:(node:|kube-|apiserver|bootstrap:|serviceaccount:kube-system:)/;
/** What apps are made of. If one of them brings a component down, the end of that process interrupts the quiet. */
const APPS = /^(Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob|Scale|Pod|Service|ConfigMap|Secret)$/;

/**
 * Ends the shortcuts that a request could see or upset. If it could see deferred Events, the effects write them, and it
 * is served again after that.
 */
export function endShortcuts(handling: Handling): Effect[] | undefined {
  const { env, request, user, info, attempt } = handling;
  // Before time 0, only kubeadm acts.
  if (env.heartbeats === undefined || env.now < 0) return undefined;
  // The informers of the model's own add-ons are told from real clients by their encoding.
  const isOfInformer = request.accept === PROTOBUF;
  // Components watch only through informers, so any other watch is a user's, under whatever name.
  if (!isOfInformer && info.verb === 'watch') noteWatch(env, info.resource.kind);
  else if (!isOfInformer && (!COMPONENT.test(user.name) || (info.verb === 'list' && info.resource.kind === 'Lease'))) {
    if (!isOwnLease(handling)) noteRead(env, info.resource.kind);
    if (request.method !== 'GET') noteWrite(handling);
  }
  if (attempt > 0) return undefined;
  return writeDeferredEvents(handling) ?? (isOfInformer ? undefined : advanceRevision(handling));
}

/** An app's Lease, whose renewals are never skipped. */
const isOwnLease = ({ info: { namespace, resource } }: Handling): boolean =>
  resource.kind === 'Lease' && namespace !== '' && !namespace.startsWith('kube-');

/** A script or a pod can delete a Lease or a role long after the act that started it. */
function noteWrite({ env: { heartbeats, backlog }, info: { verb, resource, namespace, name } }: Handling): void {
  // Webhooks, policies and quotas can refuse an Event, and so can RBAC once the components' own roles are changed.
  const isOwnRole =
    resource.apiVersion.startsWith('rbac.') && (verb === 'deletecollection' || name.startsWith('system:'));
  if (isOwnRole || resource.kind === 'ResourceQuota' || resource.apiVersion.startsWith('admissionregistration.'))
    backlog?.watch();
  const isOfApp = APPS.test(resource.kind) && !namespace.startsWith('kube-') && name !== 'kubernetes';
  if (isOfApp && verb !== 'deletecollection') heartbeats?.interruptIfSmall();
  else if (resource.kind !== 'Lease') heartbeats?.interrupt();
}
