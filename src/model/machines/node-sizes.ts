/** Which size of node has room for some pods. The import and the drill both ask here. */

import { bytes, cpuMillis, type Requests } from '../api/quantity.ts';

export interface NodeSize {
  readonly cpus: number;
  readonly gibs: number;
}

export interface Load {
  /** Those that may go to any node. */
  readonly pods: readonly Requests[];
  /** What every node spends on its system and its DaemonSets. */
  readonly onEach: Requests;
}

export const GIB = 2 ** 30;

/** What clouds offer: 2, 4 or 8 GiB for each CPU. The cheapest first, where a CPU costs as much as 8 GiB. */
const SIZES: readonly NodeSize[] = [2, 4, 8, 16, 32, 48, 64, 96, 128, 192]
  .flatMap((cpus) => [2, 4, 8].map((each) => ({ cpus, gibs: cpus * each })))
  .sort((a, b) => 8 * (a.cpus - b.cpus) + a.gibs - b.gibs);

export const sumOf = (all: readonly Requests[]): Requests => ({
  cpuMillis: all.reduce((sum, one) => sum + one.cpuMillis, 0),
  memoryBytes: all.reduce((sum, one) => sum + one.memoryBytes, 0),
});

export const amountOf = (resources: Readonly<Record<string, string>> | undefined): Requests => ({
  cpuMillis: cpuMillis(resources?.cpu),
  memoryBytes: bytes(resources?.memory),
});

/**
 * The scheduler does not pack pods tightly, so their sum is not enough. A pod is refused only if every node has less
 * left than it requests, and this asks whether the other pods could fill that many nodes so far.
 */
export function surelyFit(pods: readonly Requests[], nodes: number, room: Requests): boolean {
  const total = sumOf(pods);
  const fullFor = (pod: Requests, of: keyof Requests): number =>
    pod[of] > room[of] ? nodes : pod[of] && Math.floor((total[of] - pod[of]) / (room[of] - pod[of] + 1));
  // That counts each pod twice, although it cannot fill one node with its CPU and another with its memory.
  const fullForEither = (pod: Requests): number => {
    if (pod.cpuMillis > room.cpuMillis || pod.memoryBytes > room.memoryBytes) return nodes;
    const partOf = (other: Requests, of: keyof Requests): number => pod[of] && other[of] / (room[of] - pod[of] + 0.5);
    const shareOf = (other: Requests): number => Math.max(partOf(other, 'cpuMillis'), partOf(other, 'memoryBytes'));
    return pods.reduce((sum, other) => sum + shareOf(other), -shareOf(pod));
  };
  return pods.every(
    (pod) => fullFor(pod, 'cpuMillis') + fullFor(pod, 'memoryBytes') < nodes || fullForEither(pod) < nodes,
  );
}

export const minus = (a: Requests, b: Requests): Requests => ({
  cpuMillis: a.cpuMillis - b.cpuMillis,
  memoryBytes: a.memoryBytes - b.memoryBytes,
});

export const asSize = (amount: Requests): NodeSize => ({
  cpus: amount.cpuMillis / 1000,
  gibs: +(amount.memoryBytes / GIB).toFixed(1),
});

export const roomOn = ({ cpus, gibs }: NodeSize, { onEach }: Load): Requests =>
  minus({ cpuMillis: cpus * 1000, memoryBytes: gibs * GIB }, onEach);

/** The cheapest usual size at which so many nodes have room. */
export const sizeFor = (load: Load, nodes: number, least: NodeSize = asSize(load.onEach)): NodeSize | undefined =>
  SIZES.find(
    (one) =>
      nodes > 0 && one.cpus >= least.cpus && one.gibs >= least.gibs && surelyFit(load.pods, nodes, roomOn(one, load)),
  );

/** If possible with room for the loss of one node, so that a drill shows more than a full cluster. */
export function suggestedSize(load: Load, nodes: number, least: Requests): NodeSize | undefined {
  const size = asSize(largestOf([least, load.onEach]));
  return sizeFor(load, nodes - 1, size) ?? sizeFor(load, nodes, size);
}

export const largestOf = (all: readonly Requests[]): Requests => ({
  cpuMillis: Math.max(0, ...all.map((one) => one.cpuMillis)),
  memoryBytes: Math.max(0, ...all.map((one) => one.memoryBytes)),
});

export const LARGEST_SIZE = SIZES.at(-1) as NodeSize;
