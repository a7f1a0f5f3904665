// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../../engine/index.ts';
import { FIELD_MANIFESTS } from '../../../engine/testing/field-manifests.ts';
import { watchCluster } from '../../../headless/scene.ts';
import { fieldsAt } from '../../../model/api/unvalidated.ts';
import { ownManifestsOf } from '../../../model/dump/own-manifests.ts';
import { anyTiers, appManifest } from '../../../testing/scenes/random-apps.ts';
import { yamlOf } from './download-yaml.ts';
import { expiringJobsIn } from './expiring-jobs.ts';

const APPS = [
  'bookshop',
  'aks-store',
  'broken-pods',
  'online-boutique',
  'podinfo',
  'wordpress-mysql',
  'filebeat',
  'metallb-native',
  'ingress-nginx',
];
const ADDED_BY_CLUSTER =
  /^ *(status|uid|resourceVersion|creationTimestamp|clusterIPs|volumeName|terminationMessagePath):/m;

function clusterWith(text: string, seed: number): SimulatedCluster {
  const cluster = createCluster({ seed });
  expect(cluster.apply(text).filter(({ verb }) => verb !== 'created')).toEqual([]);
  cluster.advance(10_000);
  return cluster;
}

const textOf = (cluster: SimulatedCluster, applied: string): string =>
  yamlOf(ownManifestsOf(watchCluster(cluster).state, expiringJobsIn([{ act: 'apply', text: applied }])));

/** Other kinds of specs hold allocated values, which differ between clusters. */
const workloadSpecsOf = (cluster: SimulatedCluster): unknown[] =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].flatMap((kind) => cluster.list(kind)).map((one) => fieldsAt(one, 'spec'));

function expectRoundTrip(manifest: string): void {
  const first = clusterWith(manifest, 1);
  const text = textOf(first, manifest);
  // The schema of a custom resource has properties with such names.
  const documents = text.split(/^---$/m).filter((one) => !one.includes('kind: CustomResourceDefinition'));
  expect(documents.join('')).not.toMatch(ADDED_BY_CLUSTER);
  for (const key of ['caBundle:', 'tls.key:'])
    expect(text.split(key).length).toBeLessThanOrEqual(manifest.split(key).length);
  const read = first.parse(manifest);
  expect(text.match(/^kind: /gm)).toHaveLength('objects' in read ? read.objects.length : 0);
  const second = clusterWith(text, 2);
  expect(textOf(second, text)).toBe(text);
  expect(workloadSpecsOf(second)).toEqual(workloadSpecsOf(first));
}

describe('applying the YAML of a cluster to a new one gives the same YAML and the same workloads', () => {
  it('for generated apps', () => {
    fc.assert(fc.property(anyTiers.map(appManifest), expectRoundTrip), { numRuns: 10 });
  });

  it.each(FIELD_MANIFESTS.filter(([name]) => APPS.includes(name)))('for %s', (_name, text) => expectRoundTrip(text));
});
