import { componentOf } from '../../model/machines/address.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { IconName } from './drawing/icons.ts';

const OF_COMPONENT: Readonly<Record<string, IconName>> = {
  user: 'terminal',
  kubectl: 'terminal',
  users: 'users',
  apiserver: 'apiserver',
  etcd: 'etcd',
  scheduler: 'scheduler',
  'controller-manager': 'controller-manager',
  'cloud-controller-manager': 'cloud',
  cloud: 'cloud',
  'load-balancer': 'balancer',
  machine: 'machine',
  kubelet: 'kubelet',
  containerd: 'containerd',
  cni: 'cni',
  kindnet: 'cni',
  'kube-proxy': 'filter',
};

/** The icon of the card in which a step's actor lives: a controller has that of the controller manager. */
export function actorIcon({ actor, actors: [process] }: Beat): IconName {
  if (actor === undefined) return 'arrow';
  return OF_COMPONENT[actor] ?? componentIcon(componentOf(process ?? ''));
}

/** What has no card of its own runs as a workload. */
export const componentIcon = (component: string): IconName => OF_COMPONENT[component] ?? 'workload';
