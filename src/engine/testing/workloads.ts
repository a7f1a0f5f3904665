import type { Event, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { createCluster, type SimulatedCluster } from '../index.ts';

let booted: SimulatedCluster | undefined;

/** A small cluster with these objects applied. */
export function clusterWith(...objects: readonly object[]): SimulatedCluster {
  booted ??= createCluster({ workers: 2, controlPlanes: 0, addons: false });
  const cluster = booted.fork();
  const refused = objects.length > 0 && cluster.apply(objects).find(({ verb }) => verb === 'failed');
  if (refused) throw new Error(refused.status?.message);
  return cluster;
}

const object = (apiVersion: string, kind: string, name: string, spec: object): KubernetesObject =>
  ({ apiVersion, kind, metadata: { name }, spec }) as KubernetesObject;

/** A template of web servers with the label `app`. */
export function servers(app: string, image = 'nginx:1.27', more: object = {}): object {
  return {
    metadata: { labels: { app } },
    spec: { containers: [{ name: 'c', image, resources: { requests: { cpu: '10m' } } }], ...more },
  };
}

const scripts = (script: string, restartPolicy = 'Never'): object => ({
  spec: {
    restartPolicy,
    terminationGracePeriodSeconds: 5,
    containers: [{ name: 'c', image: 'busybox:1.36', command: ['sh', '-c', script] }],
  },
});

export const CLAIM_TEMPLATES = [
  { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
];

export const statefulSet = (name: string, spec: object = {}): KubernetesObject =>
  object('apps/v1', 'StatefulSet', name, {
    replicas: 3,
    serviceName: name,
    selector: { matchLabels: { app: name } },
    template: servers(name),
    ...spec,
  });
export const replicationController = (name: string, replicas: number): KubernetesObject =>
  object('v1', 'ReplicationController', name, { replicas, template: servers(name) });
export const job = (name: string, script: string, spec: object = {}, restartPolicy?: string): KubernetesObject =>
  object('batch/v1', 'Job', name, { template: scripts(script, restartPolicy), ...spec });
export const cronJob = (name: string, script: string, spec: object = {}): KubernetesObject =>
  object('batch/v1', 'CronJob', name, {
    schedule: '* * * * *',
    jobTemplate: { spec: { template: scripts(script) } },
    ...spec,
  });
export const service = (name: string, spec: object = { selector: { app: name } }): KubernetesObject =>
  object('v1', 'Service', name, { ports: [{ port: 80 }], ...spec });

/** An autoscaler with the name of its target. */
export function autoscaler({ apiVersion, kind, metadata: { name } }: KubernetesObject, spec: object): KubernetesObject {
  return object('autoscaling/v2', 'HorizontalPodAutoscaler', name, {
    scaleTargetRef: { apiVersion, kind, name },
    ...spec,
  });
}

export const podsIn = (cluster: SimulatedCluster): Pod[] => cluster.list('Pod', 'default') as Pod[];
export const namesOf = (cluster: SimulatedCluster, kind: string): string[] =>
  cluster.list(kind, 'default').map(({ metadata }) => metadata.name);

/** What the events of one reason say, oldest first. */
export function told(cluster: SimulatedCluster, reason: string): string[] {
  return (cluster.list('Event', 'default') as Event[])
    .filter((event) => event.reason === reason)
    .map(({ message = '' }) => message);
}
