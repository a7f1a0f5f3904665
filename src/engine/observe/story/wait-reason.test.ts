/** A wait names the setting that decides it, with the value that the cluster has. */
import { expect, it } from 'vitest';
import type { Lease } from '../../../model/api/generated/types.ts';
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

function waitsAfter(line: string, before = empty): string[] {
  const cluster = before.fork();
  perform(cluster, { act: 'type', terminal: '1', text: `${line}\n` });
  return waitsOf(cluster);
}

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
