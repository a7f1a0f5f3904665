import { type ClusterOptions, createCluster, type SimulatedCluster } from '../index.ts';

/** Somebody at the terminal of a new cluster: `run` gives what a line prints, without its echo and the next prompt. */
export function typist(options: ClusterOptions = {}): { cluster: SimulatedCluster; run(line: string): string } {
  const cluster = createCluster({ seed: 1, workers: 1, ...options });
  return { cluster, run: (line) => typeLine(cluster, line).output };
}

export function typeLine(cluster: SimulatedCluster, line: string): { output: string; status: number } {
  const { text, status } = cluster.run(line);
  const output = text
    .slice(text.indexOf(line) + line.length + 1)
    .replace(/(\$|(root@\S+|\/ )?#) $/, '')
    .trimEnd();
  return { output, status };
}
