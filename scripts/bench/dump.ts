/** What it costs to open the dump of a large cluster: the whole of `kube-orrery render`, from Node's start on. */
import { goYaml } from '../../src/model/api/go-yaml.ts';
import { largeCluster, listOf } from '../../src/own-app/import/cluster/test-dumps.ts';
import { commandCost } from './render.ts';

/** Each node has thirty pods. */
export function openDump(nodes: number): Record<string, number | { value: number; unit: string }> {
  const args = ['render', '-', '--view', 'machines', '--out', 'node_modules/.cache/bench-dump.svg'];
  const { seconds, megabytes } = commandCost(args, goYaml(listOf(largeCluster(nodes))));
  return { time: seconds, memory: { value: megabytes, unit: 'MB' } };
}
