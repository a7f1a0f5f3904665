import { expect, it } from 'vitest';
import type { KubernetesObject } from './api/object.ts';
import { ROLE, roleOf } from './app-roles.ts';
import { dataPlaceOf } from './workload-data.ts';

function roleAndPlaceOf(name: string, role: string, container?: object): unknown[] {
  const spec = { template: { spec: { containers: [{ name, image: `acme/${name}`, ...container }] } } };
  const metadata = { name, annotations: { [ROLE]: role } };
  const workload = { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec } as KubernetesObject;
  return [roleOf(workload), dataPlaceOf({ get: () => undefined, list: () => [] }, workload)?.place];
}

it.each([
  ['orders-db', 'stateless', undefined, undefined],
  ['orders-db', 'singleton', 'store', 'container'],
  ['orders-db', 'mistyped', 'store', 'container'],
  ['ledger', 'stateful', 'store', 'container'],
  ['kafka', 'stateful', 'queue', 'container'],
  ['collector', 'worker', undefined, undefined],
  ['web', 'tool', 'tool', undefined],
])('takes %s, declared as %s, for %s', (name, declared, role, place) =>
  expect(roleAndPlaceOf(name, declared)).toEqual([role, place]),
);

it.each([
  ['mongodb-archive', 8080, 'MONGODB_HOST', [undefined, undefined]],
  ['mongodb-archive', 27_017, 'MONGODB_HOST', ['store', 'container']],
  ['mongodb-archive', 8080, 'REDIS_HOST', ['store', 'container']],
  ['mongodb', 27_018, 'MONGODB_HOST', ['store', 'container']],
])('tells a database from its client: %s on port %d with %s', (name, containerPort, variable, found) => {
  const container = { ports: [{ containerPort }], env: [{ name: variable, value: 'main' }] };
  expect(roleAndPlaceOf(name, '', container)).toEqual(found);
});
