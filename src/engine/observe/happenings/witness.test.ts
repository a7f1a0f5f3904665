import { expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import { unservedOf } from '../../../model/traffic/tallies.ts';
import type { SimulatedCluster } from '../../index.ts';
import { prepared, type Question } from '../answer/test-clusters.ts';
import type { Happening, Loss } from './happening.ts';
import { Witness } from './witness.ts';

const clusterOf = (on: Question['on']): SimulatedCluster => prepared({ ask: '', on, steps: [], says: [] }).cluster;

function witnessed(cluster: SimulatedCluster, ms: number, witness = new Witness(cluster)): Happening[] {
  const seen: Happening[] = [];
  cluster.advanceTo(cluster.now + ms, (message) => {
    seen.push(...witness.see(message));
    return false;
  });
  return seen;
}

const lossesIn = (seen: readonly Happening[]): Loss[] => seen.flatMap(({ traffic }) => traffic?.losses ?? []);

const failedIn = (seen: readonly Happening[]): number[] =>
  seen.flatMap(({ traffic }) => (traffic ? unservedOf(traffic.total) : []));

it('records each failed request once, also if another witness takes over', () => {
  const cluster = clusterOf('shop');
  const node = (cluster.list('Pod', 'default') as Pod[])[0]?.spec.nodeName;
  cluster.startFault({ kind: 'node-power-off', target: node });
  const witness = new Witness(cluster);
  const seen = witnessed(cluster, 10_000, witness);
  seen.push(...witnessed(cluster, 10_000, new Witness(cluster, witness)));
  const losses = lossesIn(seen);
  expect(losses).toHaveLength(failedIn(seen).at(-1) ?? -1);
  expect(losses.map(({ cause }) => cause)).toContainEqual({ is: 'dead-node', node });
});

it('gives a request that fails for a call the cause of that call', () => {
  const cluster = clusterOf('calling');
  cluster.run('kubectl scale deployment api --replicas=0');
  expect(lossesIn(witnessed(cluster, 10_000)).at(-1)).toMatchObject({
    call: { from: 'Deployment/default/web', to: 'Service/default/api' },
    cause: { is: 'no-endpoints', service: 'api' },
  });
});

it('leaves out the requests that had failed before it began', () => {
  const cluster = clusterOf('shop');
  cluster.run('kubectl set selector service web app=none');
  cluster.advance(10_000);
  const began = cluster.now;
  const losses = lossesIn(witnessed(cluster, 5_000));
  expect(losses.length).toBeGreaterThan(5);
  expect(losses.filter(({ sentAt }) => sentAt < began - 1_000)).toEqual([]);
});

it('records that a control-plane node is lost and comes back, and who leads in its place', () => {
  const cluster = clusterOf('threePlanes');
  cluster.startFault({ kind: 'node-power-off', target: 'kind-control-plane', forMs: 90_000 });
  const seen = witnessed(cluster, 130_000);
  expect(seen.flatMap(({ key, presence }) => (presence ? `${key} ${presence}` : []))).toEqual([
    'Node//kind-control-plane lost',
    'Node//kind-control-plane back',
  ]);
  const leads = seen.flatMap(({ lead }) => lead ?? []);
  expect(leads.map(({ from }) => from)).toEqual(['kind-control-plane', 'kind-control-plane']);
  expect(leads.map(({ host }) => host)).not.toContain('kind-control-plane');
});
