import english from '../languages/en/controller-names.json';
import { catalogue } from '../words/catalogue.ts';
import { TEXT } from './text.ts';

const NAMES = catalogue('controller-names', english);

interface Controller {
  readonly label: string;
  /** The kind of the objects that it reconciles. */
  readonly kind?: string;
  /** Its part of the diagram: `controller/<name>`. */
  readonly part: string;
  /** The service account under which it speaks, when that is another than its name. */
  readonly speaksAs?: string;
}

/** The controllers that the diagram names, in the order in which a Deployment meets them. */
export const CONTROLLERS: readonly Controller[] = [
  { label: NAMES.deployment, kind: 'Deployment', part: 'controller/deployment-controller' },
  { label: NAMES.replicaSet, kind: 'ReplicaSet', part: 'controller/replicaset-controller' },
  { label: NAMES.endpointSlice, kind: 'Service', part: 'controller/endpointslice-controller' },
  {
    label: NAMES.nodeLifecycle,
    kind: 'Node',

    part: 'controller/node-lifecycle-controller',
    speaksAs: 'node-controller',
  },
  { label: NAMES.taintEviction, part: 'controller/taint-eviction-controller' },
  { label: NAMES.daemonSet, kind: 'DaemonSet', part: 'controller/daemon-set-controller' },
  {
    label: NAMES.garbageCollector,

    part: 'controller/garbage-collector-controller',
    speaksAs: 'generic-garbage-collector',
  },
  { label: NAMES.namespace, kind: 'Namespace', part: 'controller/namespace-controller' },
  { label: NAMES.nodeIPAM, part: 'controller/node-ipam-controller' },
  {
    label: NAMES.serviceAccount,

    part: 'controller/serviceaccount-controller',
    speaksAs: 'service-account-controller',
  },
  { label: NAMES.quota, part: 'controller/resourcequota-controller' },
  {
    label: NAMES.podGC,

    part: 'controller/pod-garbage-collector-controller',
    speaksAs: 'pod-garbage-collector',
  },
  { label: NAMES.statefulSet, kind: 'StatefulSet', part: 'controller/statefulset-controller' },
  { label: NAMES.job, kind: 'Job', part: 'controller/job-controller' },
  { label: NAMES.cronJob, kind: 'CronJob', part: 'controller/cronjob-controller' },
  {
    label: NAMES.autoscaler,
    kind: 'HorizontalPodAutoscaler',

    part: 'controller/horizontal-pod-autoscaler-controller',
    speaksAs: 'horizontal-pod-autoscaler',
  },
  {
    label: NAMES.volumes,
    kind: 'PersistentVolumeClaim',

    part: 'controller/persistentvolume-controller',
    speaksAs: 'persistent-volume-binder',
  },
];

/** The part of whoever speaks as that in the controller manager. */
export const controllerPart = (actor: string): string =>
  CONTROLLERS.find(({ part, speaksAs }) => part === `controller/${actor}` || speaksAs === actor)?.part ??
  `controller/${actor}`;

/** The kind that a controller reconciles, by the name under which it speaks. */
export const kindOfController = (actor: string): string | undefined =>
  CONTROLLERS.find(({ part }) => part === controllerPart(actor))?.kind;

export const controllerOfKind = (kind: string): string | undefined =>
  CONTROLLERS.find((controller) => controller.kind === kind)?.part.slice('controller/'.length);

/** `ReplicaSet controller`. One that the table lacks keeps the name under which it speaks. */
export function controllerTitle(actor: string): string {
  const label = CONTROLLERS.find(({ part }) => part === controllerPart(actor))?.label;
  return label === undefined ? actor : TEXT.controllers.named(label);
}
