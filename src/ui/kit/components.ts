import english from '../../languages/en/components.json';
import { catalogue } from '../../words/catalogue.ts';

const NAMES = catalogue('components', english);

/** All that the page knows of a component; the inspector adds its description and its internals when it is opened. */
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
}

export const COMPONENTS: Readonly<Record<string, Component>> = {
  apiserver: {
    name: NAMES.apiserver,
    hue: 'apiserver',
    pod: 'kube-apiserver',
    canCrash: true,
  },
  etcd: {
    name: 'etcd',
    hue: 'etcd',
    pod: 'etcd',
    canCrash: true,
  },
  scheduler: {
    name: NAMES.scheduler,
    hue: 'scheduler',
    pod: 'kube-scheduler',
    canCrash: true,
  },
  'controller-manager': {
    name: NAMES['controller-manager'],
    hue: 'controller-manager',
    pod: 'kube-controller-manager',
    canCrash: true,
  },
  'cloud-controller-manager': {
    name: NAMES['cloud-controller-manager'],
    hue: 'cloud-controller-manager',
    pod: 'cloud-controller-manager',
    canCrash: true,
  },
  cloud: {
    name: NAMES.cloud,
    hue: 'cloud-controller-manager',
  },
  kubelet: {
    name: 'kubelet',
    hue: 'kubelet',
    isOfNode: true,
  },
  containerd: {
    name: 'containerd',
    hue: 'containerd',
    isOfNode: true,
  },
  cni: {
    name: NAMES.cni,
    hue: 'cni',
    isOfNode: true,
  },
  'kube-proxy': {
    name: 'kube-proxy',
    hue: 'kube-proxy',
    pod: 'kube-proxy',
    isOfNode: true,
    canCrash: true,
  },
  kindnet: {
    name: 'kindnet',
    hue: 'cni',
    pod: 'kindnet',
    isOfNode: true,
    canCrash: true,
  },
  coredns: {
    name: NAMES.coredns,
    isOfNode: true,
    canCrash: true,
  },
  'metrics-server': {
    name: 'metrics-server',
    isOfNode: true,
  },
  'local-path-provisioner': {
    name: NAMES['local-path-provisioner'],
  },
  machine: {
    name: NAMES.machine,
    hue: 'machine',
    isOfNode: true,
  },
  'load-balancer': { name: NAMES['load-balancer'], hue: 'machine', canCrash: true },
  kubectl: {
    name: 'kubectl',
  },
  user: { name: NAMES.user },
  users: { name: NAMES.users },
};
