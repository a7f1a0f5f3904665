import type { Job } from '../../model/api/generated/types.ts';
import { createCluster } from '../index.ts';
import { job, servers } from './workloads.ts';

/** CPU seconds from `apply` of a Job until so many pods of it are ready. */
export function jobPods(cpuSeconds: () => () => number, count: number): number {
  const cluster = createCluster({ seed: 1, workers: 10 });
  const template = servers('web', 'nginx:1.27', { restartPolicy: 'Never' });
  const stop = cpuSeconds();
  cluster.apply(job('web', '', { completions: count, parallelism: count, template }));
  for (let second = 0; second < 3_600; second++) {
    cluster.advance(1_000);
    if ((cluster.get('Job', 'default', 'web') as Job).status?.ready === count) return stop();
  }
  throw new Error('the pods of the Job did not get ready');
}

/** CPU seconds for `apply` of one text with so many ConfigMaps. */
export function applyDocuments(cpuSeconds: () => () => number, count: number): number {
  const document = (i: number): string =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c${i}}\ndata:\n  text: |\n${'    a line of text\n'.repeat(20)}`;
  const text = Array.from({ length: count }, (_, i) => document(i)).join('---\n');
  const cluster = createCluster();
  const stop = cpuSeconds();
  if (cluster.apply(text).some(({ verb }) => verb !== 'created')) throw new Error('a ConfigMap was refused');
  return stop();
}
