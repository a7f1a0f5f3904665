import english from '../../languages/en/controller-names.json';
import { kindsWhere, traitsOf } from '../../model/objects/kinds.ts';
import { catalogue } from '../../words/catalogue.ts';
import { TEXT } from './text.ts';

const NAMES = catalogue('controller-names', english);

/** A controller is labelled with the kind that it reconciles (model/objects/kinds.ts), unless it has a label here. */
const LABELS: Readonly<Partial<Record<string, string>>> = {
  'endpointslice-controller': NAMES.endpointSlice,
  'node-lifecycle-controller': NAMES.nodeLifecycle,
  'taint-eviction-controller': NAMES.taintEviction,
  'garbage-collector-controller': NAMES.garbageCollector,
  'node-ipam-controller': NAMES.nodeIPAM,
  'serviceaccount-controller': NAMES.serviceAccount,
  'resourcequota-controller': NAMES.quota,
  'pod-garbage-collector-controller': NAMES.podGC,
  'horizontal-pod-autoscaler-controller': NAMES.autoscaler,
  'persistentvolume-controller': NAMES.volumes,
};

/** A message names a controller by its service account, which for these differs from the controller's name. */
const BY_SERVICE_ACCOUNT: Readonly<Partial<Record<string, string>>> = {
  'node-controller': 'node-lifecycle-controller',
  'generic-garbage-collector': 'garbage-collector-controller',
  'service-account-controller': 'serviceaccount-controller',
  'pod-garbage-collector': 'pod-garbage-collector-controller',
  'horizontal-pod-autoscaler': 'horizontal-pod-autoscaler-controller',
  'persistent-volume-binder': 'persistentvolume-controller',
  'replication-controller': 'replicationcontroller-controller',
};

const controllerOf = (actor: string): string => BY_SERVICE_ACCOUNT[actor] ?? actor;

/** The part of the diagram for the actor of a message: `controller/<name>`. */
export const controllerPart = (actor: string): string => `controller/${controllerOf(actor)}`;

/** The kind that the actor of a message reconciles. */
export const kindOfController = (actor: string): string | undefined =>
  kindsWhere(({ controller }) => controller === controllerOf(actor))[0];

export const controllerOfKind = (kind: string): string | undefined => traitsOf(kind).controller;

/** `ReplicaSet controller`. A controller with neither a kind nor a label keeps the actor's name. */
export function controllerTitle(actor: string): string {
  const label = LABELS[controllerOf(actor)] ?? kindOfController(actor);
  return label === undefined ? actor : TEXT.controllers.named(label);
}
