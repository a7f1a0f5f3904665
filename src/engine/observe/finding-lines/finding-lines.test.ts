// @module-tag slow
import { expect, it } from 'vitest';
import type { FindingLine, LinesAsked } from '../../../model/protocol/finding-lines.ts';
import { perform, type SimulatedCluster } from '../../cluster.ts';
import { createCluster } from '../../index.ts';

const APP = `# The shop's front page.
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web # as below
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: main
        image: "nginx:1.27"
        resources:
          requests:
            cpu: 0.1
`;
const MISSPELT = APP.replace('app: web #', 'app: wep #');

function apply<Cluster extends SimulatedCluster>(cluster: Cluster, text: string): Cluster {
  perform(cluster, { act: 'apply', text, path: 'app.yaml' });
  cluster.advanceTo(cluster.now + 60_000);
  return cluster;
}

function linesIn(cluster: SimulatedCluster, more: Partial<LinesAsked> = {}): FindingLine[] {
  const work = cluster.prognoses();
  let step = work.next();
  while (!step.done) step = work.next();
  const repairs = Object.fromEntries(step.value.flatMap(({ id, repair }) => (repair ? [[id, repair]] : [])));
  return cluster.findingLines({ findings: cluster.diagnosis().findings, repairs, open: [], drafts: {}, ...more });
}

it('marks a misspelt selector and the label that it means, and corrects only that word', () => {
  const cluster = apply(createCluster(), MISSPELT);
  expect(linesIn(cluster)).toMatchObject([
    { path: 'app.yaml', line: 8, note: 'matchesNoPod', correction: { line: 8, text: APP } },
    { path: 'app.yaml', line: 23, note: 'hasLabel', count: 2 },
  ]);
  expect(apply(cluster, APP).diagnosis().findings).toEqual([]);
});

it('finds the file that kubectl has applied among others with the same objects, and its namespace', () => {
  const cluster = createCluster();
  perform(cluster, { act: 'saveFile', path: 'a.yaml', text: MISSPELT.replace('port: 80', 'port: 81') });
  perform(cluster, { act: 'saveFile', path: 'k8s/b.yaml', text: MISSPELT });
  cluster.run('kubectl create namespace shop; cd k8s; kubectl apply -n shop -f .');
  cluster.advanceTo(cluster.now + 60_000);
  expect(linesIn(cluster, { open: ['a.yaml'] })[0]).toMatchObject({
    path: 'k8s/b.yaml',
    line: 8,
    correction: { text: APP, namespace: 'shop' },
  });
});

it('marks the line in a resource of a kustomization, and leaves the repair to the cluster', () => {
  const cluster = createCluster();
  const files = {
    'base/app.yaml': MISSPELT,
    'base/kustomization.yaml': 'resources: [./app.yaml]',
    'old/app.yaml': MISSPELT,
    'prod/kustomization.yaml': 'resources: [../base]\ncommonAnnotations: { stage: prod }',
  };
  for (const [path, text] of Object.entries(files)) perform(cluster, { act: 'saveFile', path, text });
  cluster.run('kubectl apply -k prod');
  cluster.advanceTo(cluster.now + 60_000);
  const [line] = linesIn(cluster);
  expect(line).toMatchObject({ path: 'base/app.yaml', line: 8, note: 'matchesNoPod' });
  expect(line?.correction).toBeUndefined();
  perform(cluster, { act: 'saveFile', path: 'old/kustomization.yaml', text: 'resources: [app.yaml]' });
  cluster.advanceTo(cluster.now + 1_000);
  expect(linesIn(cluster)).toEqual([]);
});

it('follows the line in a draft until it is corrected, and never offers to apply a draft', () => {
  const cluster = apply(createCluster(), MISSPELT);
  const [moved] = linesIn(cluster, { drafts: { 'app.yaml': `# private\n${MISSPELT}` } });
  expect(moved).toMatchObject({ line: 9, note: 'matchesNoPod' });
  expect(moved?.correction).toBeUndefined();
  expect(linesIn(cluster, { drafts: { 'app.yaml': APP } })).toEqual([]);
});

it('corrects the image of a rollout that the file has broken', () => {
  const cluster = apply(apply(createCluster(), APP), APP.replace('nginx:1.27', 'ngnix:1.27'));
  expect(linesIn(cluster)).toMatchObject([{ line: 27, note: 'notPulled', correction: { line: 27, text: APP } }]);
});

it('does not blame the file for what a command has broken', () => {
  const cluster = apply(createCluster(), APP);
  cluster.run('kubectl set image deployment/web main=ngnix:1.27');
  cluster.advanceTo(cluster.now + 60_000);
  expect(cluster.diagnosis().findings).not.toEqual([]);
  expect(linesIn(cluster, { open: ['app.yaml'] })).toEqual([]);
});

it.each([
  ['cpu: 0.1', 'cpu: 64', 30, 'fitsNoNode'],
  ['replicas: 2', 'replicas: 0', 17, 'noPods'],
  ['      containers:', '      nodeSelector: { disk: ssd }\n      containers:', 25, 'matchesNoNode'],
  [
    '        resources:',
    '        envFrom:\n        - configMapRef:\n            name: gone\n        resources:',
    30,
    'notFound',
  ],
  ['        resources:', '        readinessProbe: { tcpSocket: { port: 81 } }\n        resources:', 28, 'probeFails'],
  ['        resources:', '        command: [sh, -c, exit 1]\n        resources:', 28, 'exits'],
  ['port: 80', 'port: 80\n    targetPort: 8080', 11, 'portClosed'],
])('in place of %j, marks %j', (right, wrong, line, note) => {
  expect(linesIn(apply(createCluster(), APP.replace(right, wrong)))).toMatchObject([{ line, note }]);
});
