import { describe, expect, it } from 'vitest';
import { createCluster, perform, type SimulatedCluster } from '../../index.ts';
import { daemonExclusions } from './daemon-nodes.ts';
import type { Inspected } from './inspected.ts';
import { jobRuns } from './job-runs.ts';
import { rolloutOf } from './rollout.ts';
import { shutdowns } from './shutdowns.ts';

const SLOW = `
apiVersion: v1
kind: ConfigMap
metadata: {name: orrery-images}
data: {web: "{image: slow, ports: [80], routes: [{delayMs: 1500, body: ok}]}"}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
`;

const web = (image: string, more = '', kind = 'Deployment', pod = ''): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: web}
spec:
  ${kind === 'Deployment' ? 'replicas: 2' : ''}
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {${pod} containers: [{name: web, image: "${image}", ${more}}]}}
`;

function running(...texts: string[]): SimulatedCluster {
  const cluster = createCluster({ seed: 1, workers: 2 });
  cluster.apply(texts.join('---'));
  cluster.advance(30_000);
  return cluster;
}

/** A cluster has all that the queries read, but does not offer it in its type. */
const inspected = (cluster: SimulatedCluster) => cluster as unknown as Inspected;

const WEB = { namespace: 'default', name: 'web' };

describe('the queries of workloads', () => {
  it('follow a rollout from the old version to the new one, within its limits', () => {
    const cluster = running(web('orrery/shop:1.0'));
    cluster.apply(web('orrery/shop:1.1'));
    cluster.advance(30_000);
    const { steps = [], wanted } = rolloutOf(inspected(cluster), WEB) ?? {};
    const ready = steps.map(({ pods }) => pods.map((one) => one.ready));
    expect([wanted, ready[0], ready.at(-1)]).toEqual([1, [2, 0], [0, 2]]);
    expect(steps[0]).toMatchObject({ maxSurge: 1, maxUnavailable: 0 });
    for (const [old = 0, fresh = 0] of ready) expect(old + fresh).toBeGreaterThanOrEqual(2);
  });

  it.each([
    ['cut off when the app exits', '', true],
    ['finished during a preStop pause', 'lifecycle: {preStop: {sleep: {seconds: 3}}}', false],
  ])('show that open requests are %s', (_name, hook, isCut) => {
    const cluster = running(SLOW, web('slow:1', hook));
    perform(cluster, { act: 'ask', users: { to: 'Service/default/web', perSecond: 20 } });
    cluster.advance(5_000);
    const name = cluster.list('Pod', 'default')[0]!.metadata.name;
    perform(cluster, { act: 'delete', ref: { kind: 'Pod', namespace: 'default', name } });
    cluster.advance(10_000);
    const [one] = shutdowns(inspected(cluster), { namespace: 'default', prefix: 'web', labels: {}, service: 'web' });
    const { deletedAt, exitedAt, endpoint, requests } = one!;
    const open = requests.filter(({ sentAt }) => sentAt < deletedAt && sentAt > deletedAt - 1_000);
    expect([...new Set(open.map(({ isLost }) => isLost))]).toEqual([isCut]);
    expect(endpoint!.unreadyAt).toBeLessThan(exitedAt!);
    expect(endpoint!.removedAt).toBeGreaterThan(exitedAt!);
    expect(requests.at(-1)!.sentAt).toBeLessThanOrEqual(endpoint!.reroutedAt!);
  });

  it('follow the container that serves, which need not be the first', () => {
    const hook = 'ports: [{containerPort: 80}], lifecycle: {preStop: {sleep: {seconds: 3}}}';
    const cluster = running(
      SLOW,
      web('slow:1', hook).replace('containers: [', 'containers: [{name: a, image: redis}, '),
    );
    const name = cluster.list('Pod', 'default')[0]!.metadata.name;
    perform(cluster, { act: 'delete', ref: { kind: 'Pod', namespace: 'default', name } });
    cluster.advance(10_000);
    const [one] = shutdowns(inspected(cluster), { namespace: 'default', prefix: 'web', labels: {}, service: 'web' });
    expect(one!.sleepSeconds).toBe(3);
    expect(one!.exitedAt! - one!.deletedAt).toBeGreaterThan(3_000);
  });

  it('follow the container that makes a Job fail', () => {
    const cluster = running(`
apiVersion: batch/v1
kind: Job
metadata: {name: two}
spec:
  backoffLimit: 0
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: ["true"]}, {name: b, image: busybox, command: ["false"]}]}}
`);
    const [run] = jobRuns(inspected(cluster), { key: 'Job/default/two' });
    expect(run!.attempts.map(({ state }) => state)).toEqual(['failed']);
  });

  it('tell a taint from a selector', () => {
    expect(daemonExclusions(inspected(running(web('nginx', '', 'DaemonSet'))), WEB)).toEqual({
      'kind-control-plane': 'taint',
    });
    const picky = running(web('nginx', '', 'DaemonSet', 'nodeSelector: {kubernetes.io/hostname: kind-worker},'));
    expect(daemonExclusions(inspected(picky), WEB)).toEqual({
      'kind-control-plane': 'selector',
      'kind-worker2': 'selector',
    });
  });

  it('tell a skipped run from one that is held back', () => {
    const cluster = running(`
apiVersion: batch/v1
kind: CronJob
metadata: {name: slow}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [sleep, "600"]}]}}}}
`);
    cluster.advance(170_000);
    const runs = jobRuns(inspected(cluster), { key: 'CronJob/default/slow' });
    expect(runs.map(({ state }) => state)).toEqual(['active', 'skipped', 'held', 'planned']);
    expect(runs[0]!.attempts.map(({ state }) => state)).toEqual(['running']);
  });
});
