// @module-tag slow

/** Causes that the random apps of known-causes.test.ts do not have. */
import { expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import type { ClusterOptions } from '../../../model/cluster.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';

const deployment = (pod: object, replicas = 1, name = 'web'): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: 'main', image: 'nginx' }], ...pod },
    },
  },
});

function running(manifest: object, options: ClusterOptions = {}): SimulatedCluster {
  const cluster = createCluster({ seed: 1, ...options });
  cluster.apply(manifest);
  cluster.advance(40_000);
  return cluster;
}

const sentencesOf = (cluster: SimulatedCluster): string[] =>
  cluster.diagnose({ forecast: false }).map(({ sentence }) => sentence);

it('names the liveness probe that kills a container, at every moment of the loop', () => {
  const livenessProbe = { httpGet: { path: '/healthz', port: 80 } };
  const cluster = running(deployment({ containers: [{ name: 'main', image: 'nginx:1.27', livenessProbe }] }));
  for (let look = 0; look < 40; look++) {
    cluster.advance(7_000);
    expect(sentencesOf(cluster), `after ${cluster.now} ms`).toEqual([
      expect.stringMatching(/liveness probe.*\/healthz/),
    ]);
  }
});

it.each([
  ['a scheduler that does not exist', { schedulerName: 'custom' }, /schedulerName custom/],
  ['a node that does not exist', { nodeName: 'kind-worker9' }, /node kind-worker9, which does not exist/],
  [
    'a hook that fails',
    { containers: [{ name: 'main', image: 'nginx', lifecycle: { postStart: { exec: { command: ['false'] } } } }] },
    /hook/i,
  ],
])('names %s', (_, pod, sentence) => {
  expect(sentencesOf(running(deployment(pod)))).toEqual([expect.stringMatching(sentence)]);
});

