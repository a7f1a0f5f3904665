import type { Node, PersistentVolume, PersistentVolumeClaim, Volume } from '../../../model/api/generated/types.ts';
import type { Answer } from '../../api/client/index.ts';
import { failureOf } from '../../api/client/writes.ts';
import { claimNameOf, diskOf } from '../../api/volumes.ts';
import { mountPointOf } from '../../os/cri/disks.ts';
import { matchesTerm } from './admission.ts';
import { unmountIfUnused } from './disks.ts';
import { hostPathProblem, localPathProblem } from './host-paths.ts';
import { ask, type Kubelet } from './kubelet.ts';
import { containersOf, initContainersOf } from './resources.ts';
import { type ClaimLookup, newClaims, type PodWorker } from './state.ts';
import { syncSoon } from './work.ts';

/**
 * Whether the volumes behind the pod's claims have been looked up; asks for those that have not.
 * Source: pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
 */
export function claimsAreKnown(k: Kubelet, { uid, pod }: PodWorker): boolean {
  let isKnown = true;
  for (const volume of pod.spec?.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name === undefined) continue;
    const key = `${uid}/${volume.name}`;
    k.state.claims ??= newClaims();
    const lookup = k.state.claims.get(key);
    if (lookup?.volume || lookup?.problem) continue;
    isKnown = false;
    if (lookup) continue;
    k.state.claims.set(key, { pod: uid });
    ask(
      k,
      { method: 'GET', path: `/api/v1/namespaces/${pod.metadata.namespace}/persistentvolumeclaims/${name}` },
      { to: 'claim', uid: key },
    );
  }
  return isKnown;
}

/** The API server has answered with a claim, and then with its volume. */
export function claimAnswered(k: Kubelet, key: string, answer: Answer): void {
  const lookup = k.state.claims?.get(key);
  if (lookup === undefined) return;
  const learned = learn(lookup, answer);
  k.state.claims?.set(key, { ...lookup, ...learned });
  if (learned.claim)
    ask(
      k,
      { method: 'GET', path: `/api/v1/persistentvolumes/${learned.claim.spec.volumeName}` },
      { to: 'claim', uid: key },
    );
  else syncSoon(k, lookup.pod);
}

function learn({ claim: known }: ClaimLookup, answer: Answer): Partial<ClaimLookup> {
  if (answer.status !== 200)
    return {
      problem: `failed to fetch ${known ? `PV ${known.spec.volumeName}` : 'PVC'} from API server: ${failureOf(answer)}`,
    };
  if (known) return { volume: answer.body as PersistentVolume };
  const claim = answer.body as PersistentVolumeClaim;
  return claim.status?.phase === 'Bound' ? { claim } : { problem: 'PVC is not bound' };
}

/** Why the claim behind a volume cannot be mounted, as FailedMount says it; a look-up that failed is made again next time. */
export function claimProblem(k: Kubelet, { uid, pod }: PodWorker, wanted: Volume): string | undefined {
  const { claims, client, config } = k.state;
  const { name } = wanted;
  const lookup = claims?.get(`${uid}/${name}`);
  if (lookup === undefined) return undefined;
  const { problem, volume } = lookup;
  const unable = `Unable to attach or mount volumes: unmounted volumes=[${name}], unattached volumes=[], failed to process volumes=[${name}]:`;
  if (problem) {
    claims?.delete(`${uid}/${name}`);
    return `${unable} error processing PVC ${pod.metadata.namespace}/${claimNameOf(pod, wanted)}: ${problem}`;
  }
  if (volume === undefined) return undefined;
  const { nodeAffinity, csi, hostPath, local, volumeMode } = volume.spec;
  const wrongList = volumeMode === 'Block' ? 'volumeMounts' : 'volumeDevices';
  if ([...initContainersOf(pod), ...containersOf(pod)].some((one) => one[wrongList]?.some((use) => use.name === name)))
    return `${unable} volume ${name} has volumeMode ${volumeMode}, but is specified in ${wrongList}`;
  const failed = `failed for volume "${volume.metadata.name}" :`;
  const node = client.informers.node?.objects.get(config.name) as Node | undefined;
  if (node && nodeAffinity?.required?.nodeSelectorTerms.every((term) => !matchesTerm(term, node)))
    return `MountVolume.NodeAffinity check ${failed} no matching NodeSelectorTerms`;
  const unusable = local && localPathProblem(local.path, k.env);
  if (unusable) return `MountVolume.NewMounter initialization ${failed} ${unusable}`;
  const missing = hostPath && hostPathProblem(hostPath, k.env);
  if (missing) return `MountVolume.SetUp ${failed} ${missing}`;
  if (csi === undefined || (diskOf(volume) && config.isInCloud)) return undefined;
  return `MountVolume.MountDevice ${failed} kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name ${csi.driver} not found in the list of registered CSI drivers`;
}

/** Where on the node the data of a claim is: outside the pod's own folder, so it outlives the pod. */
export function claimPathOf(
  { state }: Pick<Kubelet, 'state'>,
  { uid }: PodWorker,
  { name }: Volume,
): string | undefined {
  const volume = state.claims?.get(`${uid}/${name}`)?.volume;
  if (volume === undefined) return undefined;
  const { hostPath, local } = volume.spec;
  return (hostPath ?? local)?.path.replace(/(.)\/+$/, '$1') ?? mountPointOf(diskOf(volume) ?? volume.metadata.name);
}

/** A pod that has ended needs its volumes no longer. */
export function releaseClaims(k: Kubelet, { uid }: PodWorker): void {
  const { claims } = k.state;
  if (claims === undefined) return;
  for (const key of [...claims.keysBy('pod', uid)]) unmountIfUnused(k, claims.delete(key) as ClaimLookup);
}
