/** The annotations that an import of 17140cd0 wrote. They stay in runs, snapshots and copied manifests. */
import { expect, it } from 'vitest';
import { restore } from '../../engine/index.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { appMapOf } from '../../model/apps/app-map.ts';
import { listedIn } from '../../model/apps/calls.ts';
import { pastJobsIn } from '../../model/apps/past-jobs.ts';
import { creatorNotedOn } from '../../model/import/creators.ts';
import { LEFT_OUT } from '../../model/import/left-out.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import { sample } from '../../server/test-released.ts';
import { chartLimitsIn } from '../play/chart-limits.ts';
import { tryChartPolicies } from '../play/policy-blocks.ts';
import { chartValuesOf } from '../shared/chart-values.ts';

// The sample was saved from the sources, so its engine has the same name as that of these tests.
const cluster = restore({ ...JSON.parse(sample('17140cd0/more/imported.snapshot.json.gz')), engine: '17140cd0' });
cluster.advance(90_000);
const map = appMapOf(cluster);
const objectAt = (kind: string, name: string): KubernetesObject => cluster.get(kind, 'default', name)!;

it('found-calls is a call, with the file that names it', () => {
  expect(map.calls.find(({ service }) => service === 'Service/default/prices')).toMatchObject({
    from: 'Deployment/default/web',
    port: 80,
    source: { in: 'repository', text: expect.stringContaining('web/server.js') },
  });
});

it('found-entrance is where users enter', () => {
  expect(map.entrances).toMatchObject([{ service: 'Service/default/web', port: 80, how: 'declared' }]);
});

it('left-out names the missing chart', () => {
  expect(listedIn(objectAt('Deployment', 'ledger'), LEFT_OUT)).toEqual(['billing']);
});

it('the label stand-in puts an assumed server behind its Service', () => {
  const server = objectAt('StatefulSet', 'shop-redis-master');
  expect(isAssumed(server)).toBe(true);
  expect(map.behind.get('Service/default/shop-redis-master')).toEqual([server]);
});

it('created-by names the Job that would create a Secret', () => {
  expect(creatorNotedOn(objectAt('Secret', 'keys'))).toEqual({ kind: 'Job', name: 'make-keys' });
});

it('jobs has the hook that Helm has deleted', () => {
  const template = { spec: { serviceAccountName: 'default', containers: [{ image: 'busybox:1.36' }] } };
  expect(pastJobsIn(cluster)).toMatchObject([{ metadata: { name: 'make-keys' }, spec: { template } }]);
});

it("chart-values names a workload's values", () => {
  expect(chartValuesOf(objectAt('Deployment', 'web'))).toEqual({
    replicas: 'web.replicaCount',
    requests: 'web.resources',
    policy: 'networkPolicy.enabled',
  });
});

it('chart-policies can be tried out', () => {
  expect(tryChartPolicies(cluster, map, ['Deployment/default/web'])?.blocked).toContainEqual(
    expect.objectContaining({ from: 'Deployment/default/web', to: 'Service/default/prices' }),
  );
});

it('chart-limit says why a workload has one replica', () => {
  expect(chartLimitsIn(cluster).get('Deployment/default/ledger')).toBe('ledger supports only a single replica');
});
