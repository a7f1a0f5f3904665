import type { Speaker } from '../../../words/facts.ts';
import { upper } from './grammar.ts';

const NAMES: Readonly<Record<string, string>> = {
  apiserver: 'der API-Server',
  scheduler: 'der Scheduler',
  'controller-manager': 'der Controller-Manager',
  'cloud-controller-manager': 'der Cloud-Controller-Manager',
  cloud: 'die Cloud',
  etcd: 'etcd',
  kubectl: 'kubectl',
  kubeadm: 'kubeadm',
  coredns: 'CoreDNS',
  'load-balancer': 'der Load Balancer',
  kubelet: 'das Kubelet',
  containerd: 'containerd',
  cni: 'das CNI-Plugin',
  replicaset: 'der ReplicaSet-Controller',
  'daemon-set': 'der DaemonSet-Controller',
  statefulset: 'der StatefulSet-Controller',
  cronjob: 'der CronJob-Controller',
  'ttl-after-finished': 'der TTL-Controller',
  'horizontal-pod-autoscaler': 'der Autoscaler',
  endpoint: 'der Endpoints-Controller',
  endpointslicemirroring: 'der Mirroring-Controller',
  endpointslice: 'der EndpointSlice-Controller',
  'service-account': 'der ServiceAccount-Controller',
  'root-ca-cert-publisher': 'der Root-CA-Publisher',
  'generic-garbage-collector': 'der Garbage Collector',
  'pod-garbage-collector': 'der Pod-Garbage-Collector',
  resourcequota: 'der ResourceQuota-Controller',
  'persistent-volume-binder': 'der PersistentVolume-Controller',
  'pvc-protection': 'der Claim-Schutz-Controller',
  'pv-protection': 'der Volume-Schutz-Controller',
  attachdetach: 'der Attach/Detach-Controller',
  'csi-disk': 'der Disk-Treiber',
  'local-path-provisioner': 'der local-path-Provisioner',
  'node-ipam': 'der Node-IPAM-Controller',
};

/** Who it is, in the nominative. The other cases are named by their masculine article too. */
export function der(who: Speaker): string {
  const [process = '', host] = who.split('@');
  if (host !== undefined) return process === 'machine' ? host : `${NAMES[process] ?? process} auf ${host}`;
  const name = process.replace(/-controller$/, '');
  return NAMES[name] ?? `der ${name.replace(/\w+/g, (word) => upper(word))}-Controller`;
}

export const Der = (who: Speaker): string => capital(der(who));
export const den = (who: Speaker): string => der(who).replace(/^der /, 'den ');
export const dem = (who: Speaker): string =>
  der(who)
    .replace(/^(der|das) /, 'dem ')
    .replace(/^die /, 'der ');
export const vom = (who: Speaker): string => `von ${dem(who)}`.replace('von dem ', 'vom ');

/** Begins a sentence; names of processes and machines stay as they are written. */
export const capital = (text: string): string => (/^(der|die|das|alles) /.test(text) ? upper(text) : text);
