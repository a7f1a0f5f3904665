import type { Handling } from './server.ts';

/** Kubernetes' own components, whose writes cannot make a heartbeat fail. */
const COMPONENT = /^system:(node:|kube-|apiserver|bootstrap:|serviceaccount:kube-system:)/;
/** What apps are made of. If one of them brings a component down, the end of that process interrupts the quiet. */
const APPS = /^(Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob|Scale|Pod|Service|ConfigMap|Secret)$/;

/**
 * Makes a quiet cluster send its heartbeats if a request wants to see them, or could make them fail. A script or a pod
 * can delete a Lease or a role long after the act that started it.
 */
export function resumeHeartbeats({ env, request, user, info: { verb, resource, namespace, name } }: Handling): void {
  const { heartbeats } = env;
  // Before time 0, only kubeadm writes.
  if (heartbeats === undefined || env.now < 0) return;
  const isLease = resource.kind === 'Lease';
  if (verb === 'watch' && isLease && !request.agent.startsWith('kube-controller-manager')) heartbeats.watch();
  const isOwnLease = isLease && !namespace.startsWith('kube-');
  if (request.method === 'GET' || isOwnLease || COMPONENT.test(user.name)) return;
  const isOfApp = APPS.test(resource.kind) && !namespace.startsWith('kube-') && name !== 'kubernetes';
  if (isOfApp && verb !== 'deletecollection') heartbeats.interruptIfSmall();
  else heartbeats.interrupt();
}
