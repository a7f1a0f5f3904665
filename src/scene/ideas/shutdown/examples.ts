import type { Act } from '../../../model/act.ts';
import type { Example } from '../../scene.ts';
import { patch } from '../kit/acts.ts';
import { apply, service, type WorkloadOptions, workload } from '../kit/examples.ts';
import { readyAfter } from '../kit/workloads.ts';
import { TEXT } from './text.ts';

export const PAUSE = { preStop: { sleep: { seconds: 2 } } };

/** They stop after a while, because the engine remembers only the latest requests, and the earlier pod's must be among them. */
export const visitors = (to: string, from: string): Act => ({
  act: 'ask',
  users: { name: 'visitors', to, from, perSecond: 14, times: 280 },
});

const VISITORS = visitors('Service/default/shop', 'kind-control-plane');
const changed = (container: object): Act =>
  patch('Deployment/default/shop', { spec: { template: { spec: { containers: [{ name: 'shop', ...container }] } } } });

const SLOW_IMAGE = {
  ...{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'orrery-images' } },
  data: {
    shop: 'image: slow-shop\nports: [8080]\nroutes:\n  - {path: /healthz, body: ok}\n  - {delayMs: 700, body: ok}\n',
  },
};

/** The change starts a rollout, in which the first pod still ends as it was defined. */
function example(
  name: keyof typeof TEXT.examples,
  options: WorkloadOptions,
  change: object,
  ...before: readonly object[]
): Example {
  const shop = apply(...before, workload('shop', { container: readyAfter(2), ...options }), service('shop'));
  return {
    name,
    title: TEXT.examples[name],
    steps: [
      shop,
      { waitMs: 60_000 },
      VISITORS,
      { waitMs: 3_000 },
      changed(change),
      { waitMs: 17_000 },
      VISITORS,
      { waitMs: 2_000 },
    ],
  };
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
  example('lost', {}, { lifecycle: PAUSE }),
  example('slow', { image: 'slow-shop:1' }, { lifecycle: PAUSE }, SLOW_IMAGE),
  { ...example('killed', DEAF, { env: [{ name: 'RELEASE', value: '2' }] }), cluster: { workers: 1 } },
];
