/** How close pods, and what they share, are to their limits. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { bytes, cpuMillis } from '../../../model/api/quantity.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { type LateProbe, type PodLoad, STRAINS, type Strain, shareOfStrain } from '../../../model/pictures/load.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { ApiServerLoad } from '../../../model/pictures/system-load.ts';
import { probedRuns, resultsIn } from '../../components/kubelet/probe-history.ts';
import { keyOf } from '../../components/kubelet/probe-results.ts';
import type { KubeletState } from '../../components/kubelet/state.ts';
import { usedMemoryBytes } from '../../components/runtime/memory.ts';
import { entriesOf, tableSize } from '../../os/network/conntrack.ts';
import { nodeLoad, runtimeOf } from './container-use.ts';
import type { Inspected } from './inspected.ts';
import { apiServerLoad } from './system-load.ts';

/** A resolver asks again after this. */
const RESOLVER_MS = 5_000;
/** In a larger cluster only so many nodes are looked at. */
const MOST_NODES = 50;

const most = <T>(all: readonly T[], of: (one: T) => number): T | undefined =>
  all.reduce<T | undefined>((best, one) => (best === undefined || of(one) > of(best) ? one : best), undefined);

/** The fullest priority level of the API server on a node. Under light load it counts no seats. */
function seatsOn(servers: readonly ApiServerLoad[], node: string): (Strain & { readonly waiting: number }) | undefined {
  const levels = servers.find(({ host }) => host === node)?.levels;
  if (levels === undefined) return undefined;
  // A request that waits needs more seats than are left.
  const all = levels.map(({ seats, taken, waiting }) => ({ size: seats, used: waiting > 0 ? seats : taken }));
  const fullest = most(all, ({ used, size }) => used / size + size / 1e9) ?? { used: 0, size: 0 };
  return { what: 'seats', node, ...fullest, waiting: levels.reduce((sum, { waiting }) => sum + waiting, 0) };
}

function lateProbe({ kernel }: Inspected, node: string, uid: string, container: string): LateProbe | undefined {
  const probes = kernel.state<KubeletState>(`kubelet@${node}`)?.probes;
  for (const type of ['liveness', 'readiness', 'startup'] as const) {
    const probe = probes?.get(keyOf(uid, container, type));
    const failures = probe?.last === 'failure' && /deadline|time/i.test(probe.output) ? probe.run : 0;
    if (probe && (probe.isOpen || failures > 0))
      return { type, sentAt: probe.probedAt, isOpen: probe.isOpen, failures };
  }
  return undefined;
}

function podOf(cluster: Inspected, key: string): Partial<Pod> {
  const { namespace, name } = splitKey(key);
  return (cluster.get('Pod', namespace, name) ?? {}) as Partial<Pod>;
}

export const killedByProbe = (cluster: Inspected, { pods }: QuestionOf<'killedByProbe'>): string[] =>
  pods.filter((key) => {
    const { spec, metadata } = podOf(cluster, key);
    const probes = cluster.kernel.state<KubeletState>(`kubelet@${spec?.nodeName}`)?.probes;
    return spec?.containers.some(({ name, livenessProbe }) => {
      const probe = probes?.get(keyOf(metadata?.uid ?? '', name, 'liveness'));
      if (probe === undefined) return false;
      const last = resultsIn(probedRuns(probe).at(-2)?.bits).slice(-(livenessProbe?.failureThreshold ?? 3));
      return probe.result === 'failure' || (last.length > 0 && !last.includes(true));
    });
  });

export const podLoads = (cluster: Inspected, { pods }: QuestionOf<'podLoads'>): PodLoad[] =>
  pods.flatMap((key) => {
    const { spec, metadata } = podOf(cluster, key);
    const [node = '', podUid = ''] = [spec?.nodeName, metadata?.uid];
    const uid = metadata?.annotations?.['kubernetes.io/config.hash'] ?? podUid;
    const own = nodeLoad(cluster, { node }).filter((one) => one.podUid === uid);
    const load = most(own, (one) => one.queued + one.cpuMillis / 1e6);
    if (load === undefined) return [];
    const seats = load.container === 'kube-apiserver' ? seatsOn(apiServerLoad(cluster), node) : undefined;
    return {
      ...load,
      podUid,
      probe: lateProbe(cluster, node, uid, load.container),
      ...(seats && { seats: shareOfStrain(seats), queued: seats.waiting }),
    };
  });

function strainsOn(cluster: Inspected, servers: readonly ApiServerLoad[], node: string): Strain[] {
  const runtime = runtimeOf(cluster, node);
  if (runtime === undefined) return [];
  const loads = nodeLoad(cluster, { node });
  const seats = seatsOn(servers, node);
  const cores = cpuMillis(runtime.config.cpu);
  return [
    {
      what: 'cpu',
      node,
      used: Math.min(
        cores,
        loads.reduce((sum, one) => sum + one.cpuMillis, 0),
      ),
      size: cores,
    },
    { what: 'memory', node, used: usedMemoryBytes(runtime), size: bytes(runtime.config.memory) },
    { what: 'connections', node, used: entriesOf(runtime, cluster.kernel.now), size: tableSize(runtime) },
    ...loads.flatMap(({ container, waitMs }): Strain[] =>
      container === 'coredns' ? [{ what: 'dns', node, used: waitMs, size: RESOLVER_MS }] : [],
    ),
    ...(seats ? [seats] : []),
  ];
}

export function strains(cluster: Inspected, { node }: QuestionOf<'strains'>): Strain[] {
  const nodes = node === undefined ? [...cluster.kernel.machines.keys()].slice(0, MOST_NODES) : [node];
  const servers = apiServerLoad(cluster);
  const all = nodes.flatMap((one) => strainsOn(cluster, servers, one));
  return STRAINS.flatMap(
    (what) =>
      most(
        all.filter((one) => one.what === what),
        shareOfStrain,
      ) ?? [],
  );
}
