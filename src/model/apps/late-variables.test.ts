import { expect, it } from 'vitest';
import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { lateVariablesOf } from './late-variables.ts';

const OBJECTS: Readonly<Record<string, object>> = {
  'ConfigMap/hosts': { metadata: {}, data: { HOST: 'db' } },
  'ConfigMap/other': { metadata: {}, data: { MODE: 'fast' } },
  'Service/db': { metadata: {} },
};
const STORE = { get: (kind: string, _: string, name: string) => OBJECTS[`${kind}/${name}`], list: () => [] };

it.each<[string, Record<string, string>, string | undefined, string[]]>([
  ['is defined later', { URL: 'http://$(HOST)', HOST: 'db' }, undefined, ['$(HOST)']],
  ['is defined earlier', { HOST: 'db', URL: 'http://$(HOST)' }, undefined, []],
  ['is escaped', { URL: '$$(HOST)', HOST: 'db' }, undefined, []],
  ['is a command for a shell', { RUN: '$(hostname)' }, undefined, []],
  ['comes from envFrom too', { URL: '$(HOST)', HOST: 'db' }, 'hosts', []],
  ['may come from an unknown envFrom', { URL: '$(HOST)', HOST: 'db' }, 'absent', []],
  ['is not in envFrom', { URL: '$(HOST)', HOST: 'db' }, 'other', ['$(HOST)']],
  ['describes a Service', { URL: '$(DB_PORT)', DB_PORT: '5432' }, undefined, []],
])('judges a variable that %s', (_, variables, source, literal) => {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  const envFrom = source ? [{ configMapRef: { name: source } }] : [];
  const spec = { template: { spec: { containers: [{ name: 'web', env, envFrom }] } } };
  const workload = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec } as KubernetesObject;
  expect(lateVariablesOf(STORE as ObjectStore, workload).map(({ found }) => found.what)).toEqual(literal);
});
