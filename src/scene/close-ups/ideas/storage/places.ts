/** The three places in which a container keeps files, and what is in each of them. */
import type {
  Container,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '../../../../model/api/generated/types.ts';
import { keyIn, keyOf } from '../../../../model/objects/keys.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { containerName, statusOf } from '../../../kit/sheet/opened-pod.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, fittest, livesOf, subjectOf } from '../../../kit/sheet/subjects.ts';
import { secretsIn } from '../../../kit/staging.ts';
import { TEXT } from './text.ts';

export interface Directory {
  /** Where the container has it. */
  readonly path: string;
  /** Absent while it does not exist, or cannot be looked into. */
  readonly files: readonly string[] | undefined;
  /** It has taken the place of an earlier one, whose files have gone with it. */
  readonly isSuccessor: boolean;
  /** It is a volume that has been written to since the container started. */
  readonly isChanged?: boolean;
}

/** A place in the pod, with the ids of its own box and of the one that it has replaced. */
export interface PodPlace extends Directory {
  readonly id: string;
  readonly formerId: string | undefined;
}

export interface Claimed extends Directory {
  readonly name: string;
  readonly claim: PersistentVolumeClaim | undefined;
  readonly volume: PersistentVolume | undefined;
  /** The only node on which the volume can be used. */
  readonly node: Node | undefined;
  /** A volume that an earlier claim of this name has left behind. */
  readonly kept: { readonly volume: PersistentVolume; readonly files: readonly string[] | undefined } | undefined;
}

export interface Places {
  readonly pod: Pod;
  readonly container: Container;
  readonly own: PodPlace;
  readonly scratch: PodPlace | undefined;
  readonly claimed: Claimed | undefined;
  /** The pod has replaced another since it was last looked at. */
  readonly isNewPod: boolean;
  /** The key of that other pod, until a container of the new one restarts. */
  readonly formerPod: string | undefined;
}

const claimKeys = ({ metadata, spec }: Pod): string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim: one }) =>
    one ? keyOf('PersistentVolumeClaim', metadata.namespace, one.claimName) : [],
  );

const fit = (pod: Pod): number =>
  (1 + (claimKeys(pod).length > 0 ? 2 : 0) + Number(pod.spec.volumes?.some(({ emptyDir }) => emptyDir) === true)) *
  (pod.metadata.deletionTimestamp === undefined ? 1 : 0.9);

function podOf(sheet: Sheet): Pod | undefined {
  const { state, apps } = sheet;
  const from = (key: string): Pod | undefined => {
    const ref = key.startsWith('PersistentVolume/') && state.object<PersistentVolume>(key)?.spec.claimRef;
    const claim = ref ? keyOf('PersistentVolumeClaim', ref.namespace, ref.name ?? '') : key;
    if (claim.startsWith('PersistentVolumeClaim/'))
      return apps.all.flatMap(({ pods }) => pods).find((pod) => claimKeys(pod).includes(claim));
    return (key.startsWith('Pod/') && state.object<Pod>(key)) || fittest(appOf(sheet, key)?.sample ?? [], fit);
  };
  const all = (): Pod[] => apps.all.flatMap(({ isSystem, sample }) => (isSystem ? [] : sample));
  return subjectOf(sheet, { from, all, suits: fit, lack: TEXT.lack });
}

