import { expect, test } from 'vitest';
import { createCluster } from '../../index.ts';

const TEMPLATES = '/api/v1/namespaces/shop/podtemplates';
const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] } };

test('a template is stored as a workload stores one, counts its versions, and goes with its namespace', () => {
  const cluster = createCluster({ workers: 0, addons: false });
  const ask = (method: string, path: string, body?: object, accept = 'application/json') =>
    cluster.request({ method, path, body, headers: { accept } });
  ask('POST', '/api/v1/namespaces', { metadata: { name: 'shop' } });
  expect(ask('POST', TEMPLATES, { metadata: { name: 'web' }, template }).body).toMatchObject({
    metadata: { generation: 1 },
    template: { spec: { restartPolicy: 'Always', containers: [{ imagePullPolicy: 'IfNotPresent' }] } },
  });
  const changed = { ...template, metadata: { labels: { app: 'shop' } } };
  const put = { metadata: { name: 'web' }, template: changed };
  expect(ask('PUT', `${TEMPLATES}/web`, put).body).toMatchObject({ metadata: { generation: 2 } });
  const table = ask('GET', TEMPLATES, undefined, 'application/json;as=Table;v=v1;g=meta.k8s.io').body;
  expect(table).toMatchObject({ rows: [{ cells: ['web', 'c', 'nginx:1.27', 'app=shop'] }] });
  const wrong = { metadata: { name: 'none' }, template: { spec: { containers: [] } } };
  expect(ask('POST', TEMPLATES, wrong).body).toMatchObject({
    message: 'PodTemplate "none" is invalid: template.spec.containers: Required value',
  });

  ask('DELETE', '/api/v1/namespaces/shop');
  cluster.advance(60_000);
  expect(ask('GET', '/api/v1/namespaces/shop').status).toBe(404);
  expect(cluster.list('PodTemplate')).toEqual([]);
});
