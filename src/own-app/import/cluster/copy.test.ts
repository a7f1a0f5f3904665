// @module-tag slow

import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { CopyPlan } from '../../../model/dump/copy.ts';
import { planImport } from '../plan.ts';
import { deployment as manifest, omitted, planOf } from '../test-repositories.ts';
import { differencesOf, placesOf } from './compare.ts';
import { CRASHING, daemonSet, deployment, dumped, largeCluster, listOf, node, statefulSet } from './test-dumps.ts';

type Cluster = ReturnType<typeof createCluster>;

const asJson = (objects: readonly object[]): string => JSON.stringify(listOf(objects), null, 4);
const copyOf = (objects: readonly object[]): CopyPlan => planOf({ 'dump.json': asJson(objects) }).copy as CopyPlan;
const notesOf = ({ notes }: CopyPlan): Record<string, readonly string[]> =>
  Object.fromEntries(notes.map(({ about, names }) => [about, names]));
const podsOf = (cluster: Cluster, name: string): string[] =>
  placesOf(cluster.list('Pod', 'shop') as Pod[])
    .filter((place) => place.name.startsWith(`shop/${name}-`))
    .map((place) => `${place.status} ${place.node}`.trim());

const GPU = { key: 'gpu', effect: 'NoSchedule' } as const;
const SHOP: readonly KubernetesObject[] = [
  ...[0, 1, 2, 3].map((number) => node(number)),
  node(4, { taints: [GPU] }),
  ...deployment({ name: 'web', on: [0, 0, 0] }, 'LoadBalancer'),
  ...deployment({ name: 'mail', on: [0], status: CRASHING }),
  ...deployment({ name: 'slow', on: [1], status: { ready: false } }),
  ...deployment({
    name: 'typo',
    on: [2],
    status: { ready: false, state: { waiting: { reason: 'ImagePullBackOff' } } },
  }),
  ...statefulSet({ name: 'db', on: [0, 1] }),
  ...daemonSet({ name: 'logs', on: [0, 1, 2, 3] }),
];

describe('the copy of a cluster', () => {
  const copy = copyOf(SHOP);
  const opened = createCluster(copy.options);

  it('has the nodes, pods and volumes of the dump, and nothing moves', () => {
    const cluster = opened.fork();
    const { spec, status, metadata } = cluster.get('Node', null, 'node-4') as Node;
    expect(spec.taints).toEqual([GPU]);
    expect(status?.allocatable).toEqual(node(4).status?.allocatable);
    expect(metadata.labels).toEqual(node(4).metadata.labels);
    expect(cluster.run('kubectl -n shop get pods').text).toMatch(/mail-7d4b9c-p0 +0\/1 +CrashLoopBackOff +41 .* 3d\n/);
    expect(podsOf(cluster, 'typo')).toEqual(['0/1 ImagePullBackOff node-2']);
    expect(cluster.run('kubectl -n shop get pvc').text).toMatch(/data-db-1 +Bound +pvc-db-1/);
    cluster.advance(900_000);
    expect(differencesOf(cluster, copy)).toEqual([]);
    expect(podsOf(cluster, 'web')).toEqual(Array(3).fill('1/1 Running node-0'));
    expect(cluster.run('kubectl -n shop exec db-0 -- curl -s web').text).toContain('OK!');
  });

  it('moves a disk within its zone in a drain, and cures a failing pod only with a new template', () => {
    const cluster = opened.fork();
    cluster.run('kubectl drain node-0 --ignore-daemonsets');
    cluster.advance(90_000);
    expect(podsOf(cluster, 'db')).toEqual(['1/1 Running node-3', '1/1 Running node-1']);
    expect(podsOf(cluster, 'web').join()).toMatch(/^(1\/1 Running node-[123],?){3}$/);
    expect(podsOf(cluster, 'mail').join()).toMatch(/^0\/1 (OOMKilled|CrashLoopBackOff) node-[123]$/);
    cluster.run('kubectl -n shop set resources deployment mail --limits=memory=1Gi');
    cluster.advance(60_000);
    expect(podsOf(cluster, 'mail').join()).toMatch(/^1\/1 Running \S+$/);
  });

  it('loses a zone by its real name', () => {
    const cluster = opened.fork();
    cluster.inject({ kind: 'zone-outage', target: 'west-a' });
    cluster.advance(420_000);
    expect(podsOf(cluster, 'web').join()).toMatch(/^(1\/1 Running node-[12],?){3}$/);
    expect(cluster.get('Pod', 'shop', 'db-0')?.metadata.deletionTimestamp).toBeDefined();
  });
});

it('names what a dump of only pods and Deployments lacks, and still keeps each pod in its place', () => {
  const copy = copyOf(SHOP.filter(({ kind }) => kind === 'Pod' || kind === 'Deployment'));
  expect(notesOf(copy)).toMatchObject({
    nodes: ['node-0', 'node-1', 'node-2', 'node-3'],
    volumes: ['shop/data-db-0', 'shop/data-db-1'],
    controllers: ['StatefulSet shop/db', 'DaemonSet shop/logs'],
    kinds: expect.arrayContaining(['Service', 'PodDisruptionBudget']),
  });
  expect(differencesOf(createCluster(copy.options), copy)).toEqual([]);
});

