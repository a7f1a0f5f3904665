import { expect, it } from 'vitest';
import { filesOf, stepAfter, stepOf, wayTo } from './project.ts';

const KIND = 'kind://docker/kind/kind-worker';

it.each([
  [{}, KIND, 'kind load docker-image hello:1'],
  [{}, 'kind://docker/lab/lab-worker', 'kind load docker-image hello:1 --name lab'],
  [{ 'minikube.k8s.io/name': 'minikube' }, KIND, 'minikube image load hello:1'],
  [{ 'minikube.k8s.io/name': 'lab' }, KIND, 'minikube image load hello:1 -p lab'],
  [{}, 'aws:///zone/i-1', 'docker push registry.example.com/hello:1'],
])('brings the image to a node with the labels %j and the provider %s', (labels, providerID, line) => {
  const way = wayTo([{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'node', labels }, spec: { providerID } }]);
  const project = { name: 'hello', host: '172.18.0.2', nodePort: 30080, way };
  const image = /\S*hello:1/.exec(line)?.[0];
  expect(stepOf(project, 1).line).toBe(line);
  expect(stepOf(project, 0).line).toContain(`-t ${image} `);
  expect(filesOf(project).at(-1)?.text).toContain(`image: ${image}\n`);
});

const FIRST_ROUND = [
  'docker build -t hello:1 /home/you/hello',
  'kind load docker-image hello:1',
  'kubectl apply -f /home/you/hello/app.yaml',
  'kubectl rollout status deploy/hello',
];

it.each([
  ['nothing', [], 0],
  ['a whole round', FIRST_ROUND, 4],
  ['other commands', ['kubectl apply -f web.yaml', 'kubectl get deploy/hello', 'ls hello'], 0],
  ['the offered command with other paths', [...FIRST_ROUND.slice(0, 2), 'kubectl apply -f app.yaml'], 3],
  ['the same build twice', [...FIRST_ROUND, 'docker build -t hello:2 .', 'docker build -t hello:2 .'], 5],
  ['a second look at the rollout', [...FIRST_ROUND, 'kubectl rollout status deploy/hello'], 4],
  ['a later version, whose earlier commands are forgotten', ['kubectl set image deploy/hello app=hello:9'], 35],
])('offers the step that follows %s', (_what, commands, step) => {
  const project = {
    name: 'hello',
    host: '172.18.0.2',
    nodePort: 30080,
    way: { tool: 'kind', cluster: 'kind' },
  } as const;
  expect(stepAfter(project, commands)).toBe(step);
});
