import { expect, it } from 'vitest';
import { withoutUsualGroups } from './usual-groups.ts';

it.each([
  ['pods.metrics.k8s.io nodes.metrics.k8s.io', 'pods.metrics.k8s.io nodes.metrics.k8s.io'],
  ['pods/log deployments/scale.apps secrets.*', 'pods/log deployments/scale secrets'],
  ['deployments.extensions services.serving.knative.dev', 'deployments.extensions services.serving.knative.dev'],
  ['pods deployments pods.apps deployments.apps', 'pods deployments'],
  ['* *.apps *.* /metrics', '* *.apps *.* /metrics'],
])('writes %s as %s', (given, written) => {
  expect(withoutUsualGroups(given.split(' ')).join(' ')).toBe(written);
});
