import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from '../../../model/api/generated/types.ts';
import { isControlledBy } from '../../../model/api/object.ts';
import { compareQuantities } from '../../../model/api/quantity.ts';
import { objectKey } from '../../api/client/informer.ts';
import { claimKeysOf, isFullyBound, UNCLAIMED, volumesFor } from '../../api/volume-matching.ts';
import { claimNameOf, classNameOf, requestOf, SELECTED_NODE } from '../../api/volumes.ts';
import { type ClusterEvent, nodeChanges } from '../events.ts';
import type { FilterStatus, Plugin } from '../framework.ts';
import { matchesTerm } from '../placement.ts';
import type { ClaimPlan, StorageCache } from '../storage.ts';

const NAME = 'VolumeBinding';
const NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity";
const BIND_CONFLICT = "node(s) didn't find available persistent volumes to bind";
const NO_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';

const refusal = (reasons: string[]): FilterStatus => ({ plugin: NAME, reasons, isResolvable: false });

/** A claim that waits for its first consumer, with what it could get. */
interface OpenClaim {
  readonly claim: string;
  readonly storageClass: StorageClass | undefined;
  /** A volume is already being made for this node. */
  readonly selectedNode: string | undefined;
  readonly volumes: readonly PersistentVolume[];
}

/**
 * A pod goes where its bound volumes can be reached, and where its other claims can get one.
 * Source: pkg/scheduler/framework/plugins/volumebinding/volume_binding.go and binder.go
 */
export function volumeBinding(): Plugin {
  let bound: (PersistentVolume | undefined)[] = [];
  let open: OpenClaim[] = [];
  return {
    name: NAME,
    preFilter({ pod, shape, cache: { storage } }) {
      if (!shape.hasClaims) return 'skip';
      const problem = claimProblem(storage, pod);
      if (problem !== undefined) return { status: refusal([problem]) };
      bound = claimsOf(storage, pod)
        .filter(isFullyBound)
        .map(({ spec }) => storage.volumes.get(spec.volumeName ?? ''));
      open = openClaims(storage, pod);
      return undefined;
    },
    filter({ cache }, slot) {
      const node = cache.nodes[slot]!;
      const reasons: string[] = [];
      if (bound.some((volume) => volume && !isReachable(volume, node))) reasons.push(NODE_CONFLICT);
      if (plansOn(node, open) === undefined) reasons.push(BIND_CONFLICT);
      if (bound.includes(undefined)) reasons.push(NO_VOLUME);
      return reasons.length > 0 ? refusal(reasons) : undefined;
    },
    hint: mayHelpVolumes,
  };
}

/** Whether an event may help a pod that was refused for its volumes. */
export function mayHelpVolumes(event: ClusterEvent, pod: Pod): boolean {
  if (event.type === 'claimChanged') return claimKeysOf(pod).includes(event.claim);
  if (event.type === 'nodeUpdated') return nodeChanges(event.old, event.node).labels;
  return event.type === 'storageChanged' || event.type === 'nodeAdded';
}

/** What the unbound claims of a pod get on the node that was chosen for it. */
export function planClaims(storage: StorageCache, pod: Pod, node: Node): ClaimPlan[] {
  return claimKeysOf(pod).length === 0 ? [] : (plansOn(node, openClaims(storage, pod)) ?? []);
}

/** Whether the node affinity of a volume allows the node. */
export function isReachable({ spec }: PersistentVolume, node: Node): boolean {
  return spec.nodeAffinity?.required?.nodeSelectorTerms.some((term) => matchesTerm(term, node)) ?? true;
}

function claimsOf({ claims }: StorageCache, pod: Pod): PersistentVolumeClaim[] {
  return claimKeysOf(pod).flatMap((key) => claims.get(key) ?? []);
}

/** Why no node needs to be looked at. */
function claimProblem(storage: StorageCache, pod: Pod): string | undefined {
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name === undefined) continue;
    const claim = storage.claims.get(`${pod.metadata.namespace}/${name}`);
    const it = `persistentvolumeclaim "${name}"`;
    if (!claim)
      return volume.ephemeral ? `waiting for ephemeral volume controller to create the ${it}` : `${it} not found`;
    if (claim.status?.phase === 'Lost')
      return `${it} bound to non-existent persistentvolume "${claim.spec.volumeName}"`;
    if (claim.metadata.deletionTimestamp) return `${it} is being deleted`;
    if (volume.ephemeral && !isControlledBy(claim, pod))
      return `PVC ${objectKey(claim)} was not created for pod ${objectKey(pod)} (pod is not owner)`;
  }
  const waitsForPod = (claim: PersistentVolumeClaim): boolean =>
    !claim.spec.volumeName && storage.classes.get(classNameOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer';
  if (claimsOf(storage, pod).every((claim) => isFullyBound(claim) || waitsForPod(claim))) return undefined;
  return 'pod has unbound immediate PersistentVolumeClaims';
}

/** The smallest first, so that it does not take the volume that a larger one needs. */
function openClaims(storage: StorageCache, pod: Pod): OpenClaim[] {
  const unbound = claimsOf(storage, pod).filter((claim) => !isFullyBound(claim));
  return unbound
    .sort((a, b) => compareQuantities(requestOf(a), requestOf(b)))
    .map((claim) => {
      const key = objectKey(claim);
      const plan = storage.planFor(key);
      const selectedNode = claim.metadata.annotations?.[SELECTED_NODE] ?? (plan?.volume ? undefined : plan?.node);
      const free = storage.volumes
        .by('claim', UNCLAIMED)
        .filter(({ metadata: { name } }) =>
          plan ? plan.volume === name : storage.plans.keysBy('volume', name).size === 0,
        );
      const volumes = selectedNode ? [] : volumesFor(claim, [...storage.volumes.by('claim', key), ...free]);
      return { claim: key, storageClass: storage.classes.get(classNameOf(claim)), selectedNode, volumes };
    });
}

function plansOn(node: Node, open: readonly OpenClaim[]): ClaimPlan[] | undefined {
  const { name } = node.metadata;
  const plans: ClaimPlan[] = [];
  for (const { claim, storageClass, selectedNode = name, volumes } of open) {
    const found = volumes.find(
      (volume) => isReachable(volume, node) && !plans.some((plan) => plan.volume === volume.metadata.name),
    );
    if (found) plans.push({ claim, node: name, volume: found.metadata.name });
    else if (selectedNode === name && storageClass && canProvision(storageClass, node))
      plans.push({ claim, node: name });
    else return undefined;
  }
  return plans;
}

function canProvision({ provisioner, allowedTopologies = [] }: StorageClass, { metadata: { labels } }: Node): boolean {
  if (provisioner === 'kubernetes.io/no-provisioner') return false;
  if (allowedTopologies.length === 0) return true;
  return allowedTopologies.some((term) =>
    term.matchLabelExpressions?.every(({ key, values }) => values.includes(labels?.[key] ?? '')),
  );
}
