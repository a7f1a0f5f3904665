/** Finds start scripts that keep running in the model without a server, although a Service leads to them. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, Pod, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { targetsOf } from '../../model/network/listeners.ts';
import { keyIn } from '../../model/objects/keys.ts';
import type { Listener } from '../../model/state/frame.ts';
import { doubtfulOf, hasAssumptions, isOwnedBy, type Stuck, startsWithScript } from './stuck.ts';

/** Without a probe, their pods are ready. A server on another port or on 127.0.0.1 is a real mistake, and stays one. */
export function silentOf(cluster: SimulatedCluster, workloads: readonly KubernetesObject[]): Stuck[] {
  const running = (cluster.list('Pod') as Pod[]).filter(({ status }) => status?.phase === 'Running');
  let listeners: readonly Listener[] | undefined;
  const closedPortOf = (pod: Pod, container: Container): string | undefined => {
    const all = listeners ?? listenersIn(cluster);
    listeners = all;
    const own = portsOf(container);
    const others = pod.spec.containers.filter((one) => one !== container).flatMap(portsOf);
    return (cluster.list('Service', pod.metadata.namespace) as Service[])
      .flatMap((service) => (service.spec.ports ?? []).flatMap((port) => targetsOf(cluster, all, service, port)))
      .filter(
        (one) =>
          one.pod === pod.metadata.name && !one.local?.length && one.open?.every((port) => others.includes(port)),
      )
      .find(({ target }) => own.includes(target) || (own.length === 0 && pod.spec.containers.length === 1))?.target;
  };
  const silent = running.flatMap((pod) =>
    doubtfulOf(cluster, pod)
      .filter((one) => startsWithScript(one) && (hasBackgroundJob(one) || hasAssumptions(cluster, pod, one)))
      .flatMap((container) => {
        const port = closedPortOf(pod, container);
        return port ? { pod, container, port } : [];
      }),
  );
  return workloads.flatMap((workload) => {
    const found = silent.find(({ pod }) => isOwnedBy(cluster, pod, workload));
    if (found === undefined) return [];
    const { container, port } = found;
    const trouble = {
      key: keyIn(workload),
      why: `port ${port}: connection refused`,
      containers: [container.name],
    };
    return {
      workload,
      trouble,
      doubtful: [container],
      pods: running.filter((pod) => isOwnedBy(cluster, pod, workload)),
    };
  });
}

const portsOf = ({ ports = [] }: Container): string[] => ports.map(({ containerPort }) => String(containerPort));

/** Its failure does not end the container. */
const hasBackgroundJob = ({ command = [], args = [] }: Container): boolean =>
  [...command, ...args].some((word) => /[^&]&\s/.test(word));

/** Only frames have them. A copy is asked, because the cluster's own frames go to the page. */
export function listenersIn(cluster: SimulatedCluster): readonly Listener[] {
  const copy = cluster.fork();
  let listeners: readonly Listener[] = [];
  copy.observe((frame) => {
    listeners = frame.listeners ?? listeners;
  });
  copy.advance(1);
  return listeners;
}
