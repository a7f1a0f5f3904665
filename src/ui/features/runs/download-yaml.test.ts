// @module-tag slow

import { afterEach, describe, expect, it, vi } from 'vitest';
import { type ClusterOptions, createCluster, type SimulatedCluster } from '../../../engine/index.ts';
import { watchCluster } from '../../../headless/scene.ts';
import { ownManifestsOf } from '../../../model/dump/own-manifests.ts';
import { saveFile } from '../../kit/files.ts';
import { createTestSession } from '../../testing/session.ts';
import { downloadYaml, yamlOf } from './download-yaml.ts';
import { TEXT } from './later-text.ts';

vi.mock('../../kit/files.ts');
afterEach(() => {
  vi.clearAllMocks();
  vi.unstubAllGlobals();
});

const textOf = (cluster: SimulatedCluster): string => yamlOf(ownManifestsOf(watchCluster(cluster).state));

function clusterAfter(...commands: string[]): SimulatedCluster {
  const cluster = createCluster();
  for (const command of commands) cluster.run(`kubectl ${command}`);
  cluster.advance(10_000);
  return cluster;
}

describe('the YAML of a cluster', () => {
  it.each<ClusterOptions>([{}, { profile: 'cloud' }])('is empty at first: %o', (options) => {
    expect(textOf(createCluster(options))).toBe('');
  });

  it('has what commands have made, as it is now, and names the images that exist only in Orrery', () => {
    const cluster = clusterAfter(
      'create namespace store',
      '-n store create deployment shop --image=orrery/shop:1.0',
      '-n store scale deployment shop --replicas=3',
      '-n store expose deployment shop --port=80 --target-port=8080 --type=NodePort',
      'create service nodeport fixed --tcp=80 --node-port=30080',
      'create job once --image=busybox -- true',
      'run alone --image=nginx',
      'create clusterrole reader --verb=get --resource=pods',
    );
    expect(textOf(cluster)).toMatchInlineSnapshot(`
      "# This image exists only in Orrery, so replace it before you use a real cluster: orrery/shop:1.0.
      apiVersion: v1
      kind: Namespace
      metadata:
        name: store
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: reader
      rules:
      - apiGroups:
        - ""
        resources:
        - pods
        verbs:
        - get
      ---
      apiVersion: v1
      kind: Service
      metadata:
        labels:
          app: fixed
        name: fixed
      spec:
        ports:
        - name: "80"
          nodePort: 30080
          port: 80
        selector:
          app: fixed
        type: NodePort
      ---
      apiVersion: v1
      kind: Service
      metadata:
        labels:
          app: shop
        name: shop
        namespace: store
      spec:
        ports:
        - port: 80
          targetPort: 8080
        selector:
          app: shop
        type: NodePort
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        labels:
          run: alone
        name: alone
      spec:
        containers:
        - image: nginx
          name: alone
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        labels:
          app: shop
        name: shop
        namespace: store
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - image: orrery/shop:1.0
              name: shop
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: once
      spec:
        template:
          spec:
            containers:
            - command:
              - "true"
              image: busybox
              name: once
            restartPolicy: Never
      "
    `);
  });

  it('has neither the volume nor the class that a claim was given', () => {
    const cluster = createCluster();
    cluster.apply(`
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`);
    cluster.apply(`
      apiVersion: v1
      kind: Pod
      metadata: { name: db }
      spec:
        containers: [{ name: db, image: redis }]
        volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]`);
    cluster.advance(30_000);
    expect(cluster.get('PersistentVolumeClaim', 'default', 'data')).toHaveProperty('status.phase', 'Bound');
    expect(textOf(cluster).match(/^kind: .*/gm)).toEqual(['kind: PersistentVolumeClaim', 'kind: Pod']);
    expect(textOf(cluster)).not.toMatch(/volumeName|storageClassName|annotations/);
  });

  it('only names a Secret whose values an import has replaced', () => {
    const cluster = clusterAfter('create secret generic keys --from-literal=password=placeholder');
    expect(textOf(cluster)).toBe(`# ${TEXT.standInsLeftOut('Secret keys')}\n`);
  });
});

describe('downloading it', () => {
  async function download(cluster: SimulatedCluster, options: ClusterOptions = {}): Promise<string | undefined> {
    const session = createTestSession({ query: async () => ({ options, inputs: [] }) as never });
    cluster.observe((frame) => session.mirror.apply(frame));
    cluster.publish();
    await downloadYaml(session);
    return session.said.getState().text;
  }

  it('says so if there is nothing to download', async () => {
    expect(await download(createCluster())).toBe(TEXT.nothingToDownload);
    expect(saveFile).not.toHaveBeenCalled();
  });

  it('saves a file, and names the images in the notice too', async () => {
    expect(await download(clusterAfter('run shop --image=orrery/shop:1.0'))).toContain('orrery/shop:1.0');
    expect(saveFile).toHaveBeenCalledWith('orrery.yaml', expect.any(Blob));
  });

  it('saves nothing from the copy of a real cluster unless the reader agrees', async () => {
    vi.stubGlobal('confirm', () => false);
    expect(await download(clusterAfter('run web --image=nginx'), { copy: '[]' })).toBeUndefined();
    expect(saveFile).not.toHaveBeenCalled();
  });
});
