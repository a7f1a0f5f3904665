import { componentOf } from '../../../model/machines/address.ts';
import type { TEXT } from './text.ts';

/** From the person at the top down to the nodes, as on the diagram. */
export const LANES: readonly (keyof typeof TEXT.lanes)[] = [
  'user',
  'apiserver',
  'etcd',
  'scheduler',
  'controllers',
  'kubelets',
  'proxies',
  'requests',
];

const LANE_OF: Readonly<Record<string, number>> = {
  user: 0,
  kubectl: 0,
  apiserver: 1,
  etcd: 2,
  scheduler: 3,
  'controller-manager': 4,
  'cloud-controller-manager': 4,
  kubelet: 5,
  containerd: 5,
  cni: 5,
  'kube-proxy': 6,
};

/** The lane of whoever sent it; -1 for what has none. */
export const laneOf = (from: string): number => LANE_OF[componentOf(from)] ?? -1;
