import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { type CreateForm, errorsIn, manifestOf } from './form.ts';

const FORM: CreateForm = { name: 'shop', image: 'nginx:1.27', replicas: '2', port: '80' };

it('the form makes a Deployment that comes up, also with the longest name', () => {
  const cluster = createCluster({ seed: 1 });
  const results = cluster.apply(manifestOf({ ...FORM, name: 'n'.repeat(40) }));
  expect(results.map(({ verb }) => verb)).toEqual(['created']);
  cluster.advance(60_000);
  expect(cluster.run('kubectl get pods --no-headers').text.match(/1\/1 +Running/g)).toHaveLength(2);
});

it('each wrong field gets its own sentence', () => {
  expect(errorsIn(FORM)).toEqual({});
  const errors = errorsIn({ name: 'My App', image: '', replicas: '-1', port: '70000' });
  expect(Object.keys(errors)).toEqual(['name', 'image', 'replicas', 'port']);
});
