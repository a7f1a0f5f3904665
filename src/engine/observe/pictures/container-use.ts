import { bytes, type Requests } from '../../../model/api/quantity.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { ContainerLoad, NodeUse, UseStep } from '../../../model/pictures/resources.ts';
import { DEFAULT_SETTINGS } from '../../components/kubelet/settings.ts';
import { usedMemoryBytes } from '../../components/runtime/memory.ts';
import { chargedBytes, cpuOf } from '../../components/runtime/processes.ts';
import type { Container, ContainerdState, UseRecord } from '../../components/runtime/state.ts';
import { recordOf, WORK_PERIOD_MS } from '../../components/runtime/use-record.ts';
import { loadOf } from '../../components/runtime/work/load.ts';
import { shareOf } from '../../components/runtime/work/shares.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { Inspected } from './inspected.ts';

export const runtimeOf = ({ kernel }: Inspected, node: string): ContainerdState | undefined =>
  kernel.machines.has(node) ? networkOf(kernel, node).runtime : undefined;

/** The CPU that answering has taken in the last whole period before a moment. */
function workMillis({ work, period, workMs }: UseRecord, at: number): number {
  const wanted = Math.floor(at / WORK_PERIOD_MS) - 1;
  return ((period === wanted ? workMs : (work.find(([one]) => one === wanted)?.[1] ?? 0)) * 1000) / WORK_PERIOD_MS;
}

const allowedMillis = (runtime: ContainerdState, row: Container, now: number): number =>
  Math.min(cpuOf(row) + workMillis(recordOf(runtime, row), now), row.config.linux.cpuLimitMillis || Infinity);

/** The most CPU that the node has for a container. */
const ceilingOf = (runtime: ContainerdState, row: Container, now: number): number =>
  runtime.recentLoad?.isCrowded ? shareOf(runtime, row, now) : Infinity;

export function nodeLoad(cluster: Inspected, { node }: QuestionOf<'nodeLoad'>): ContainerLoad[] {
  const runtime = runtimeOf(cluster, node);
  return runtime?.containers.by('running', 'yes').map((row) => loadOf(runtime, row, cluster.kernel.now)) ?? [];
}

export function nodeUse(cluster: Inspected, { node }: QuestionOf<'nodeUse'>): NodeUse {
  const runtime = runtimeOf(cluster, node);
  const pods: Record<string, Requests> = {};
  const thresholdBytes = runtime?.memoryThresholdBytes ?? bytes(DEFAULT_SETTINGS.memory.hard);
  if (runtime === undefined) return { memoryBytes: 0, thresholdBytes, pods };
  const { now } = cluster.kernel;
  for (const row of runtime.containers.by('running', 'yes'))
    pods[row.podUid] = {
      cpuMillis:
        (pods[row.podUid]?.cpuMillis ?? 0) + Math.min(allowedMillis(runtime, row, now), ceilingOf(runtime, row, now)),
      memoryBytes: (pods[row.podUid]?.memoryBytes ?? 0) + chargedBytes(row),
    };
  return { memoryBytes: usedMemoryBytes(runtime), thresholdBytes, pods };
}

export function containerUse(cluster: Inspected, { node, uid, container }: QuestionOf<'containerUse'>): UseStep[] {
  const runtime = runtimeOf(cluster, node);
  const rows = [...(runtime?.containers.values() ?? [])];
  const own = rows.filter(({ podUid, config }) => podUid === uid && config.name === container);
  const row = own.find(({ state }) => state === 'RUNNING') ?? own.at(-1);
  if (runtime === undefined || row === undefined) return [];
  const { now } = cluster.kernel;
  const record = recordOf(runtime, row);
  const { samples, work, period } = record;
  const periodEnds = [...work.map(([one]) => one), period].flatMap((one) =>
    [1, 2].map((later) => (one + later) * WORK_PERIOD_MS),
  );
  // Earlier shares are not recorded. The present one has held since the last container started.
  const share = ceilingOf(runtime, row, now);
  const sharedSince = Math.max(...rows.map(({ upSince }) => upSince));
  const times = [...new Set([...samples.map(({ at }) => at), ...periodEnds, sharedSince])].filter((at) => at <= now);
  return times
    .sort((one, other) => one - other)
    .flatMap((at): UseStep[] => {
      const sample = samples.findLast((one) => one.at <= at);
      if (sample === undefined) return [];
      const { millis, bytes, cpuLimit, memoryLimit, end } = sample;
      const isRunning = end === undefined;
      const wantedMillis = isRunning ? millis + workMillis(record, at) : 0;
      const got = Math.min(wantedMillis, cpuLimit || Infinity, at >= sharedSince ? share : Infinity);
      const isOutOfMemory = end === 'OOMKilled' && sample.at === at;
      // The kernel never lets a container have more than its limit.
      const memoryBytes = isRunning ? Math.min(bytes, memoryLimit || Infinity) : 0;
      return [{ at, isRunning, wantedMillis, cpuMillis: got, memoryBytes, cpuLimit, memoryLimit, isOutOfMemory }];
    });
}