export function placesOf(sheet: Sheet): Places | undefined {
  const pod = podOf(sheet);
  if (pod === undefined) return undefined;
  const mountsOf = ({ volumeMounts = [] }: Container) =>
    volumeMounts.flatMap(({ name, mountPath: path }) => {
      const { emptyDir, persistentVolumeClaim } = pod.spec.volumes?.find((one) => one.name === name) ?? {};
      return emptyDir || persistentVolumeClaim ? { name, path, claim: persistentVolumeClaim?.claimName } : [];
    });
  const interest = (one: Container): number => mountsOf(one).reduce((sum, { claim }) => sum + (claim ? 10 : 1), 1);
  const container = fittest(pod.spec.containers, interest) as Container;
  const written = sheet.ask('writtenFiles', containerName(pod, container));
  const app = sheet.apps.ofPod(pod);
  const lives = app === undefined ? [] : livesOf(sheet, app);
  const born = lives.find(({ uid }) => uid === pod.metadata.uid)?.createdAt;
  // A lesson can leave out the pods that were replaced before its stop began.
  const notBefore = sheet.choice('pods') === 'own' ? (secretsIn(sheet.focus).before ?? 0) : -Infinity;
  const former = lives.findLast(
    ({ uid, deletedAt = Infinity }) =>
      uid !== pod.metadata.uid && born !== undefined && deletedAt <= born && deletedAt >= notBefore,
  );
  const isNewPod = former !== undefined;
  const mounts = sheet.choice('volumes') === 'hidden' ? [] : mountsOf(container);
  const scratch = mounts.find(({ claim }) => claim === undefined);
  const claimed =
    mounts.find(({ claim }) => claim && sheet.subject?.endsWith(`/${claim}`)) ?? mounts.find(({ claim }) => claim);
  const { uid } = pod.metadata;
  const restarts = statusOf(pod, container)?.restartCount ?? 0;
  const formerId =
    restarts > 0
      ? `container/${uid}/${restarts - 1}`
      : former && `container/${former.uid}/${former.changes.at(-1)?.restarts ?? 0}`;
  return {
    pod,
    container,
    isNewPod,
    formerPod: restarts === 0 ? former?.key : undefined,
    own: {
      path: '/tmp',
      files: written?.own,
      isSuccessor: formerId !== undefined,
      id: `container/${uid}/${restarts}`,
      formerId,
    },
    scratch: scratch && {
      path: scratch.path,
      files: written?.volumes[scratch.name],
      isSuccessor: isNewPod,
      isChanged: written?.changed.includes(scratch.name),
      id: `folder/${uid}`,
      formerId: former && `folder/${former.uid}`,
    },
    claimed: claimed?.claim
      ? {
          ...claimedOf(sheet, pod, claimed.claim, claimed.path, written?.volumes[claimed.name]),
          isChanged: written?.changed.includes(claimed.name),
        }
      : undefined,
  };
}

function claimedOf(sheet: Sheet, pod: Pod, name: string, path: string, mounted?: readonly string[]): Claimed {
  const { state } = sheet;
  const { namespace = '' } = pod.metadata;
  const claim = state.object<PersistentVolumeClaim>(keyOf('PersistentVolumeClaim', namespace, name));
  const volume = state.object<PersistentVolume>(keyOf('PersistentVolume', '', claim?.spec.volumeName ?? ''));
  const left = objectsOf<PersistentVolume>(state, state.keysOfKind('PersistentVolume')).findLast(
    ({ spec: { claimRef, persistentVolumeReclaimPolicy }, status }) =>
      status?.phase === 'Released' &&
      persistentVolumeReclaimPolicy === 'Retain' &&
      claimRef?.namespace === namespace &&
      claimRef.name === name,
  );
  return {
    name,
    path,
    claim,
    volume,
    node: volume && nodeOf(sheet, volume),
    files: (volume && filesIn(sheet, volume)) ?? (volume && mounted),
    isSuccessor: left === undefined && sheet.ask('wasVolumeDeleted', { namespace, claim: name }) === true,
    kept: left && { volume: left, files: filesIn(sheet, left) },
  };
}

function nodeOf({ state }: Sheet, { spec }: PersistentVolume): Node | undefined {
  const [term, other] = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const { values = [] } =
    [...(term?.matchExpressions ?? []), ...(term?.matchFields ?? [])].find(
      ({ key, operator }) => operator === 'In' && /^(kubernetes\.io\/hostname|metadata\.name)$/.test(key),
    ) ?? {};
  return other === undefined && values.length === 1 ? state.object<Node>(`Node//${values[0]}`) : undefined;
}

function filesIn(sheet: Sheet, volume: PersistentVolume): readonly string[] | undefined {
  const node = nodeOf(sheet, volume)?.metadata.name;
  const path = (volume.spec.hostPath ?? volume.spec.local)?.path;
  return node === undefined || path === undefined ? undefined : (sheet.ask('filesOnNode', { node, path }) ?? undefined);
}

/** The pod has no node, and the only one that has its volume takes no pods. */
export const isTiedDown = ({ pod, claimed }: Places): boolean =>
  pod.spec.nodeName === undefined &&
  claimed?.node !== undefined &&
  pod.status?.conditions?.some(({ message }) => /volume.*node affinity/i.test(message ?? '')) === true;

/** It has replaced another, and nothing has been written to it since. */
export const isFresh = ({ isSuccessor, files }: Directory): boolean => isSuccessor && !files?.length;

export const claimKey = ({ claim }: Claimed): string | undefined => claim && keyIn(claim);
