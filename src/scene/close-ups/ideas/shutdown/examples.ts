import type { Act } from '../../../../model/protocol/act.ts';
import type { Example } from '../../../kit/scene.ts';
import { apply, service, type WorkloadOptions, workload } from '../../../kit/sheet/examples.ts';
import { readyAfter } from '../../../kit/sheet/workloads.ts';
import { TEXT } from './text.ts';

export const visitors = (to: string, from: string): Act => ({
  act: 'ask',
  users: { name: 'visitors', to, from, perSecond: 10 },
});

const SLOW_IMAGE = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'orrery-images' },
  data: {
    shop: 'image: slow-shop\nports: [8080]\nroutes:\n  - {path: /healthz, body: ok}\n  - {delayMs: 700, body: ok}\n',
  },
};

function example(name: keyof typeof TEXT.examples, options: WorkloadOptions, ...before: readonly object[]): Example {
  const shop = apply(...before, workload('shop', { container: readyAfter(1), ...options }), service('shop'));
  const steps = [shop, { waitMs: 60_000 }, visitors('Service/default/shop', 'kind-control-plane'), { waitMs: 5_000 }];
  // With one worker, the new pod does not wait for its image.
  return { name, title: TEXT.examples[name], steps, cluster: { workers: 1 } };
}

/** As a container's first process, this server has no handler for SIGTERM. */
const DEAF = {
  image: 'python:3.13-alpine',
  container: {
    command: ['python', '-m', 'http.server', '8080'],
    readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
  },
  pod: { terminationGracePeriodSeconds: 5 },
};

export const EXAMPLES: readonly Example[] = [
  example('lost', {}),
  example('slow', { image: 'slow-shop:1' }, SLOW_IMAGE),
  example('killed', DEAF),
];
