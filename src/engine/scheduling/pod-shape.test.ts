import { expect, test } from 'vitest';
import type { Pod, PodSpec } from '../../model/api/generated/types.ts';
import { affinityTo } from '../components/controllers/daemonset/placement.ts';
import { PodShapes } from './pod-shape.ts';

const container = { name: 'c', image: 'nginx' };
const term = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'web' } } };
const replica = (spec: Partial<PodSpec> = {}, metadata: object = {}): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'p', namespace: 'default', labels: { app: 'web' }, ...metadata },
  spec: { containers: [container], ...spec },
});

test.each<[string, Pod]>([
  ['namespace', replica({}, { namespace: 'other' })],
  ['labels', replica({}, { labels: { app: 'db' } })],
  ['image', replica({ containers: [{ ...container, image: 'redis' }] })],
  ['requests', replica({ containers: [{ ...container, resources: { requests: { cpu: '1' } } }] })],
  ['host ports', replica({ containers: [{ ...container, ports: [{ containerPort: 80, hostPort: 80 }] }] })],
  ['init containers', replica({ initContainers: [container] })],
  ['tolerations', replica({ tolerations: [{ operator: 'Exists' }] })],
  ['node selector', replica({ nodeSelector: { disk: 'ssd' } })],
  ['node affinity', replica({ affinity: affinityTo(undefined, 'a') })],
  ['pod affinity', replica({ affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } })],
  [
    'anti-affinity',
    replica({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
  ],
  ['spread', replica({ topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] })],
  ['overhead', replica({ overhead: { cpu: '1' } })],
  ['own resources', replica({ resources: { requests: { cpu: '1' } } })],
  ['claims', replica({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'v' } }] })],
])('a pod does not get the shape of an earlier one that differs in its %s', (_what, pod) => {
  const shapes = new PodShapes();
  const first = shapes.of(replica());
  expect(shapes.of(replica({}, { name: 'q' }))).toBe(first);
  const shape = shapes.of(pod);
  expect(shape).not.toEqual(first);
  expect(shape).toEqual({ ...new PodShapes().of(pod), signature: shape.signature });
});
