/** What the components of the made-up cluster show. */

import type { ComponentViews } from '../../model/views/components.ts';

const HOST = 'kind-control-plane';

export const ETCD: ComponentViews['etcd'] = {
  name: HOST,
  role: 'leader',
  term: 2,
  log: [],
  members: [{ name: HOST, host: HOST, voter: true, active: true }],
  revision: 900,
  compactRevision: 0,
  keys: 312,
  waitingProposals: 0,
  fsyncMs: 2,
  watchers: 1,
  served: {},
};

export const API_SERVER: ComponentViews['apiserver'] = {
  phase: 'ready',
  etcd: `etcd@${HOST}`,
  healthy: true,
  cache: 'ready',
  revision: 900,
  served: 0,
  objects: 312,
  watches: {},
  waiting: 0,
};

export const SCHEDULER: ComponentViews['scheduler'] = {
  leading: true,
  counts: { active: 1, backoff: 0, unschedulable: 0, binding: 0 },
  active: [],
  backoff: [],
  unschedulable: [],
  binding: [],
};

export const CONTROLLER_MANAGER: ComponentViews['controller-manager'] = {
  leading: true,
  running: true,
  controllers: [],
};

export const KUBELET: ComponentViews['kubelet'] = {
  registered: true,
  runtimeReady: true,
  networkReady: true,
  memoryPressure: false,
  leaseAgeMs: 0,
  pods: [],
  podCount: 0,
  pulls: [],
  probes: [],
  requested: { cpuMillis: 0, memoryBytes: 0, pods: 0 },
};

export const CONTAINERD: ComponentViews['containerd'] = {
  images: [],
  sandboxes: 0,
  containers: 0,
  running: 0,
  pulls: [],
  network: '10.244.0.0/24',
  memoryUsedBytes: 0,
};

export const KUBE_PROXY: ComponentViews['kube-proxy'] = {
  mode: 'iptables',
  synced: true,
  hears: true,
  syncs: 1,
  services: 0,
  endpoints: 0,
  waiting: [],
  lagMs: 0,
  healthy: true,
  lastSync: null,
};
