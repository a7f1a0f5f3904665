import type { Speaker } from '../../../words/facts.ts';
import { a, capital, de } from './grammar.ts';

/** Processes and controllers whose name is not just their own behind `el controlador`. */
const NAMES: Readonly<Record<string, string>> = {
  apiserver: 'el API server',
  scheduler: 'el scheduler',
  'controller-manager': 'el controller manager',
  'cloud-controller-manager': 'el cloud controller manager',
  cloud: 'la nube',
  etcd: 'etcd',
  kubectl: 'kubectl',
  kubeadm: 'kubeadm',
  coredns: 'CoreDNS',
  'load-balancer': 'el balanceador',
  kubelet: 'el kubelet',
  containerd: 'containerd',
  cni: 'el plugin CNI',
  deployment: 'el controlador de Deployments',
  replicaset: 'el controlador de ReplicaSets',
  'daemon-set': 'el controlador de DaemonSets',
  statefulset: 'el controlador de StatefulSets',
  job: 'el controlador de Jobs',
  cronjob: 'el controlador de CronJobs',
  'ttl-after-finished': 'el controlador de TTL',
  'horizontal-pod-autoscaler': 'el autoscaler',
  endpoint: 'el controlador de Endpoints',
  endpointslicemirroring: 'el controlador de mirroring',
  endpointslice: 'el controlador de EndpointSlices',
  'service-account': 'el controlador de ServiceAccounts',
  'root-ca-cert-publisher': 'el publicador de la CA raíz',
  'generic-garbage-collector': 'el recolector de basura',
  'pod-garbage-collector': 'el recolector de pods',
  resourcequota: 'el controlador de cuotas',
  'persistent-volume-binder': 'el controlador de PersistentVolumes',
  'pvc-protection': 'el controlador de protección de claims',
  'pv-protection': 'el controlador de protección de volúmenes',
  attachdetach: 'el controlador attach/detach',
  'csi-disk': 'el driver de discos',
  'local-path-provisioner': 'el provisioner local-path',
  'node-ipam': 'el controlador IPAM',
  node: 'el controlador de nodos',
  'node-lifecycle': 'el controlador de nodos',
  'taint-eviction': 'el controlador de desalojos',
  namespace: 'el controlador de namespaces',
  service: 'el controlador de Services',
  route: 'el controlador de rutas',
};

/** Who it is, without its machine. */
export function short(who: Speaker): string {
  const [process = '', host] = who.split('@');
  if (process === 'machine') return host ?? '';
  const name = process.replace(/-controller$/, '');
  return NAMES[name] ?? (host === undefined ? `el controlador ${name}` : process);
}

/** Who it is and where, in the middle of a sentence. */
export function el(who: Speaker): string {
  const [process, host] = who.split('@');
  return host === undefined || process === 'machine' ? short(who) : `${short(who)} en ${host}`;
}

export const El = (who: Speaker): string => capital(el(who));
export const al = (who: Speaker): string => a(el(who));
export const del = (who: Speaker): string => de(el(who));
