/** A wait names the setting that decides it, with the value that the cluster has. */
import { expect, it } from 'vitest';
import autoscaler from '../../../examples/autoscaler.yaml?raw';
import type { Lease } from '../../../model/api/generated/types.ts';
import metricsServer from '../../../model/install-files/metrics-server.yaml?raw';
import { settingText } from '../../../scene/kit/wait-text.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { lookAhead } from '../../testing/stories.ts';
import { typeLine } from '../../testing/typist.ts';

const empty = createCluster({ seed: 1 });

const deployment = (container: object, pod: object = {}, spec: object = {}): string =>
  JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      ...spec,
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: { containers: [{ name: 'web', image: 'nginx', ...container }], ...pod },
      },
    },
  });

function running(manifest: string): SimulatedCluster {
  const cluster = empty.fork();
  cluster.apply(manifest);
  cluster.settle();
  return cluster;
}

const waitsOf = (cluster: SimulatedCluster): string[] =>
  lookAhead(cluster, 'gist').beats.flatMap(({ wait }) =>
    wait ? [wait.because, ...wait.settings.map(settingText)].join(' ') : [],
  );

function after(line: string, before = empty): SimulatedCluster {
  const cluster = before.fork();
  perform(cluster, { act: 'type', terminal: '1', text: `${line}\n` });
  return cluster;
}

const waitsAfter = (line: string, before = empty): string[] => waitsOf(after(line, before));

const applying = (manifest: string): string => `kubectl apply -f - <<'END'\n${manifest}\nEND`;

it('a lost node is waited for as long as the controller manager’s flag and the pod’s toleration say', () => {
  const toleration = { key: 'node.kubernetes.io/unreachable', operator: 'Exists', tolerationSeconds: 45 };
  const cluster = running(deployment({}, { tolerations: [{ ...toleration, effect: 'NoExecute' }] }));
  const flag = 's/--use-service-account-credentials=true/--node-monitor-grace-period=20s/';
  typeLine(
    cluster,
    `docker exec kind-control-plane sed -i '${flag}' /etc/kubernetes/manifests/kube-controller-manager.yaml`,
  );
  cluster.advance(90_000);
  const [{ spec }] = cluster.list('Pod', 'default') as unknown as [{ spec: { nodeName: string } }];
  cluster.startFault({ kind: 'node-power-off', target: spec.nodeName });
  expect(waitsOf(cluster)).toEqual(['heartbeat --node-monitor-grace-period=20s', 'toleration tolerationSeconds: 45']);
});

it.each([
  [
    { livenessProbe: { httpGet: { port: 81 }, periodSeconds: 7, failureThreshold: 4 } },
    'liveness periodSeconds: 7 failureThreshold: 4',
  ],
  [
    { readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 25 } },
    'readiness initialDelaySeconds: 25 periodSeconds: 10',
  ],
  [{ image: 'busybox', command: ['false'] }, 'crash-back-off back-off: 10s'],
])('a container with %j waits for %s', (container, wait) => {
  expect(waitsAfter(applying(deployment(container)))[0]).toBe(wait);
});

it('a rollout is given up after its own deadline', () => {
  const cluster = running(deployment({}, {}, { progressDeadlineSeconds: 90 }));
  expect(waitsAfter('kubectl set image deploy/web web=nope', cluster)).toEqual([
    'progress progressDeadlineSeconds: 90',
  ]);
});

it('a container that ignores SIGTERM gets its grace period', () => {
  const sleeper = { image: 'busybox', command: ['sleep', '9999'] };
  const cluster = running(
    deployment(sleeper, { terminationGracePeriodSeconds: 40 }, { strategy: { type: 'Recreate' } }),
  );
  expect(waitsAfter('kubectl set env deploy/web A=1', cluster)).toEqual([
    'termination terminationGracePeriodSeconds: 40',
  ]);
});

it.each([
  ['kubectl create job j --image=busybox -- false', 'job-back-off backoffLimit: 6'],
  ['kubectl create job j --image=busybox -- sleep 40', 'running'],
  ['kubectl create cronjob j --image=busybox --schedule="*/2 * * * *" -- true', 'schedule schedule: */2 * * * *'],
])('%s waits for %s', (line, wait) => {
  expect(waitsAfter(line)[0]).toBe(wait);
});

