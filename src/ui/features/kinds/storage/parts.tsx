import type { ReactNode } from 'react';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Volume,
  VolumeAttachment,
} from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { claimKeyIn } from '../../../../model/pods/why-pod-waits.ts';
import type { Mirror } from '../../../../replay/mirror/mirror.ts';
import { aroundName } from '../../../../words/around-name.ts';
import { Badge, type Tone } from '../../../kit/Badge.tsx';
import { useSession } from '../../../session/context.ts';
import { placeOf } from '../../../session/volumes.ts';
import { type Fact, Facts, ObjectLink, ObjectList, Section } from '../../panel/parts.tsx';
import { TEXT } from './text.ts';

/** All objects of a kind, as the mirror has them now. */
export const allOf = <T extends KubernetesObject>(mirror: Mirror, kind: T['kind']): T[] =>
  mirror.keysOfKind(kind).map((key) => mirror.object<T>(key) as T);

const TONES: Readonly<Record<string, Tone>> = {
  Bound: 'good',
  Pending: 'warn',
  Released: 'warn',
  Lost: 'bad',
  Failed: 'bad',
};

interface PhaseProps {
  readonly of: string;
  readonly object: PersistentVolume | PersistentVolumeClaim;
}

/** The status of a claim or a volume, as kubectl words it. */
export function Phase({ object }: PhaseProps) {
  const phase = object.metadata.deletionTimestamp ? 'Terminating' : (object.status?.phase ?? '');
  return <Badge tone={TONES[phase]}>{phase}</Badge>;
}

/** Pods, claim, volume and the place of the data, each tied to the next. */
export function Chain({
  claim,
  volume,
}: {
  readonly claim?: PersistentVolumeClaim;
  readonly volume?: PersistentVolume;
}) {
  const { mirror } = useSession();
  const uses = (pod: Pod): boolean | undefined =>
    claim && pod.spec.volumes?.some((one) => claimKeyIn(pod, one) === keyIn(claim));
  const pods = allOf<Pod>(mirror, 'Pod').filter(uses).map(keyIn);
  const attachment = allOf<VolumeAttachment>(mirror, 'VolumeAttachment').find(
    ({ spec, status }) => status?.attached && spec.source.persistentVolumeName === volume?.metadata.name,
  );
  return (
    <Section title={TEXT.chain}>
      <Facts
        rows={[
          [TEXT.usedBy, pods.length === 0 ? TEXT.noPod : <ObjectList key="pods" keys={pods} limit={5} />],
          [TEXT.claim, claim ? <ObjectLink key="claim" of={keyIn(claim)} /> : '–'],
          [TEXT.volume, volume ? <ObjectLink key="volume" of={keyIn(volume)} /> : TEXT.noneYet],
          volume && [TEXT.data, dataOf(volume)],
          attachment && [TEXT.attachedTo, <ObjectLink key="node" of={`Node//${attachment.spec.nodeName}`} />],
        ]}
      />
    </Section>
  );
}

function dataOf(volume: PersistentVolume): ReactNode {
  const place = placeOf(volume);
  if (volume.spec.csi && place) return TEXT.diskIn(place);
  if (!volume.spec.hostPath && !volume.spec.local) return TEXT.otherStorage;
  const [before, after] = aroundName(TEXT.folderOn);
  return place ? (
    <>
      {before} <ObjectLink of={`Node//${place}`} /> {after}
    </>
  ) : (
    TEXT.anyFolder
  );
}

/** What a claim or a volume says of access and class, and what the volume says of size and afterlife. */
export function termsOf(
  object: PersistentVolume | PersistentVolumeClaim,
  volume: PersistentVolume | undefined,
): Fact[] {
  const name = object.spec.storageClassName;
  return [
    volume && [TEXT.capacity, volume.spec.capacity?.storage],
    [TEXT.access, object.spec.accessModes?.map((mode) => <div key={mode}>{TEXT.modes[mode]}</div>)],
    [TEXT.class, name ? <ObjectLink key="class" of={`StorageClass//${name}`} /> : '–'],
    volume && [TEXT.afterwards, TEXT.policies[volume.spec.persistentVolumeReclaimPolicy ?? 'Retain']],
  ];
}

/** Where a pod can write, and how long each place lasts. */
export function PodVolumes({ pod }: { readonly pod: Pod }) {
  const rows = (pod.spec.volumes ?? []).map((volume) => rowOf(pod, volume)).filter(Boolean);
  return rows.length === 0 ? null : (
    <Section title={TEXT.volumes}>
      <Facts rows={rows} />
    </Section>
  );
}

function rowOf(pod: Pod, volume: Volume): Fact {
  const { name, emptyDir, hostPath, ephemeral } = volume;
  if (emptyDir) return [name, `emptyDir: ${TEXT.goesWithPod}`];
  if (hostPath) return [name, `hostPath: ${TEXT.staysOnNode}`];
  const claim = claimKeyIn(pod, volume);
  return (
    claim !== undefined && [
      name,
      <>
        {TEXT.claim} <ObjectLink of={claim} />: {ephemeral ? TEXT.goesWithPod : TEXT.outlives}
      </>,
    ]
  );
}
