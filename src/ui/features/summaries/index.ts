import type { KindName } from '../../../model/api/generated/types.ts';
import { copies, daemons } from './copies.ts';
import type { GlanceOfKind } from './glance.ts';
import { guarded, routes } from './network.ts';
import { claim, definition, volume } from './storage.ts';
import { completions, load, ordinals, runs } from './workloads.ts';

/** The kinds that have a line on the diagram, in its order. They are part of the first screen: keep them small. */
export const GLANCES: Readonly<Partial<Record<KindName, GlanceOfKind>>> = {
  Deployment: copies,
  ReplicaSet: copies,
  ReplicationController: copies,
  StatefulSet: ordinals,
  HorizontalPodAutoscaler: load,
  DaemonSet: daemons,
  Job: completions,
  CronJob: runs,
  Ingress: routes,
  NetworkPolicy: guarded,
  PersistentVolumeClaim: claim,
  PersistentVolume: volume,
  CustomResourceDefinition: definition,
};