it.each([
  ['a pod that keeps the name of a member', 'kubectl label pod db-0 app=other --overwrite', /cannot create db-0/],
  ['rules that somebody has flushed', 'docker exec kind-worker iptables -t nat -F KUBE-SERVICES', /has been edited/],
  [
    'a deleted kube-proxy, once for all nodes',
    'kubectl delete daemonset kube-proxy -n kube-system',
    /^kube-proxy is not/,
  ],
])('names %s', (_, command, sentence) => {
  const service = { selector: { app: 'db' }, ports: [{ port: 80 }] };
  const set = { ...deployment({}, 1, 'db'), kind: 'StatefulSet' };
  const cluster = running([set, { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db' }, spec: service }]);
  cluster.ask({ to: 'Service/default/db', from: 'kind-worker' });
  cluster.run(command);
  cluster.advance(15_000);
  expect(sentencesOf(cluster)).toEqual([expect.stringMatching(sentence)]);
});

it('names the version that serves a kind, until the refusal is dismissed', () => {
  const cluster = running({ ...deployment({}), apiVersion: 'extensions/v1beta1' });
  expect(sentencesOf(cluster)).toEqual([expect.stringMatching(/extensions\/v1beta1.* as apps\/v1\.$/)]);
  expect(cluster.diagnose({ dismissedAt: cluster.now })).toEqual([]);
});

it('says that a toleration keeps pods on a dead node', () => {
  const cluster = running(deployment({ tolerations: [{ operator: 'Exists' }] }, 4));
  cluster.run('docker stop kind-worker');
  cluster.advance(900_000);
  expect(cluster.diagnose()).toMatchObject([
    { sentence: expect.stringContaining('tolerate'), outlook: { heals: 'no' } },
  ]);
});

it('names a budget that can never allow an eviction, once its node is cordoned', () => {
  const cluster = running(deployment({}), { workers: 1 });
  cluster.run('kubectl create poddisruptionbudget keep --selector=app=web --min-available=1');
  cluster.advance(5_000);
  expect(sentencesOf(cluster)).toEqual([]);
  cluster.run('kubectl cordon kind-worker');
  expect(sentencesOf(cluster)).toEqual([expect.stringMatching(/keep has minAvailable: 1.*kind-worker/)]);
});

it('says when a fault ends by itself', () => {
  const cluster = running(deployment({}, 3));
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker', forMs: 100_000 });
  const [{ outlook, repair } = {}] = cluster.diagnose();
  expect(repair).toBeUndefined();
  expect(outlook?.heals).toBe('fully');
  cluster.advanceTo(outlook?.heals === 'fully' ? outlook.at - 15_000 : 0);
  expect(sentencesOf(cluster)).not.toEqual([]);
  cluster.advance(15_000);
  expect(sentencesOf(cluster)).toEqual([]);
});

it('blames the machine of the control plane once, and not each of its components', () => {
  const cluster = running(deployment({}, 3));
  cluster.inject({ kind: 'node-power-off', target: 'kind-control-plane' });
  cluster.advance(120_000);
  expect(sentencesOf(cluster)).toEqual([
    expect.stringMatching(/^kind-control-plane has no power\. Nothing can be read or changed/),
  ]);
});

it('makes one finding of a zone', () => {
  const cluster = running(deployment({}, 6), { profile: 'cloud', zones: ['a', 'b', 'c'], workers: 6 });
  cluster.advance(60_000);
  expect(sentencesOf(cluster)).toEqual([]);
  const zone = cluster.list('Node').at(-1)?.metadata.labels?.['topology.kubernetes.io/zone'];
  cluster.inject({ kind: 'zone-outage', target: zone });
  cluster.advance(90_000);
  expect(cluster.diagnose({ forecast: false }).map(({ subject }) => subject)).toEqual([`zone/${zone}`]);
});

it('blames a crash for the requests that it has cost, although the container runs again', () => {
  const cluster = running(deployment({}));
  cluster.run('kubectl expose deployment web --port=80 --type=NodePort');
  cluster.ask({ to: 'Service/default/web', perSecond: 20 });
  cluster.advance(5_000);
  cluster.inject({ kind: 'container-crash', target: `default/${cluster.list('Pod', 'default')[0]?.metadata.name}` });
  const said = new Set<string>();
  for (let look = 0; look < 20; look++) {
    cluster.advance(1_000);
    for (const { fact } of cluster.diagnose({ forecast: false })) said.add(fact.say);
  }
  expect([...said]).toEqual(['container-exits']);
  expect(sentencesOf(cluster)).toEqual([]);
});

it('names a volume whose node is gone', () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const cluster = running([
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec },
    deployment({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
  ]);
  const { nodeName } = (cluster.list('Pod', 'default')[0] as Pod).spec;
  cluster.run(`kubectl delete node ${nodeName}`);
  cluster.advance(120_000);
  expect(sentencesOf(cluster)).toEqual([expect.stringMatching(`claim data .*${nodeName}.* no such node`)]);
});

it('says so when it does not know why requests fail', () => {
  const cluster = running(deployment({}));
  cluster.run('kubectl expose deployment web --port=80 --type=NodePort');
  cluster.advance(5_000);
  cluster.ask({ to: 'Service/default/web/no-such-page', perSecond: 5 });
  cluster.advance(5_000);
  expect(cluster.diagnose({ forecast: false })).toMatchObject([
    { isUnknown: true, sentence: 'web answers requests with the status 404. Orrery cannot tell why.' },
  ]);
});

it('finds nothing wrong once a single restart has cured what a liveness probe had found', () => {
  const livenessProbe = { httpGet: { path: '/50x.html', port: 80 }, periodSeconds: 1 };
  const cluster = running(deployment({ containers: [{ name: 'main', image: 'nginx:1.27', livenessProbe }] }));
  const status = () => (cluster.list('Pod', 'default') as Pod[])[0]?.status?.containerStatuses?.[0];
  cluster.run('kubectl exec deployment/web -- rm /usr/share/nginx/html/50x.html');
  cluster.runUntil(() => status()?.restartCount === 1 && status()?.ready === true, 20_000);
  expect(status()?.restartCount).toBe(1);
  for (let look = 0; look < 20; look++) {
    expect(sentencesOf(cluster), `after ${cluster.now} ms`).toEqual([]);
    cluster.advance(1_000);
  }
});

it('says that an app keeps restarting only from the second restart on', () => {
  const livenessProbe = { httpGet: { path: '/healthz', port: 80 } };
  const cluster = running(deployment({ containers: [{ name: 'main', image: 'nginx:1.27', livenessProbe }] }));
  const symptom = () => cluster.diagnosis().findings[0]?.symptoms[0]?.fact;
  expect(symptom()).toEqual({ say: 'app-restarts', app: 'web', isOnce: true });
  cluster.advance(30_000);
  expect(symptom()).toEqual({ say: 'app-restarts', app: 'web' });
});

it('marks the repair of a bad rollout as a rollback', () => {
  const cluster = running(deployment({ containers: [{ name: 'main', image: 'nginx:1.27' }] }));
  cluster.run('kubectl set image deployment/web main=nginx:1.72');
  cluster.advance(30_000);
  expect(cluster.diagnose()[0]?.repair).toMatchObject({
    command: 'kubectl rollout undo deployment/web',
    isRollback: true,
  });
});

it('says that there is no cluster after it has been deleted', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.run('kind delete cluster');
  expect(sentencesOf(cluster)).toEqual([expect.stringMatching(/^There is no cluster/)]);
});
