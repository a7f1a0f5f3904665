import { expect, test } from 'vitest';
import { clusterWith, servers } from '../../../testing/workloads.ts';

const OWN = { type: 'Localhost', localhostProfile: 'audit.json' };

test.each([
  ['Pod', { seccompProfile: OWN }, ['spec.securityContext.seccompProfile']],
  ['Pod', { appArmorProfile: OWN }, ['spec.securityContext.appArmorProfile']],
  ['PodTemplate', { seccompProfile: OWN }, ['template.spec.securityContext.seccompProfile']],
  ['Pod', { seccompProfile: { type: 'RuntimeDefault' } }, []],
])('a %s with %j is warned of the profiles that have no effect', (kind, securityContext, fields) => {
  const template = servers('web', 'nginx', { securityContext });
  const object = { apiVersion: 'v1', kind, ...(kind === 'Pod' ? template : { template }), metadata: { name: 'web' } };
  expect(clusterWith().apply(object)[0]?.warnings ?? []).toEqual(
    fields.map((field) => `${field}: Orrery neither loads nor enforces the profile "audit.json"`),
  );
});
