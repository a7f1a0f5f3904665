import { expect, it } from 'vitest';
import type { ClusterOptions } from '../../model/cluster.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import type { UsersSpec } from '../../model/views/users.ts';
import { createCluster } from '../index.ts';

function openShop(options: ClusterOptions, users: Partial<UsersSpec> = { via: '*' }) {
  const cluster = createCluster({ seed: 1, ...options });
  cluster.run('kubectl create deployment shop --image=nginx:1.27');
  cluster.run('kubectl expose deployment shop --port=80 --type=NodePort');
  cluster.advance(15_000);
  cluster.ask({ to: 'Service/default/shop', perSecond: 2, ...users });
  /** Where the users come in after so many seconds, and whether any of their requests has failed so far. */
  const after = (seconds: number): [string | undefined, boolean] => {
    cluster.advance(1_000 * seconds);
    return [cluster.users()[0]?.entry, unansweredOf(cluster.usersTotal()) > 0];
  };
  return { cluster, after };
}

const ASK_FOR_BALANCER = `kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'`;

it('users keep the node port until the load balancer is set up, and do not return when it fails', () => {
  const { cluster, after } = openShop({ profile: 'cloud', workers: 2 });
  cluster.run(ASK_FOR_BALANCER);
  expect(after(5)).toEqual(['kind-worker2', false]);
  expect(after(120)).toEqual(['cloud', false]);
  cluster.inject({ kind: 'cloud-lb-stop' });
  expect(after(10)).toEqual(['cloud', true]);
});

it('users without `via`, as saved runs have them, wait for the load balancer', () => {
  const { cluster, after } = openShop({ profile: 'cloud', workers: 2 }, {});
  cluster.run(ASK_FOR_BALANCER);
  expect(after(5)[1]).toBe(true);
});

it.each([{ via: '*' }, { from: '*', via: '*' }])(
  'users with %j turn to a new worker only when it has rules',
  (users) => {
    const { cluster, after } = openShop({ workers: 1 }, users);
    cluster.changeMachines({ do: 'add' });
    expect(after(0)).toEqual(['kind-worker', false]);
    expect(after(60)).toEqual(['kind-worker2', false]);
  },
);

it('users come in at the control plane only if there is no worker', () => {
  expect(openShop({ workers: 0 }).after(2)).toEqual(['kind-control-plane', false]);
  const { cluster, after } = openShop({ workers: 1 });
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  expect(after(2)).toEqual(['kind-worker', true]);
});
