// @module-tag slow

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it, vi } from 'vitest';
import type { Deployment, Pod } from '../../model/api/generated/types.ts';
import { createCluster, restore, type SimulatedCluster, type Snapshot } from '../index.ts';

/** Written by the released engines, with the objects that they had. If this fails, the format of a disk has changed. */
function released(version: string): { snapshot: Snapshot; objects: string[] } {
  const file = new URL(`../testdata/snapshots/${version}.json.gz`, import.meta.url);
  return JSON.parse(gunzipSync(readFileSync(file)).toString());
}

const objectsOf = (cluster: SimulatedCluster): string[] =>
  ['Node', 'Deployment', 'Pod', 'ConfigMap'].flatMap((kind) =>
    cluster.list(kind).map(({ metadata }) => `${kind} ${metadata.name} ${metadata.uid}`),
  );

const MIRROR = 'kubernetes.io/config.mirror';

function expectToWork(cluster: SimulatedCluster, objects: readonly string[]): void {
  expect(objectsOf(cluster)).toEqual(objects);
  const mirrors = cluster.list('Pod').flatMap(({ metadata }) => (metadata.annotations?.[MIRROR] ? metadata : []));
  cluster.advance(120_000);
  // Only a static pod whose manifest has changed with the version gets a new mirror, as after an upgrade.
  const expected = mirrors.reduce((all, { name, uid, annotations }) => {
    const { metadata, status } = cluster.get('Pod', 'kube-system', name) as Pod;
    expect(status?.phase).toBe('Running');
    const isSame = metadata.annotations?.[MIRROR] === annotations?.[MIRROR];
    return isSame ? all : all.map((object) => object.replace(uid as string, metadata.uid as string));
  }, objects);
  expect(objectsOf(cluster)).toEqual(expect.arrayContaining([...expected]));
  expect(cluster.run('kubectl scale deployment web --replicas=3').status).toBe(0);
  cluster.advance(30_000);
  expect((cluster.get('Deployment', 'default', 'web') as Deployment).status?.readyReplicas).toBe(3);
}

describe('a snapshot of another engine', () => {
  it.each(['4ee48f8', 'dcb86e3'])('comes back with its objects, files and faults: %s', (version) => {
    const { snapshot, objects } = released(version);
    const cluster = restore(snapshot);
    expect(cluster.faults.map(({ fault }) => fault.kind)).toEqual(['node-power-off']);
    expectToWork(cluster, objects);
    expect(cluster.kernel.machine('kind-worker2').powered).toBe(false);
    // The container adds a line to a file on its node each time it starts.
    expect(cluster.run('kubectl exec writer -- cat /data/starts').text).toContain('started\nstarted\n');
    if (version === 'dcb86e3') expect(cluster.run('cat note').text).toContain('\nkept\n');
  });

  it('is any snapshot of a build with other sources', () => {
    const first = createCluster({ workers: 1, profile: 'cloud' });
    first.run('kubectl create deployment web --image=nginx:1.27');
    first.advance(20_000);
    const snapshot: Snapshot = JSON.parse(JSON.stringify(first.snapshot()));
    expect(restore(snapshot).digest()).toBe(first.digest());
    const cluster = restore({ ...snapshot, engine: 'another' });
    expect(cluster.kernel.processes.has('kubelet@kind-worker')).toBe(false);
    expectToWork(cluster, objectsOf(first));
  });
});

describe('the rules for starting pods', () => {
  function startsProbedPod(snapshot: Snapshot): boolean | undefined {
    const cluster = restore(snapshot);
    cluster.advance(90_000);
    const container = {
      name: 'probed',
      image: 'acme/api:1.0',
      ports: [{ containerPort: 8080 }],
      readinessProbe: { httpGet: { path: '/health', port: 8081 } },
    };
    cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'probed' }, spec: { containers: [container] } });
    cluster.advance(60_000);
    return (cluster.get('Pod', 'default', 'probed') as Pod).status?.containerStatuses?.[0]?.ready;
  }

  it.each(['dbdfc09f', '17140cd0', 'c8ab79a5'])('hold in a snapshot of %s', (version) => {
    const file = readFileSync(`src/testing/testdata/released/${version}/snapshot.json.gz`);
    expect(startsProbedPod(JSON.parse(gunzipSync(file).toString()))).toBe(false);
  });

  it('hold in a snapshot that names no engine', () => {
    expect(startsProbedPod(released('dcb86e3').snapshot)).toBe(false);
  });

  it('hold in a snapshot that had the option lenient, with a warning', () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    const stored = createCluster({ workers: 1 }).snapshot();
    const options = JSON.parse('{ "workers": 1, "lenient": true }');
    const snapshot = { ...createCluster(options).snapshot(), engine: 'fa9196a6a0a875e1' };
    expect(restore(snapshot).options).toEqual(restore(stored).options);
    expect(startsProbedPod(snapshot)).toBe(false);
    expect(warn.mock.calls).toEqual([[expect.stringContaining('lenient has been removed')]]);
    warn.mockRestore();
  });
});
