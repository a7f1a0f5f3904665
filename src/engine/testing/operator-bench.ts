import { createCluster, type SimulatedCluster } from '../index.ts';
import { CONFIG_MAPS, operator, widget, widgetDefinition } from './operators.ts';

type CpuSeconds = () => () => number;

const PODS = `const watches = { parent: 'Widget', children: ['Pod'] };
function sync({ parent, children }) {
  const pods = Array.from({ length: 10 }, (_, i) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: parent.metadata.name + '-' + i, labels: { app: parent.metadata.name } },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
  }));
  const running = Object.values(children.Pod).filter((pod) => pod.status.phase === 'Running').length;
  return { children: pods, status: { running } };
}`;

function withOperator(code: string): SimulatedCluster {
  const cluster = createCluster({ seed: 1, workers: 1 });
  cluster.apply([widgetDefinition(), ...operator(code)]);
  cluster.settle();
  return cluster;
}

/** The operator's own steps for one change of a parent that has ten running pods, after as many to warm up. */
export function reconcileTen(cpuSeconds: CpuSeconds, rounds = 500): number {
  const cluster = withOperator(PODS);
  cluster.apply(widget('a'));
  cluster.settle();
  const seconds = cpuSeconds();
  const { tap } = cluster.kernel;
  let work = 0;
  let since = 0;
  let steps = 0;
  cluster.kernel.tap = (message) => {
    tap?.(message);
    const now = seconds();
    if (message.to.startsWith('operator:')) [work, steps] = [work + now - since, steps + 1];
    since = now;
  };
  for (let round = -rounds; round < rounds; round++) {
    if (round === 0) [work, steps] = [0, 0];
    cluster.apply(widget('a', { round }));
    cluster.settle();
  }
  const { status } = cluster.get('Widget', 'default', 'a') as { status?: { running: number } };
  if (status?.running !== 10 || steps < rounds) throw new Error('The operator has not reconciled its ten pods.');
  return (work * 1000) / rounds;
}

/** From applying the parents until each has its child and says so in its status. */
export function settleParents(cpuSeconds: CpuSeconds, count: number): number {
  const cluster = withOperator(CONFIG_MAPS);
  const seconds = cpuSeconds();
  cluster.apply(Array.from({ length: count }, (_, i) => widget(`w${i}`, { count: 1 })));
  cluster.settle();
  const spent = seconds();
  const done = cluster.list('Widget').filter((one) => (one as { status?: { made: number } }).status?.made === 1);
  if (done.length !== count) throw new Error(`Only ${done.length} parents have settled.`);
  return spent;
}
