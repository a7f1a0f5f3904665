/** Which shortcuts a run has taken, and whether it has ended like the same run without them. */
import type { EndpointSlice, Node, Pod } from '../../../model/api/generated/types.ts';
import type { KubeletState } from '../../components/kubelet/state.ts';
import type { SimulatedCluster } from '../../index.ts';
import { neverReady } from './workload.ts';

export function shortcutsAtWork({ kernel }: SimulatedCluster): string[] {
  const kubelets = [...kernel.processes.values()].flatMap(({ component, state }) =>
    component === 'kubelet' ? [state as KubeletState] : [],
  );
  return Object.entries({
    'deferred Events': (kernel.backlog?.subjects().length ?? 0) > 0,
    'shared watches': [...kernel.processes.values()].some(({ state }) => Object(state).client?.follows),
    'sleeping Leases': kubelets.some(({ node }) => node.isAsleep),
    'steady probes': kubelets.some(({ probes }) =>
      [...probes.values()].some(({ everyMs, isOpen }) => everyMs > 0 && !isOpen),
    ),
  }).flatMap(([name, isTaken]) => (isTaken ? [name] : []));
}

/** By object: what users have asked of it, and what has come of that. */
export type Results = ReadonlyMap<string, { readonly asked: string; readonly got: string }>;

export function resultsOf(cluster: SimulatedCluster): Results {
  const results = new Map<string, { asked: string; got: string }>();
  const note = (key: string, asked: unknown, got: readonly unknown[]): void =>
    void results.set(key, {
      asked: JSON.stringify(asked),
      got: got
        .map((one) => JSON.stringify(one))
        .sort()
        .join(),
    });
  for (const { metadata, spec, status } of cluster.list('Node') as Node[])
    note(`Node/${metadata.name}`, null, [
      spec?.taints?.map(({ key }) => key),
      ...(status?.conditions ?? []).map((one) => `${one.type}=${one.status}`),
    ]);
  for (const kind of ['Deployment', 'StatefulSet', 'DaemonSet'])
    for (const workload of cluster.list(kind)) {
      const { namespace, name } = workload.metadata;
      const { spec } = workload as unknown as { spec: { template: Pod; selector: { matchLabels?: object } } };
      if (spec.template.spec.containers.some(({ image }) => neverReady(image))) continue;
      const selector = Object.entries(spec.selector.matchLabels ?? {});
      const pods = (cluster.list('Pod', namespace) as Pod[]).filter(
        ({ metadata, status }) =>
          status?.phase === 'Running' &&
          metadata.ownerReferences &&
          selector.every(([key, value]) => metadata.labels?.[key] === value),
      );
      const names = new Set(pods.map(({ metadata }) => metadata.name));
      const endpoints = (cluster.list('EndpointSlice', namespace) as EndpointSlice[])
        .flatMap((slice) => slice.endpoints ?? [])
        .filter(({ targetRef }) => names.has(targetRef?.name ?? ''));
      const services = cluster.list('Service', namespace).map(({ metadata }) => metadata.name);
      note(
        `${kind}/${namespace}/${name}`,
        [spec, services],
        [...pods.map(stateOf), ...endpoints.map(({ conditions }) => conditions)],
      );
    }
  return results;
}

const stateOf = ({ status }: Pod): unknown => [
  status?.conditions?.map((one) => `${one.type}=${one.status}`).sort(),
  status?.containerStatuses?.map(({ image, ready, started, state }) => [
    image,
    ready,
    started,
    Object.keys(state ?? {}),
  ]),
];

/**
 * The first object that has ended differently. Milliseconds can decide whether a user's request gets through a fault, or
 * which of two comes first, so an object is compared if both runs have ended with the same spec for it.
 */
export function firstDifference(taken: Results, plain: Results): string | undefined {
  for (const [key, { asked, got }] of taken) {
    const other = plain.get(key);
    if (other?.asked === asked && other.got !== got)
      return `${key}: ${got.slice(0, 300)} instead of ${other.got.slice(0, 300)}`;
  }
  return undefined;
}
