import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { type CreateForm, databaseManifest, deploymentManifest, errorsIn, serviceManifest } from './manifests.ts';

const FORM: CreateForm = { name: 'shop', image: 'nginx:1.27', replicas: '2', port: '80', type: 'NodePort' };

function answers(...manifests: string[]) {
  const cluster = createCluster({ seed: 1 });
  for (const manifest of manifests)
    expect(cluster.apply(manifest).filter(({ verb }) => verb !== 'created')).toEqual([]);
  cluster.advance(90_000);
  const [name] = cluster.list('Deployment', 'default').map(({ metadata }) => metadata.name);
  cluster.ask({ to: `Service/default/${name}`, perSecond: 5, times: 5 });
  cluster.advance(5_000);
  return { answered: cluster.users()[0]?.total.answered, pods: cluster.run('kubectl get pods --no-headers').text };
}

it('a Deployment and its Service answer requests', () => {
  const backend = { name: 'shop', namespace: 'default', selector: { app: 'shop' }, targetPort: 80 };
  const { answered, pods } = answers(deploymentManifest(FORM), serviceManifest({ ...FORM, port: '8080' }, backend));
  expect([answered, pods.match(/1\/1 +Running/g)?.length]).toEqual([5, 2]);
});

it('the app with a database comes up, also with the longest name', () => {
  const { answered, pods } = answers(databaseManifest({ ...FORM, name: 'n'.repeat(40) }));
  expect([answered, pods.match(/1\/1 +Running/g)?.length]).toEqual([5, 3]);
});

it('each wrong field gets its own sentence', () => {
  expect(errorsIn(FORM)).toEqual({});
  const errors = errorsIn({ ...FORM, name: 'My App', image: '', replicas: '-1', port: '70000' });
  expect(Object.keys(errors)).toEqual(['name', 'image', 'replicas', 'port']);
});
