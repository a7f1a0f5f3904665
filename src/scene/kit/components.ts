import english from '../../languages/en/components.json';
import { catalogue } from '../../words/catalogue.ts';

const NAMES = catalogue('components', english);

/** All that the page knows of a component; the inspector adds its description and its internals when it is opened. */
export interface Component {
  /** As sentences spell it. */
  readonly name: string;
  /** How its pod in kube-system begins, for which its part on the diagram stands. */
  readonly pod?: string;
  /** By `component-crash`; containerd and the kubelet are services, which are stopped instead. */
  readonly canCrash?: true;
}

export const COMPONENTS: Readonly<Record<string, Component>> = {
  apiserver: {
    name: NAMES.apiserver,
    pod: 'kube-apiserver',
    canCrash: true,
  },
  etcd: {
    name: 'etcd',
    pod: 'etcd',
    canCrash: true,
  },
  scheduler: {
    name: NAMES.scheduler,
    pod: 'kube-scheduler',
    canCrash: true,
  },
  'controller-manager': {
    name: NAMES['controller-manager'],
    pod: 'kube-controller-manager',
    canCrash: true,
  },
  'cloud-controller-manager': {
    name: NAMES['cloud-controller-manager'],
    pod: 'cloud-controller-manager',
    canCrash: true,
  },
  cloud: {
    name: NAMES.cloud,
  },
  kubelet: {
    name: 'kubelet',
  },
  containerd: {
    name: 'containerd',
  },
  cni: {
    name: NAMES.cni,
  },
  'kube-proxy': {
    name: 'kube-proxy',
    pod: 'kube-proxy',
    canCrash: true,
  },
  kindnet: {
    name: 'kindnet',
    pod: 'kindnet',
    canCrash: true,
  },
  coredns: {
    name: NAMES.coredns,
    canCrash: true,
  },
  'cluster-autoscaler': { name: 'Cluster Autoscaler' },
  'metrics-server': {
    name: 'metrics-server',
  },
  'local-path-provisioner': {
    name: NAMES['local-path-provisioner'],
  },
  'storage-provisioner': { name: 'storage-provisioner' },
  machine: {
    name: NAMES.machine,
  },
  'load-balancer': { name: NAMES['load-balancer'], canCrash: true },
  kubectl: {
    name: 'kubectl',
  },
  user: { name: NAMES.user },
  registry: { name: NAMES.registry },
  users: { name: NAMES.users },
};

/** A component's name as sentences spell it. */
export const componentName = (component: string): string => COMPONENTS[component]?.name ?? component;
