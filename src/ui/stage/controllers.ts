import { phrase } from '../../words/spoken.ts';

interface Controller {
  readonly label: string;
  /** Of the label, in 12 px type. */
  readonly width: number;
  /** Its part of the diagram: `controller/<name>`. */
  readonly part: string;
  /** The service account under which it speaks, when that is another than its name. */
  readonly speaksAs?: string;
}

/** The controllers that the diagram names, in the order in which a Deployment meets them. */
export const CONTROLLERS: readonly Controller[] = [
  { label: phrase('Deployment'), width: 69, part: 'controller/deployment-controller' },
  { label: phrase('ReplicaSet'), width: 61, part: 'controller/replicaset-controller' },
  { label: phrase('EndpointSlice'), width: 78, part: 'controller/endpointslice-controller' },
  {
    label: phrase('Node lifecycle'),
    width: 81,
    part: 'controller/node-lifecycle-controller',
    speaksAs: 'node-controller',
  },
  { label: phrase('Taint eviction'), width: 76, part: 'controller/taint-eviction-controller' },
  { label: phrase('DaemonSet'), width: 66, part: 'controller/daemon-set-controller' },
  {
    label: phrase('Garbage collector'),
    width: 102,
    part: 'controller/garbage-collector-controller',
    speaksAs: 'generic-garbage-collector',
  },
  { label: phrase('Namespace'), width: 68, part: 'controller/namespace-controller' },
  { label: phrase('Node IPAM'), width: 64, part: 'controller/node-ipam-controller' },
  {
    label: phrase('ServiceAccount'),
    width: 90,
    part: 'controller/serviceaccount-controller',
    speaksAs: 'service-account-controller',
  },
  { label: phrase('Quota'), width: 35, part: 'controller/resourcequota-controller' },
  {
    label: phrase('Pod GC'),
    width: 44,
    part: 'controller/pod-garbage-collector-controller',
    speaksAs: 'pod-garbage-collector',
  },
  { label: phrase('StatefulSet'), width: 63, part: 'controller/statefulset-controller' },
  { label: phrase('Job'), width: 22, part: 'controller/job-controller' },
  { label: phrase('CronJob'), width: 49, part: 'controller/cronjob-controller' },
  {
    label: phrase('Autoscaler'),
    width: 62,
    part: 'controller/horizontal-pod-autoscaler-controller',
    speaksAs: 'horizontal-pod-autoscaler',
  },
  {
    label: phrase('Volumes'),
    width: 49,
    part: 'controller/persistentvolume-controller',
    speaksAs: 'persistent-volume-binder',
  },
];

/** The part of whoever speaks as that in the controller manager. */
export const controllerPart = (actor: string): string =>
  CONTROLLERS.find(({ part, speaksAs }) => part === `controller/${actor}` || speaksAs === actor)?.part ??
  `controller/${actor}`;
