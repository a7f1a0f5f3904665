// @module-tag slow

import { describe, expect, it } from 'vitest';
import { type Act, continueFrom, createCluster, perform, restore, type SimulatedCluster } from '../../index.ts';

const workload = (name: string, replicas: number, more = '') => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: main, image: "orrery/${name}:1.0"${more}}]
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80, targetPort: 8080}], type: NodePort}
---`;

const SHOP = `${workload('shop', 3, ', envFrom: [{configMapRef: {name: settings}}], readinessProbe: {httpGet: {port: 8080}}')}${workload('stock', 2)}
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {STOCK_HOST: stock, COLOUR: red}`;

/** A number is a pause in seconds. */
type Step = string | number | Act;

const HARMLESS_ROLLOUT = 'kubectl set env deploy/shop THEME=dark';
const HARMLESS_SCALING = 'kubectl scale deploy/stock --replicas=3';
const BAD_IMAGE = 'kubectl set image deploy/shop main=orrery/shop:9.9';
const patching = (container: object) =>
  `kubectl patch deploy shop -p '${JSON.stringify({ spec: { template: { spec: { containers: [{ name: 'main', ...container }] } } } })}'`;
const fault = (kind: string, target: string, more = {}): Act => ({ act: 'inject', fault: { kind, target, ...more } });

function shopAfter(steps: readonly Step[], options = {}): SimulatedCluster {
  const cluster = createCluster({ seed: 1, ...options });
  cluster.apply(SHOP);
  cluster.advance(30_000);
  cluster.ask({ to: 'Service/default/shop', perSecond: 1, followsCalls: true });
  cluster.advance(5_000);
  for (const step of steps) {
    if (typeof step === 'number') cluster.advance(step * 1_000);
    else if (typeof step === 'string') expect(cluster.run(step).status, step).toBe(0);
    else perform(cluster, step);
  }
  return cluster;
}

describe('the first finding', () => {
  it('has its repair while the pods of another app are on their way to a trouble of their own', {
    tags: 'long',
  }, () => {
    const badPort = `kubectl patch service stock -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`;
    const cluster = shopAfter([badPort, 10, BAD_IMAGE, 0.1]);
    expect(cluster.diagnosis().findings.map(({ harm }) => harm)).toEqual(['users', 'starts']);
    expect(cluster.diagnose()[0]?.repair?.command).toContain('kubectl patch service/stock');
  });

  it('names one field of several, with both values, and its repair keeps the others', { tags: 'long' }, () => {
    const edit = patching({
      env: [{ name: 'GREETING', value: 'hi' }],
      resources: { limits: { cpu: '1', memory: '4Mi' } },
    });
    const cluster = shopAfter([HARMLESS_ROLLOUT, 20, edit, 10, HARMLESS_SCALING, 30]);
    const before = cluster.digest();
    const [first] = cluster.diagnose();
    expect(cluster.digest()).toBe(before);
    const field = 'spec.template.spec.containers[main].resources.limits.memory';
    expect(first?.changes).toMatchObject([{ command: 'kubectl patch', how: 'changed', field, to: '4Mi' }]);
    expect(first?.sentence).toMatch(/^You set resources\.limits\.memory in Deployment shop to 4Mi .*out of memory/);
    expect(first?.sentence).not.toMatch(/GREETING|THEME|cpu|replicas/);
    expect(first?.outlook?.sentence).toBe('Kubernetes will not fix this by itself.');
    for (const act of first?.repair?.acts ?? []) perform(cluster, act);
    cluster.advance(90_000);
    expect(cluster.diagnose()).toEqual([]);
    expect(cluster.run('kubectl get deploy shop -o yaml').text).toMatch(/GREETING/);
  });

  it('blames the edit that a later apply has only repeated', { tags: 'long' }, () => {
    const wrong = SHOP.replace('httpGet: {port: 8080}', 'httpGet: {port: 8081}');
    const cluster = shopAfter([
      { act: 'apply', text: wrong },
      20,
      { act: 'apply', text: wrong.replace('red', 'blue') },
      20,
    ]);
    expect(cluster.diagnose()[0]?.changes).toMatchObject([
      { from: '8080', to: '8081', at: expect.closeTo(35_000, -4) },
    ]);
  });

  it('blames a ConfigMap, and not the rollout that has brought its value into the pods', { tags: 'long' }, () => {
    const edit = `kubectl patch configmap settings -p '{"data":{"STOCK_HOST":"stok","COLOUR":"blue"}}'`;
    const [first] = shopAfter([edit, 10, HARMLESS_ROLLOUT, 40]).diagnose();
    expect(first?.subject).toBe('ConfigMap/default/settings');
    expect(first?.changes).toMatchObject([{ field: 'data.STOCK_HOST', from: 'stock', to: 'stok' }]);
  });

  it('blames a taint, and not the scaling that has run into it', () => {
    const [first] = shopAfter(['kubectl taint nodes --all a=b:NoSchedule', 10, HARMLESS_SCALING, 10]).diagnose();
    expect(first?.changes?.map(({ field }) => field)).toEqual(['spec.taints']);
  });

  it('goes back to the last good value of a field that was set wrongly twice', { tags: 'long' }, () => {
    const [first] = shopAfter([BAD_IMAGE, 10, BAD_IMAGE.replace('9.9', '9.8'), 20]).diagnose();
    expect(first?.changes).toMatchObject([{ from: 'orrery/shop:1.0', to: 'orrery/shop:9.8' }]);
    expect(first?.repair?.command).toBe('kubectl set image deployment/shop main=orrery/shop:1.0');
  });

  it('offers a command for one variable that works when it is typed', { tags: 'long' }, () => {
    const setting = (values: string) => `kubectl set env deploy/shop ${values}`;
    const cluster = shopAfter([setting('STOCK_HOST=stock'), 20, setting('A=1 STOCK_HOST=stok'), 30]);
    const command = cluster.diagnose()[0]?.repair?.command ?? '';
    expect(command).toBe('kubectl set env deployment/shop -c main STOCK_HOST=stock');
    cluster.run(command);
    cluster.advance(60_000);
    expect(cluster.diagnose({ forecast: false })).toEqual([]);
  });

  it('blames a deletion, and can bring the object back', () => {
    const [first] = shopAfter([HARMLESS_SCALING, 10, 'kubectl delete service stock', 40]).diagnose();
    expect(first?.changes).toMatchObject([{ how: 'deleted', object: 'Service/default/stock' }]);
    expect(first?.repair?.acts).toMatchObject([{ act: 'apply' }]);
  });

  it('compares an object that was created again with its predecessor', { tags: 'long' }, () => {
    const steps = ['kubectl delete service stock', 3, 'kubectl expose deploy stock --port 80 --target-port 8081', 40];
    const [first] = shopAfter(steps).diagnose();
    expect(first?.changes).toMatchObject([{ command: 'kubectl expose', how: 'created', to: '8081' }]);
    expect(first?.sentence).toMatch(/^You created Service stock with \S+targetPort set to 8081/);
  });

  it.each([
    [[], /^You created Deployment site with image set to site \(kubectl create\)/],
    [['kubectl set image deploy/site site=site:2', 20], /You changed image in Deployment site from site to site:2/],
  ])('tells nothing of a deleted object as the past of its namesake: %j', { tags: 'long' }, (later, sentence) => {
    const create = 'kubectl create deploy site --image=site';
    const earlier = [create, 10, 'kubectl set image deploy/site site=nginx:1.27', 20, 'kubectl delete deploy site', 5];
    const [first] = shopAfter([...earlier, create, 20, ...later]).diagnose();
    expect(first?.sentence).toMatch(sentence);
    expect(JSON.stringify([first?.sentence, first?.changes])).not.toContain('nginx');
  });

  it('blames the scaling that has removed a pod which another calls by its name', { tags: 'long' }, () => {
    const set = workload('stock', 2)
      .replaceAll('Deployment', 'StatefulSet')
      .replace('replicas:', 'serviceName: db\n  replicas:');
    const headless = set.replace('type: NodePort', 'clusterIP: None').replaceAll(/(name|app): stock/g, '$1: db');
    const caller = "kubectl run caller --image=busybox -- sh -c 'while true; do wget -qO- db-1.db:8080; sleep 1; done'";
    const steps: Step[] = [{ act: 'apply', text: headless }, 30, caller, 20, 'kubectl scale sts/db --replicas=1', 60];
    expect(shopAfter(steps).diagnose()[0]?.sentence).toMatch(
      /replicas in StatefulSet db from 2 to 1.*No pod has the name db-1/,
    );
  });

  it('blames a delay that keeps a probe from beginning', { tags: 'long' }, () => {
    const [first] = shopAfter([patching({ readinessProbe: { initialDelaySeconds: 5000 } }), 20]).diagnose();
    expect(first?.sentence).toMatch(/^You set readinessProbe.initialDelaySeconds .* has initialDelaySeconds: 5000/);
  });

  it('blames nothing for what was broken from its first apply', () => {
    const findings = shopAfter([
      HARMLESS_SCALING,
      10,
      'kubectl create deploy till --image=orrery/shop:9.9',
      20,
    ]).diagnose();
    expect(findings.map(({ changes, subject }) => [subject, changes])).toEqual([
      ['Deployment/default/till', undefined],
    ]);
  });
});

describe('two causes', () => {
  const symptomsOf = (cluster: SimulatedCluster) =>
    cluster.diagnose().map(({ subject, symptoms }) => [subject, symptoms.map(({ sentence }) => sentence)]);

  it('a dead node takes the ready pod, and a bad image holds up the rollout', () => {
    expect(symptomsOf(shopAfter([BAD_IMAGE, 20, fault('node-power-off', 'kind-worker'), 70]))).toEqual([
      ['Node//kind-worker', expect.arrayContaining(['shop has 2 of 3 pods ready'])],
      ['Deployment/default/shop', ['shop cannot finish its rollout']],
    ]);
  });

  it('a dead node that takes pods of one app comes before the stuck rollout of another', { tags: 'long' }, () => {
    const cluster = createCluster({ seed: 1, profile: 'ha' });
    const apart = workload('cart', 1).replace(
      'containers:',
      'nodeSelector: {kubernetes.io/hostname: kind-worker2}\n      containers:',
    );
    cluster.apply(apart.replace('orrery/cart', 'orrery/shop') + workload('shop', 3));
    cluster.advance(30_000);
    cluster.run('kubectl set image deploy/cart main=orrery/shop:9.9');
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    cluster.advance(70_000);
    expect(cluster.diagnose({ forecast: false }).map(({ subject }) => subject)).toEqual([
      'Node//kind-worker',
      'Deployment/default/cart',
    ]);
  });

  it('without a controller manager no pod exists that would need the scheduler', () => {
    const stops = ['scheduler', 'controller-manager'].map((one) => fault('component-crash', one, { stay: true }));
    expect(symptomsOf(shopAfter([...stops, 20, 'kubectl scale deploy/shop --replicas=5', 5]))).toEqual([
      ['controller-manager@kind-control-plane', ['shop has 3 of 5 pods ready']],
      ['scheduler@kind-control-plane', []],
    ]);
  });

  it('a mistake that another one hides is a finding of its own, without symptoms', () => {
    const findings = shopAfter([BAD_IMAGE, 20, patching({ readinessProbe: { httpGet: { port: 1 } } }), 30]).diagnose();
    expect(findings.map(({ changes, symptoms }) => [changes?.map(({ to }) => to), symptoms.length])).toEqual([
      [['orrery/shop:9.9'], 1],
      [['1'], 0],
    ]);
  });

  it('an address that no pod has yet does no harm, although it is in the template', { tags: 'long' }, () => {
    const steps = [BAD_IMAGE, 20, 'kubectl set env deploy/shop STOCK_HOST=stock:81', 20];
    expect(symptomsOf(shopAfter(steps)).flatMap(([, symptoms]) => symptoms)).toEqual([
      'shop cannot finish its rollout',
    ]);
  });

  it('a fault hides a mistake, which comes after it', () => {
    const steps = [fault('component-crash', 'scheduler', { stay: true }), 20, BAD_IMAGE, 20];
    const [first, second] = shopAfter(steps).diagnose();
    expect(first).toMatchObject({
      subject: 'scheduler@kind-control-plane',
      symptoms: [{ of: 'Deployment/default/shop' }],
    });
    expect(second?.sentence).toMatch(/to orrery\/shop:9\.9 .*no effect yet/);
  });

  it('a quota and more replicas are both named if either alone would fit', { tags: 'long' }, () => {
    const quota = [
      'kubectl create quota room --hard=pods=20',
      10,
      `kubectl patch quota room -p '{"spec":{"hard":{"pods":"7"}}}'`,
    ];
    const [first] = shopAfter([...quota, 10, 'kubectl scale deploy/shop --replicas=7', 20]).diagnose();
    expect(first?.changes?.map(({ field }) => field)).toEqual(['spec.hard.pods', 'spec.replicas']);
  });

  it('both lost members of etcd are named, and reads fail too', { tags: 'long' }, () => {
    const cluster = createCluster({ seed: 1, profile: 'ha' });
    for (const target of ['kind-control-plane2', 'kind-control-plane3'])
      cluster.inject({ kind: 'node-power-off', target });
    cluster.advance(30_000);
    expect(cluster.diagnose({ forecast: false })[0]?.sentence).toMatch(
      /quorum.*kind-control-plane2, kind-control-plane3.*read or changed/,
    );
  });
});

it('keeps the past through a moment, and falls back on the rules after a snapshot or without a forecast', () => {
  const cluster = shopAfter([BAD_IMAGE, 20]);
  expect(continueFrom(cluster.moment()).diagnose()[0]?.changes).toHaveLength(1);
  for (const [first] of [restore(cluster.snapshot()).diagnose(), cluster.diagnose({ forecast: false })])
    expect(first?.sentence).toMatch(/^Deployment shop uses the image orrery\/shop:9\.9/);
});

it('keeps the time limit of an outlook while a fault is still to end', () => {
  const [first] = shopAfter([fault('component-crash', 'scheduler', { forMs: 3_600_000 }), 20]).diagnose();
  expect(first?.outlook?.sentence).toBe('Kubernetes will not fix this by itself in the next 10 min.');
});

it('says that a large cluster has no experiments', { tags: 'long' }, () => {
  const [first] = shopAfter([BAD_IMAGE, 20], { workers: 70 }).diagnose();
  expect(first?.changes).toBeUndefined();
  expect(first?.sentence).toMatch(/too large for the experiments/);
});
