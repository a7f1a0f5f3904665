import { expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const KUBERC = JSON.stringify({
  apiVersion: 'kubectl.config.k8s.io/v1beta1',
  kind: 'Preference',
  aliases: [{ name: 'await', command: 'wait', options: [{ name: 'for', default: 'create' }] }],
  defaults: [{ command: 'get', options: [{ name: 'output', default: 'name' }] }],
});

const { cluster, run } = typist({ version: '1.35' });
run(`echo '${KUBERC}' > ~/.kube/kuberc`);

it('kubectl 1.35 applies a kuberc file', () => {
  expect(run('kubectl get ns default')).toBe('namespace/default');
  expect(run('KUBERC=off kubectl get ns default')).toMatch(/^NAME/);
  expect(run('kubectl get ns --kuberc=missing')).toContain('no such file');
});

it('a copy of the cluster goes on with an alias whose file has been removed', () => {
  cluster.run('(sleep 1; rm ~/.kube/kuberc) & kubectl await cm later', { maxMs: 3000 });
  for (const one of [cluster, cluster.fork()]) {
    one.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'later' } });
    one.advance(2000);
    expect(one.terminal('1').text).toContain('configmap/later condition met');
  }
});
