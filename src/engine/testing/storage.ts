import type { Event, PersistentVolume, PersistentVolumeClaim, Pod } from '../../model/api/generated/types.ts';
import type { SimulatedCluster } from '../index.ts';

/** A claim for one gibibyte. */
export function claim(name: string, spec: object = {}): object {
  const defaults = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec: { ...defaults, ...spec } };
}

/** A folder that somebody offers by hand. */
export function volume(name: string, storage: string, spec: object = {}): object {
  const offer = { accessModes: ['ReadWriteOnce'], capacity: { storage }, hostPath: { path: `/srv/${name}` } };
  return { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name }, spec: { ...offer, ...spec } };
}

/** A pod with a claim at /data and an emptyDir at /scratch. */
export function user(name: string, source: string | object, spec: object = {}): object {
  const data = typeof source === 'string' ? { persistentVolumeClaim: { claimName: source } } : source;
  const volumes = [
    { name: 'data', ...data },
    { name: 'scratch', emptyDir: {} },
  ];
  const volumeMounts = volumes.map((one) => ({ name: one.name, mountPath: `/${one.name}` }));
  const containers = [{ name: 'main', image: 'busybox:1.36', command: ['sleep', '9999'], volumeMounts }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { terminationGracePeriodSeconds: 1, volumes, containers, ...spec },
  };
}

/** The part of a pod's spec that lets the scheduler choose only this node. */
export const on = (node: string): object => ({ nodeSelector: { 'kubernetes.io/hostname': node } });

export const podOf = (cluster: SimulatedCluster, name: string): Pod => cluster.get('Pod', 'default', name) as Pod;
export const claimOf = (cluster: SimulatedCluster, name: string): PersistentVolumeClaim =>
  cluster.get('PersistentVolumeClaim', 'default', name) as PersistentVolumeClaim;
export const volumesOf = (cluster: SimulatedCluster): PersistentVolume[] =>
  cluster.list('PersistentVolume') as PersistentVolume[];

/** `Reason: message` of each event about an object, a line each. */
export function eventsOf(cluster: SimulatedCluster, name: string): string {
  const events = (cluster.list('Event', 'default') as Event[]).filter(
    ({ involvedObject }) => involvedObject.name === name,
  );
  return events.map(({ reason, message }) => `${reason}: ${message}`).join('\n');
}

/** Applies objects and lets some seconds pass. */
export function live(cluster: SimulatedCluster, objects: readonly object[], seconds = 20): SimulatedCluster {
  cluster.apply(objects);
  cluster.advance(seconds * 1000);
  return cluster;
}

/** What a command printed, without its own line and the next prompt. */
export function said(cluster: SimulatedCluster, command: string): string {
  const { text } = cluster.run(command);
  return text.split('\n').slice(command.split('\n').length, -1).join('\n');
}
