// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Ingress } from '../../../model/api/generated/types.ts';
import { createCluster } from '../../index.ts';

/** Like the project's own install file, its role allows `update` on the status and no `patch`. */
const INSTALL = readFileSync(new URL('../../../examples/ingress.yaml', import.meta.url), 'utf8');
const FLAG = '--publish-status-address=localhost';
const booted = createCluster({ workers: 1 });

test.each([
  [FLAG, 'localhost'],
  ['--publish-status-address=10.0.0.2,10.0.0.1', '10.0.0.1,10.0.0.2'],
  ['--publish-service=default/kubernetes', '10.96.0.1'],
  ['--v=1', '172.18.0.2'],
  ['--update-status=false', ''],
])('with %s an Ingress has the address "%s"', (flag, address) => {
  expect(INSTALL).not.toMatch(/ingresses\/status\]\s+verbs: .*patch/);
  const cluster = booted.fork();
  cluster.apply(INSTALL.replace(FLAG, flag));
  cluster.run('kubectl create ingress late --class=nginx --rule=late.test/=web:80');
  cluster.advance(125_000);
  const { status } = cluster.get('Ingress', 'default', 'late') as Ingress;
  expect((status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname).join()).toBe(address);
});

test("the controller's Events can be read after the step that made them", () => {
  const cluster = booted.fork();
  cluster.apply(INSTALL);
  cluster.run('kubectl create ingress late --class=nginx --rule=late.test/=web:80');
  cluster.advance(30_000);
  expect(cluster.eventsOf({ kind: 'Ingress', namespace: 'default', name: 'late' })).toContainEqual(
    expect.objectContaining({ reason: 'Sync', source: { component: 'nginx-ingress-controller' } }),
  );
});
