/** Turns what a user has put in a cluster back into manifests for another cluster. */
import type { KubernetesObject } from '../api/object.ts';
import { containersOf } from '../api/pod-template.ts';
import { type Fields, fieldsAt, listAt, remove, valueAt } from '../api/unvalidated.ts';
import { keyIn, keyOf } from '../objects/keys.ts';
import { WORKLOAD_KINDS } from '../objects/kinds.ts';
import { isBuiltIn, podTemplateOf } from '../objects/references.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { FIRST_KINDS } from './clean.ts';
import { withoutDefaults } from './defaults.ts';
import { stripped } from './fields.ts';
import { isGeneratedSecret, isWrittenBy, programsOf, removeGeneratedKeys } from './generated-keys.ts';
import { isStandIn, ownObjectsOf } from './own-objects.ts';
import { lastApplied } from './written.ts';

export interface OwnManifests {
  /** In an order in which they can be applied. */
  readonly objects: readonly KubernetesObject[];
  /** The images among theirs that no real registry has. */
  readonly orreryImages: readonly string[];
  /** What is left out because an import has made it up. */
  readonly standIns: readonly KubernetesObject[];
}

const ORRERY_IMAGE = /^(docker\.io\/)?orrery\//;
const ADDED_ANNOTATIONS =
  /^(image\.orrery\/|kube-orrery\/observed|kubernetes\.io\/(limit-ranger|service-account\.uid)$)/;
const ADDED_TOLERATIONS = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];
const ADDED_TOLERATION_SECONDS = 300;

/** These could refuse the other objects, or wait for a server that is not running yet. */
const LAST_KINDS = [
  'ResourceQuota',
  'APIService',
  'MutatingAdmissionPolicyBinding',
  'ValidatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
];
const OTHER_KINDS = 'other built-in kinds';
const CUSTOM_KINDS = 'custom resources';
/** What pods use comes before them, and a role comes before its bindings. */
const ORDER = [
  ...FIRST_KINDS,
  'ClusterRole',
  'Role',
  OTHER_KINDS,
  'Service',
  'Pod',
  ...WORKLOAD_KINDS,
  'HorizontalPodAutoscaler',
  'Ingress',
  CUSTOM_KINDS,
  ...LAST_KINDS,
];

/**
 * The objects as they are now, without what the API server and the controllers have added to them. Of `appliedJobs`,
 * those are added that have set something up and then expired, because they have to run in the other cluster too.
 */
export function ownManifestsOf(state: ClusterState, appliedJobs: readonly KubernetesObject[] = []): OwnManifests {
  const present = ownObjectsOf(state);
  const expired = appliedJobs.filter(
    (job) => state.object(keyIn(job)) === undefined && present.some((object) => isWrittenBy(object, programsOf(job))),
  );
  const all = [...present, ...expired];
  const programs = all.flatMap(programsOf);
  const own = all
    .filter((object) => !isGeneratedSecret(object, programs))
    .sort((a, b) => rankOf(a) - rankOf(b) || (keyIn(a) < keyIn(b) ? -1 : 1));
  const keys = new Set(own.map(keyIn));
  const isOfThisCluster = (key: string): boolean => state.object(key) !== undefined && !keys.has(key);
  const objects = own
    .filter((object) => !isStandIn(object))
    .map((object) => manifestOf(object, programs, isOfThisCluster));
  const images = objects.flatMap((object) => podTemplateOf(object) ?? []).flatMap(containersOf);
  return {
    objects,
    orreryImages: [...new Set(images.map(({ image = '' }) => image))].filter((one) => ORRERY_IMAGE.test(one)).sort(),
    standIns: own.filter(isStandIn),
  };
}

function rankOf(object: KubernetesObject): number {
  if (!isBuiltIn(object)) return ORDER.indexOf(CUSTOM_KINDS);
  return ORDER.indexOf(ORDER.includes(object.kind) ? object.kind : OTHER_KINDS);
}

function manifestOf(
  live: KubernetesObject,
  programs: readonly string[],
  isOfThisCluster: (key: string) => boolean,
): KubernetesObject {
  // A reference to something that is missing stays, because that is how the user wrote it.
  const object = stripped(live, () => true);
  if (isBuiltIn(object)) removeAssigned(object, live, isOfThisCluster);
  removeGeneratedKeys(object, live, programs);
  const metadata = fieldsAt(object, 'metadata');
  const annotations = fieldsAt(metadata, 'annotations');
  remove(annotations, ...Object.keys(annotations).filter((name) => ADDED_ANNOTATIONS.test(name)));
  remove(metadata, 'generateName');
  removeEmpty(metadata, 'annotations', 'labels');
  if (metadata.namespace === 'default') remove(metadata, 'namespace');
  return withoutDefaults(object);
}

/** Removes what this cluster has assigned to an object, and another one will assign again. */
function removeAssigned(
  object: KubernetesObject,
  live: KubernetesObject,
  isOfThisCluster: (key: string) => boolean,
): void {
  const fields = fieldsAt(object);
  const spec = fieldsAt(object, 'spec');
  const isBoundByController = live.metadata.annotations?.['pv.kubernetes.io/bound-by-controller'] !== undefined;
  switch (object.kind) {
    case 'PersistentVolumeClaim': {
      if (isBoundByController) remove(spec, 'volumeName');
      const isChosen = valueAt(lastApplied(live), 'spec', 'storageClassName') !== undefined;
      if (!isChosen && isOfThisCluster(keyOf('StorageClass', '', String(spec.storageClassName))))
        remove(spec, 'storageClassName');
      break;
    }
    case 'PersistentVolume':
      if (isBoundByController) remove(spec, 'claimRef');
      break;
    case 'Pod':
      spec.tolerations = listAt(spec, 'tolerations').filter((one) => !isAddedToleration(one));
      removeEmpty(spec, 'tolerations');
      break;
    case 'Job':
      removeEmpty(fieldsAt(spec, 'template', 'metadata'), 'labels');
      break;
    case 'Namespace':
      remove(fieldsAt(object, 'metadata', 'labels'), 'kubernetes.io/metadata.name');
      break;
    case 'ClusterRole':
      if (fields.aggregationRule !== undefined) remove(fields, 'rules');
      break;
    case 'Secret':
      if (fields.type === 'kubernetes.io/service-account-token') remove(fields, 'data');
      break;
  }
}

const isAddedToleration = ({ key, tolerationSeconds }: Fields): boolean =>
  ADDED_TOLERATIONS.includes(String(key)) && tolerationSeconds === ADDED_TOLERATION_SECONDS;

function removeEmpty(from: Fields, ...names: readonly string[]): void {
  remove(from, ...names.filter((name) => Object.keys(from[name] ?? {}).length === 0));
}