it('a new leader waits for the Lease of the old one', () => {
  const cluster = createCluster({ seed: 1, profile: 'ha' });
  const lease = cluster.get('Lease', 'kube-system', 'kube-scheduler') as Lease;
  cluster.startFault({ kind: 'node-power-off', target: lease.spec?.holderIdentity?.split('_')[0] as string });
  expect(waitsOf(cluster)[0]).toBe('lease leaseDurationSeconds: 15');
});

const job = (spec: object, command: string): string =>
  JSON.stringify({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'j' },
    spec: {
      ...spec,
      template: {
        spec: {
          restartPolicy: 'Never',
          containers: [{ name: 'j', image: 'busybox', command: ['sh', '-c', command] }],
        },
      },
    },
  });

function withAutoscaler(behavior: object = {}): SimulatedCluster {
  const cluster = empty.fork();
  cluster.apply(metricsServer);
  cluster.apply(autoscaler.replace('  minReplicas: 1', `$&\n  behavior: ${JSON.stringify(behavior)}`));
  cluster.advance(90_000);
  return cluster;
}

it.each<[string, () => SimulatedCluster]>([
  [
    'metrics --horizontal-pod-autoscaler-sync-period=15s',
    () => {
      const cluster = withAutoscaler();
      perform(cluster, { act: 'ask', users: { to: 'Service/default/shop', perSecond: 10 } });
      return cluster;
    },
  ],
  [
    'stabilization stabilizationWindowSeconds: 120',
    () => {
      const cluster = withAutoscaler({ scaleDown: { stabilizationWindowSeconds: 120 } });
      cluster.ask({ to: 'Service/default/shop', perSecond: 10 });
      cluster.advance(45_000);
      perform(cluster, { act: 'stopAsking' });
      return cluster;
    },
  ],
  [
    'unneeded --scale-down-unneeded-time=2m0s',
    () => {
      const flags = ['--scale-down-unneeded-time=2m', '--scale-down-delay-after-add=0s'];
      const cluster = createCluster({ seed: 1, profile: 'cloud', workers: 1, nodeAutoscaler: { flags } });
      cluster.apply(deployment({ resources: { requests: { cpu: '3' } } }, {}, { replicas: 2 }));
      cluster.advance(180_000);
      return after('kubectl scale deploy/web --replicas=1', cluster);
    },
  ],
  [
    'min-ready minReadySeconds: 35',
    () => after('kubectl set env deploy/web A=1', running(deployment({}, {}, { minReadySeconds: 35 }))),
  ],
  [
    'job-deadline activeDeadlineSeconds: 70',
    () => after(applying(job({ activeDeadlineSeconds: 70 }, 'trap exit TERM; sleep 999 & wait'))),
  ],
  [
    'job-deadline activeDeadlineSeconds: 70 terminationGracePeriodSeconds: 30',
    () => after(applying(job({ activeDeadlineSeconds: 70 }, 'sleep 999'))),
  ],
  ['job-ttl ttlSecondsAfterFinished: 40', () => after(applying(job({ ttlSecondsAfterFinished: 40 }, 'true')))],
  [
    'startup periodSeconds: 5 failureThreshold: 6',
    () =>
      after(applying(deployment({ startupProbe: { httpGet: { port: 81 }, periodSeconds: 5, failureThreshold: 6 } }))),
  ],
  [
    'startup initialDelaySeconds: 30 periodSeconds: 10',
    () => after(applying(deployment({ startupProbe: { httpGet: { port: 80 }, initialDelaySeconds: 30 } }))),
  ],
  ['pull', () => after(applying(deployment({ image: 'node', command: ['sleep', '999'] })))],
  [
    'pull-back-off',
    () => {
      const cluster = empty.fork();
      cluster.startFault({ kind: 'image-pull-error', forMs: 50_000 });
      return after(applying(deployment({ image: 'redis' })), cluster);
    },
  ],
  [
    'renewal --leader-elect-renew-deadline=10s',
    () => {
      const cluster = empty.fork();
      cluster.startFault({ kind: 'component-crash', target: 'apiserver', stay: true });
      return cluster;
    },
  ],
])('a story names the wait for %s', (wait, begin) => {
  expect(waitsOf(begin())).toContain(wait);
});
