import english from '../../languages/en/components.json';
import { catalogue } from '../../words/catalogue.ts';

const TEXT = catalogue('components', english);

/** All that the page knows of a component; the inspector adds its internals when it is opened. */
export interface Component {
  /** As sentences spell it. */
  readonly name: string;
  /** Of the `--hue-…` in tokens.css; without it, the user's. */
  readonly hue?: string;
  /** How its pod in kube-system begins, for which its part on the diagram stands. */
  readonly pod?: string;
  /** What it does concerns the node that it runs on. */
  readonly isOfNode?: true;
  /** By `component-crash`; containerd and the kubelet are services, which are stopped instead. */
  readonly canCrash?: true;
  readonly does?: string;
  readonly doesNot?: string;
}

export const COMPONENTS: Readonly<Record<string, Component>> = {
  apiserver: {
    ...TEXT.apiserver,
    hue: 'apiserver',
    pod: 'kube-apiserver',
    canCrash: true,
  },
  etcd: {
    name: 'etcd',
    hue: 'etcd',
    pod: 'etcd',
    canCrash: true,
    ...TEXT.etcd,
  },
  scheduler: {
    ...TEXT.scheduler,
    hue: 'scheduler',
    pod: 'kube-scheduler',
    canCrash: true,
  },
  'controller-manager': {
    ...TEXT['controller-manager'],
    hue: 'controller-manager',
    pod: 'kube-controller-manager',
    canCrash: true,
  },
  'cloud-controller-manager': {
    ...TEXT['cloud-controller-manager'],
    hue: 'cloud-controller-manager',
    pod: 'cloud-controller-manager',
    canCrash: true,
  },
  cloud: {
    ...TEXT.cloud,
    hue: 'cloud-controller-manager',
  },
  kubelet: {
    name: 'kubelet',
    hue: 'kubelet',
    isOfNode: true,
    ...TEXT.kubelet,
  },
  containerd: {
    name: 'containerd',
    hue: 'containerd',
    isOfNode: true,
    ...TEXT.containerd,
  },
  cni: {
    ...TEXT.cni,
    hue: 'cni',
    isOfNode: true,
  },
  'kube-proxy': {
    name: 'kube-proxy',
    hue: 'kube-proxy',
    pod: 'kube-proxy',
    isOfNode: true,
    canCrash: true,
    ...TEXT['kube-proxy'],
  },
  kindnet: {
    name: 'kindnet',
    hue: 'cni',
    pod: 'kindnet',
    isOfNode: true,
    canCrash: true,
    ...TEXT.kindnet,
  },
  coredns: {
    ...TEXT.coredns,
    isOfNode: true,
    canCrash: true,
  },
  'metrics-server': {
    name: 'metrics-server',
    isOfNode: true,
    ...TEXT['metrics-server'],
  },
  'local-path-provisioner': {
    ...TEXT['local-path-provisioner'],
  },
  machine: {
    ...TEXT.machine,
    hue: 'machine',
    isOfNode: true,
  },
  'load-balancer': { ...TEXT['load-balancer'], hue: 'machine', canCrash: true },
  kubectl: {
    name: 'kubectl',
    ...TEXT.kubectl,
  },
  user: { ...TEXT.user },
  users: { ...TEXT.users },
};
