import { expect, it } from 'vitest';
import { neededBy, reads, sourceOf } from './needed-files.ts';

it.each([
  ['kubectl apply -f web.yaml', 'web.yaml', true],
  ['kubectl create configmap app --from-file=conf/app.ini', 'conf/app.ini', true],
  ['helm install web ./chart --values=web.yaml', 'web.yaml', true],
  ['kubectl apply -n shop -f k8s/', 'k8s/web.yaml', true],
  ['kubectl apply -k .', 'kustomization.yaml', true],
  ['kubectl apply -f my-web.yaml', 'web.yaml', false],
  ['kubectl apply -f k8s/', 'web.yaml', false],
  ['kubectl apply -f -', 'web.yaml', false],
  ['kubectl apply -f https://example.org/web.yaml', 'web.yaml', false],
  ['kubectl get deploy web -o yaml > web.yaml', 'web.yaml', false],
  ['docker build -t web .', 'public/index.html', true],
  ['docker build --no-cache ./app/ -t web', 'app/Dockerfile', true],
  ['docker build -t web app', 'web/Dockerfile', false],
  ['docker build -t web .', 'web.yaml', false],
  ['vi web.yaml', 'web.yaml', false],
])('%s reads %s: %s', (text, path, isRead) => {
  expect(reads({ text }, path)).toBe(isRead);
});

it('a command needs the nearest block of each file that it reads', () => {
  const above = ['web.yaml', 'db.yaml', 'web.yaml'].map((name, i) => ({
    id: `${i}`,
    offer: { is: 'file', name, text: `v${i}` } as const,
  }));
  expect(neededBy([{ text: 'kubectl apply -f web.yaml', line: 0 }], above)).toEqual([
    { id: '2', path: 'web.yaml', text: 'v2', isUpdate: true },
  ]);
});

it('an excerpt is from the file that the page names, or that clearly has its keys', () => {
  const files = new Map([
    ['a/web.yaml', 'spec:\n  replicas: 2\n'],
    ['b/web.yaml', 'spec:\n  replicas: 3\n'],
    ['service.yaml', 'spec:\n  type: ClusterIP\n'],
    ['service.yaml.bak', 'spec:\n  type: ClusterIP\n'],
  ]);
  const found = (text: string, of?: string, directory = ''): unknown =>
    sourceOf({ is: 'excerpt', text, of }, files, directory);
  expect(found('replicas: 5', 'web.yaml', 'b')).toBe('b/web.yaml');
  expect(found('spec:\n  type: NodePort')).toBe('service.yaml');
  expect(found('ports: []', 'k8s/service.yaml')).toBe('service.yaml');
  expect([found('replicas: 5'), found('replicas: 5', 'db.yaml'), found('rules: []')]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
