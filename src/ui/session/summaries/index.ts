import type { KindName } from '../../../model/api/generated/types.ts';
import { copies, daemons } from './copies.ts';
import { guarded, routes } from './network.ts';
import { claim, definition, volume } from './storage.ts';
import type { KindSummary } from './summary.ts';
import { completions, load, ordinals, runs } from './workloads.ts';

/** The kinds that have a line on the diagram, in its order. They are part of the first screen: keep them small. */
export const SUMMARIES: Readonly<Partial<Record<KindName, KindSummary>>> = {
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