it("answers names with the dump's own DNS pods, although it lacks their Corefile", () => {
  const server = {
    name: 'dns',
    image: 'example.com/dns:1',
    args: ['-conf', '/etc/coredns/Corefile'],
    ports: [{ containerPort: 53, protocol: 'UDP' }],
    volumeMounts: [{ name: 'config', mountPath: '/etc/coredns' }],
  };
  const volumes = [{ name: 'config', configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] } }];
  const metadata = { name: 'dns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } };
  const dns = dumped('v1', 'Pod', metadata, {
    spec: { nodeName: 'node-0', containers: [server], volumes },
    status: { phase: 'Running' },
  });
  const cluster = createCluster(copyOf([node(0), dns, ...deployment({ name: 'web', on: [0] })]).options);
  expect(cluster.list('Pod', 'kube-system')).toHaveLength(1);
  expect(cluster.run('kubectl -n shop exec deploy/web -- curl -s web').text).toContain('OK!');
});

it('keeps a dead node dead, and says so when a controller adds a pod', () => {
  const copy = copyOf([node(0), node(1, {}, 'Unknown'), ...deployment({ name: 'web', on: [0, 0] }).slice(0, -1)]);
  const cluster = createCluster(copy.options);
  expect(cluster.run('kubectl get nodes').text).toMatch(/node-1 +NotReady/);
  expect(differencesOf(cluster, copy)).toEqual([
    { name: expect.stringMatching(/^shop\/web-/), inCopy: '1/1 Running, node-0' },
  ]);
});

it.each([
  ['with', [node(0)]],
  ['without', []],
])('the plan for a dump %s nodes holds no value of a Secret', (_, nodes) => {
  const data = { password: btoa('hunter2-now') };
  const annotations = {
    'kubectl.kubernetes.io/last-applied-configuration': '{"password":"hunter2-old"}',
    'any/tool': 'hunter2-older',
  };
  const quoting = { plain: 'db://me:hunter2-now@db', encoded: data.password, kept: 'harmless' };
  const objects = [
    dumped('v1', 'Secret', { name: 'web', namespace: 'shop', annotations }, { data }),
    dumped('v1', 'ConfigMap', { name: 'web', namespace: 'shop', annotations: quoting }, {}),
  ];
  const text = JSON.stringify(planOf({ 'dump.json': asJson([...nodes, ...objects]) }));
  expect(text).not.toMatch(new RegExp(`hunter2|${data.password}`));
  expect(text).toContain('harmless');
  expect(text).toContain('password');
});

describe('the files of a dump', () => {
  const typedLists = ['Node', 'Pod', 'Deployment', 'Event'].map((kind) => {
    const items = SHOP.filter((one) => one.kind === kind).map(({ apiVersion: _version, kind: _kind, ...rest }) => rest);
    return JSON.stringify(
      { kind: `${kind}List`, apiVersion: kind === 'Deployment' ? 'apps/v1' : 'v1', items },
      null,
      4,
    );
  });
  const yaml = goYaml(listOf(SHOP));

  it.each<[string, Record<string, string>]>([
    [
      'a folder of cluster-info dump',
      Object.fromEntries(typedLists.map((text, i) => [i ? `d/shop/${i}.json` : 'd/nodes.json', text])),
    ],
    [
      'its standard output',
      { 'd.json': typedLists.join('\n==== START logs for a ====\n{\n==== END logs for a ====\n') },
    ],
    [
      'lists that were appended to one file',
      { 'd.yaml': goYaml(listOf(SHOP.slice(0, 5))) + goYaml(listOf(SHOP.slice(5))) },
    ],
    ['YAML from Windows', { 'd.yaml': `\ufeff${yaml.replaceAll('\n', '\r\n')}` }],
  ])('may be %s', (_, files) => {
    const plan = planOf(files);
    expect(omitted(plan)).toEqual([]);
    expect(plan.copy).toMatchObject({ nodes: 5, zones: 3, pods: { length: 12 } });
  });

  it('are read in pieces if they are long, and a mistake keeps its line', () => {
    const long = goYaml(listOf(largeCluster(5)));
    expect(planOf({ 'd.yaml': long }).copy?.pods).toHaveLength(150);
    expect(omitted(planOf({ 'd.yaml': long.split('\n').with(19_999, '\t- [').join('\n') }))).toEqual([
      'invalid d.yaml:20000',
    ]);
  });

  it.each([
    ['cut-off', yaml.slice(0, yaml.lastIndexOf('- apiVersion'))],
    ['cut-off', asJson(SHOP).slice(0, -900)],
    ['too-many', asJson(Array.from({ length: 501 }, (_, i) => node(i)))],
  ])('are refused as %s', (why, text) => {
    expect(planOf({ 'd.yaml': text })).toMatchObject({ steps: [], omissions: [{ why }] });
  });

  it('are one source among those of a repository', () => {
    const files = { 'k8s/web.yaml': manifest('web'), 'incident/all.yaml': yaml };
    expect(planOf(files).chosen.sources).toEqual(['k8s']);
    expect(planOf(files, { sources: ['incident'] }).copy?.nodes).toBe(5);
  });
});

it('refuses the options of a saved run whose copy is damaged', () => {
  expect(() => createCluster({ addons: false, copy: '[{"apiVersion":"v1","kind":"Pod","spec":3}]' })).toThrow(
    /^copy\[0\]: /,
  );
});

it('a dump is read by the rules of the version that its copy will run', () => {
  const files = { 'dump.json': asJson([node(0), ...deployment({ name: '2048', on: [0] })]) };
  expect(planOf(files).omissions).toMatchObject([{ why: 'refused' }]);
  const newer = createCluster({ version: '1.36', ready: false });
  expect(planImport(newer, { name: 'shop', files }, {}).omissions).toEqual([]);
});
