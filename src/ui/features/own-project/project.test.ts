import { expect, it } from 'vitest';
import { filesOf, stepOf, wayTo } from './project.ts';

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
