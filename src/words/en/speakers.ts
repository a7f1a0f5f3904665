import type { Speaker } from '../facts.ts';

/** Processes and controllers whose name is not just their own with `controller` behind it. */
const NAMES: Readonly<Record<string, string>> = {
  apiserver: 'the API server',
  scheduler: 'the scheduler',
  'controller-manager': 'the controller manager',
  'cloud-controller-manager': 'the cloud controller manager',
  cloud: 'the cloud',
  etcd: 'etcd',
  kubectl: 'kubectl',
  kubeadm: 'kubeadm',
  coredns: 'CoreDNS',
  'load-balancer': 'the load balancer',
  kubelet: 'the kubelet',
  containerd: 'the container runtime',
  cni: 'the CNI plugin',
  deployment: 'the Deployment controller',
  replicaset: 'the ReplicaSet controller',
  'daemon-set': 'the DaemonSet controller',
  statefulset: 'the StatefulSet controller',
  job: 'the Job controller',
  cronjob: 'the CronJob controller',
  'ttl-after-finished': 'the TTL controller',
  'horizontal-pod-autoscaler': 'the autoscaler',
  endpoint: 'the Endpoints controller',
  endpointslicemirroring: 'the mirroring controller',
  endpointslice: 'the EndpointSlice controller',
  'service-account': 'the ServiceAccount controller',
  'root-ca-cert-publisher': 'the root CA publisher',
  'generic-garbage-collector': 'the garbage collector',
  'pod-garbage-collector': 'the pod garbage collector',
  resourcequota: 'the ResourceQuota controller',
  'persistent-volume-binder': 'the PersistentVolume controller',
  'pvc-protection': 'the claim protection controller',
  'pv-protection': 'the volume protection controller',
  attachdetach: 'the attach/detach controller',
  'csi-disk': 'the disk driver',
  'local-path-provisioner': 'the local-path provisioner',
  'node-ipam': 'the node IPAM controller',
};

/** Who it is, in the middle of a sentence. */
export function the(who: Speaker): string {
  const [process = '', host] = who.split('@');
  if (process === 'machine') return host ?? '';
  if (host !== undefined) return `${NAMES[process] ?? process} on ${host}`;
  const controller = process.replace(/-controller$/, '');
  return NAMES[controller] ?? `the ${controller.replaceAll('-', ' ')} controller`;
}

/** The same at the beginning of one. */
export const The = (who: Speaker): string => capital(the(who));

/** Names of processes and machines stay as they are written. */
export const capital = (text: string): string => (text.startsWith('the ') ? `The ${text.slice(4)}` : text);

export const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;
