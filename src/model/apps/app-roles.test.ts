import { expect, it } from 'vitest';
import type { KubernetesObject } from '../api/object.ts';
import { ROLE, roleOf } from './app-roles.ts';
import { dataPlaceOf } from './workload-data.ts';

function workloadOf(container: object, role?: string): KubernetesObject {
  const volumes = [{ name: 'disk', persistentVolumeClaim: { claimName: 'disk' } }];
  const spec = { template: { spec: { containers: [{ name: 'postgres', ...container }], volumes } } };
  const metadata = { name: 'postgres', annotations: { [ROLE]: role } };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec } as KubernetesObject;
}

it.each([
  ['postgres:16', undefined, 'store'],
  ['docker.io/library/redis:7@sha256:0a', undefined, 'store'],
  ['docker.io/bitnamilegacy/rabbitmq', undefined, 'queue'],
  ['example.com/postgres', undefined, undefined],
  ['acme/postgres-docs', undefined, undefined],
  ['postgres', 'stateless', undefined],
  ['postgres', 'mistyped', 'store'],
  ['acme/ledger', 'stateful', 'store'],
  ['apache/kafka', 'stateful', 'queue'],
  ['nginx', 'tool', 'tool'],
])('takes the image %s, declared as %s, for %s', (image, declared, role) =>
  expect(roleOf(workloadOf({ image }, declared))).toBe(role),
);

it.each([
  ['postgres:16', '/var/lib/postgresql/data/', {}, 'volume'],
  ['postgres:16', '/backups', {}, 'container'],
  ['postgres:16', '/var/lib/postgresql', {}, 'unclear'],
  ['postgres:18', '/var/lib/postgresql', {}, 'volume'],
  ['postgres:16', '/disk', { env: [{ name: 'PGDATA', value: '/disk/pg' }] }, 'volume'],
  ['postgres:16', '/var/lib/postgresql/data', { env: [{ name: 'PGDATA', value: '/tmp/pg' }] }, 'container'],
  ['postgres:16', '/disk', { args: ['-D', '/disk'] }, 'unclear'],
  ['postgres:16', '/backups', { command: ['sleep', 'infinity'] }, 'volume'],
  ['bitnami/postgresql:16', '/bitnami/postgresql', {}, 'volume'],
  ['minio/minio', '/data', { args: ['server', '/tmp/data'], ports: [{ containerPort: 9000 }] }, 'container'],
  ['minio/minio', '/data', { args: ['server', '/tmp/data', '/data'], ports: [{ containerPort: 9000 }] }, 'unclear'],
  ['mongo:8', '/disk', { args: ['--dbpath', '/disk'] }, 'volume'],
])('%s with a claim at %s and %j has the place %s', (image, mountPath, more, place) => {
  const workload = workloadOf({ image, volumeMounts: [{ name: 'disk', mountPath }], ...more });
  expect(dataPlaceOf({ get: () => undefined, list: () => [] }, workload)?.place).toBe(place);
});
