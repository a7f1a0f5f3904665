import { expect, it } from 'vitest';
import { typist } from '../../engine/testing/typist.ts';
import { endingOf } from './ending.ts';

it('leaves out the ConfigMap of the bundled ingress-nginx, which older runs lack', () => {
  const { cluster, run } = typist();
  run('kubectl apply -f ~/examples/install/ingress-nginx.yaml; sleep 1');
  const ending = endingOf(cluster).ConfigMap;
  expect(run('kubectl -n ingress-nginx delete configmap ingress-nginx-controller')).toContain('deleted');
  expect(endingOf(cluster).ConfigMap).toBe(ending);
});
