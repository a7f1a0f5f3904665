import type { Structure } from './structure.ts';

interface Counts {
  readonly workers?: number;
  readonly controlPlanes?: number;
  readonly members?: number;
  readonly services?: number;
}

/** A structure to lay out in tests. */
export function structureWith({ workers = 3, controlPlanes = 1, members = 1, services = 1 }: Counts): Structure {
  const named = (name: string, count: number): string[] =>
    Array.from({ length: Math.max(0, count) }, (_, i) => (i === 0 ? name : `${name}${i + 1}`));
  const planes = named('kind-control-plane', controlPlanes);
  const etcdMachines = named('etcd-kind', members - Math.max(1, controlPlanes));
  const hosts = controlPlanes === 0 ? ['managed-control-plane'] : planes;
  return {
    controlPlanes: planes,
    workers: named('kind-worker', workers),
    apiservers: hosts,
    etcd: [...hosts, ...etcdMachines].slice(0, members),
    etcdMachines,
    loadBalancer: controlPlanes > 1 ? 'load-balancer@kind-external-load-balancer' : undefined,
    hasCloud: false,
    services: named('Service/default/web', services),
    systemServices: ['Service/default/kubernetes', 'Service/kube-system/kube-dns'],
    moreServices: 0,
  };
}
