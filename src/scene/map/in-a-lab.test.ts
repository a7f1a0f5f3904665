import { expect, it } from 'vitest';
import { createCluster, perform } from '../../engine/index.ts';
import { sceneOf, type WatchedCluster, watchCluster } from '../../headless/scene.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { flawsOf, textOf } from '../../testing/scenes/flaws.ts';
import { labStaging } from '../../ui/lessons/guide/in-frame.ts';
import { BAD } from '../kit/colours.ts';
import { creationStageOf } from '../kit/creation.ts';
import type { Scene } from '../kit/scene.ts';

const focus = { staging: labStaging(false) };
const mapOf = (watched: WatchedCluster, width = 720): Promise<Scene> =>
  sceneOf(watched, { view: 'map', focus, size: { width, height: 430 } });
const idsIn = ({ boxes }: Scene): string[] => boxes.map(({ id }) => id);
const METRICS = 'kubectl create deployment metrics --image=nginx -n kube-system --save-config';
const PLANE = ['apiserver', 'etcd', 'controller-manager', 'scheduler'];

function typing(line: string): WatchedCluster {
  const watched = watchCluster(createCluster({ seed: 1 }));
  perform(watched.cluster, { act: 'type', terminal: '1', text: `${line}\n` });
  return watched;
}

it('shows the control plane until the reader has a workload', async () => {
  const watched = watchCluster(createCluster({ seed: 1 }));
  for (const width of [720, 390]) {
    const scene = await mapOf(watched, width);
    expect(idsIn(scene)).toEqual(expect.arrayContaining(PLANE));
    expect(flawsOf(scene)).toEqual([]);
  }
  expect(creationStageOf(watched.state)).toBeUndefined();
  perform(watched.cluster, { act: 'type', terminal: '1', text: 'kubectl create deployment web --image=nginx\n' });
  watched.cluster.advance(1_000);
  expect(idsIn(await mapOf(watched))).not.toContain('apiserver');
});

it('folds the namespaces of add-ons below the reader’s rows, until the reader opens them', async () => {
  const watched = typing(`kubectl apply -f examples/install/ingress-nginx.yaml; ${METRICS}`);
  watched.cluster.advance(30_000);
  expect(idsIn(await mapOf(watched))).toEqual(expect.arrayContaining(PLANE));
  const app = 'kubectl create ns shop; kubectl create deployment web --image=nginx -n shop\n';
  perform(watched.cluster, { act: 'type', terminal: '1', text: app });
  watched.cluster.advance(10_000);
  const rowsIn = (scene: Scene): string[] => idsIn(scene).filter((id) => /^(band|Deployment)\//.test(id));
  const scene = await mapOf(watched);
  expect(flawsOf(scene)).toEqual([]);
  expect(rowsIn(scene)).toEqual(['Deployment/shop/web', 'band/ingress-nginx/0', 'band/kube-system/0']);
  expect(idsIn(scene)).not.toContain('node/kind-control-plane');
  const narrow = await mapOf(watched, 390);
  expect([flawsOf(narrow), idsIn(narrow).filter((id) => id.startsWith('count/'))]).toEqual([[], []]);
  const choices = { 'band/kube-system/0': 'open' };
  const opened = await sceneOf(watched, { view: 'map', focus: { ...focus, choices }, size: scene });
  expect(rowsIn(opened)).toContain('Deployment/kube-system/metrics');
});

it('counts the cluster’s own pods in the line of kube-system, and no add-on among the reader’s workloads', async () => {
  const watched = typing(
    `kubectl apply -f examples/install/ingress-nginx.yaml; kubectl create deployment web --image=nginx; ${METRICS}`,
  );
  const { cluster } = watched;
  cluster.advance(60_000);
  expect(cluster.diagnosis().apps).toBe(1);
  const { boxes } = await mapOf(watched);
  const pods = cluster.list('Pod', 'kube-system') as Pod[];
  for (const node of ['kind-worker', 'kind-worker2']) {
    const counts = boxes.filter(({ id }) => id.startsWith('count/') && id.includes('kube-system') && id.endsWith(node));
    expect(textOf(counts)).toBe(`${pods.filter(({ spec }) => spec.nodeName === node).length} pods`);
  }
});

it.each([
  [['k3d-workshop-server-0', 'k3d-workshop-agent-0', 'k3d-workshop-agent-1'], /(?<!-)agent-0.*(?<!-)agent-1/],
  [['node-1', 'node-2', 'node-3'], /node-2.*node-3/],
])('tells the nodes %j apart', async (names, shown) => {
  const machines = names.map((name, i) => ({ name, role: i === 0 ? 'control-plane' : 'worker' }) as const);
  const watched = watchCluster(createCluster({ seed: 1, machines }));
  const { boxes } = await mapOf(watched, 390);
  expect(textOf(boxes.filter(({ id }) => id.startsWith('node/')))).toMatch(shown);
});

it.each(['kind create cluster', 'minikube start --nodes 2'])(
  'shows %s coming up, with nothing in red',
  async (line) => {
    const watched = typing(line);
    const stages: unknown[] = [];
    for (let i = 0; i < 60; i++) {
      watched.cluster.advance(200);
      const scene = await mapOf(watched);
      const stage = creationStageOf(watched.state);
      if (stage !== stages.at(-1)) stages.push(stage);
      expect(idsIn(scene)).toEqual(expect.arrayContaining(PLANE));
      expect(JSON.stringify(scene.boxes), `${stage} at ${i}`).not.toContain(`"${BAD}"`);
    }
    expect(stages).toEqual(['machines', 'controlPlane', 'nodes', 'dns', undefined]);
  },
);

it('leaves a cluster that never comes up to the diagnosis', () => {
  const config = 'kind: Cluster\\napiVersion: kind.x-k8s.io/v1alpha4\\nnetworking: {disableDefaultCNI: true}';
  const { cluster, state } = typing(`printf '${config}' > c.yaml; kind create cluster --config c.yaml`);
  const stageAfter = (ms: number): unknown => {
    cluster.advance(ms);
    cluster.publish();
    return creationStageOf(state);
  };
  expect([stageAfter(40_000), stageAfter(50_000)]).toEqual(['nodes', undefined]);
});
