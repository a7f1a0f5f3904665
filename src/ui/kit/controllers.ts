import english from '../../languages/en/controller-names.json';
import { catalogue } from '../../words/catalogue.ts';

const NAMES = catalogue('controller-names', english);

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
  { label: NAMES.deployment, width: 69, part: 'controller/deployment-controller' },
  { label: NAMES.replicaSet, width: 61, part: 'controller/replicaset-controller' },
  { label: NAMES.endpointSlice, width: 78, part: 'controller/endpointslice-controller' },
  {
    label: NAMES.nodeLifecycle,
    width: 81,
    part: 'controller/node-lifecycle-controller',
    speaksAs: 'node-controller',
  },
  { label: NAMES.taintEviction, width: 76, part: 'controller/taint-eviction-controller' },
  { label: NAMES.daemonSet, width: 66, part: 'controller/daemon-set-controller' },
  {
    label: NAMES.garbageCollector,
    width: 102,
    part: 'controller/garbage-collector-controller',
    speaksAs: 'generic-garbage-collector',
  },
  { label: NAMES.namespace, width: 68, part: 'controller/namespace-controller' },
  { label: NAMES.nodeIPAM, width: 64, part: 'controller/node-ipam-controller' },
  {
    label: NAMES.serviceAccount,
    width: 90,
    part: 'controller/serviceaccount-controller',
    speaksAs: 'service-account-controller',
  },
  { label: NAMES.quota, width: 35, part: 'controller/resourcequota-controller' },
  {
    label: NAMES.podGC,
    width: 44,
    part: 'controller/pod-garbage-collector-controller',
    speaksAs: 'pod-garbage-collector',
  },
  { label: NAMES.statefulSet, width: 63, part: 'controller/statefulset-controller' },
  { label: NAMES.job, width: 22, part: 'controller/job-controller' },
  { label: NAMES.cronJob, width: 49, part: 'controller/cronjob-controller' },
  {
    label: NAMES.autoscaler,
    width: 62,
    part: 'controller/horizontal-pod-autoscaler-controller',
    speaksAs: 'horizontal-pod-autoscaler',
  },
  {
    label: NAMES.volumes,
    width: 49,
    part: 'controller/persistentvolume-controller',
    speaksAs: 'persistent-volume-binder',
  },
];

/** The part of whoever speaks as that in the controller manager. */
export const controllerPart = (actor: string): string =>
  CONTROLLERS.find(({ part, speaksAs }) => part === `controller/${actor}` || speaksAs === actor)?.part ??
  `controller/${actor}`;
