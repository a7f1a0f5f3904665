import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../model/api/generated/types.ts';
import { podSurroundingsIn, whyUnbound } from '../../../model/pods/why-pod-waits.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { useSession } from '../../session/context.ts';
import { useRevision } from '../../session/selectors.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { Facts, Lead, Section } from '../panel/parts.tsx';
import { TEXT as COMMON } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { allOf, Chain, Phase, termsOf } from './storage/parts.tsx';
import { TEXT } from './storage/text.ts';

export const persistentVolumeClaim: KindPage = { about: TEXT.about.claim, Body, Badge: Phase };

const MOST_VOLUMES = 6;

function Body({ object: claim }: SectionProps<PersistentVolumeClaim>) {
  const { mirror } = useSession();
  useRevision();
  const volume = mirror.object<PersistentVolume>(`PersistentVolume//${claim.spec.volumeName}`);
  const why = whyOf(mirror, claim);
  return (
    <>
      {why && (
        <Section title={COMMON.whyWaits}>
          <Lead>{why}</Lead>
        </Section>
      )}
      {claim.status?.phase === 'Pending' && <Unbound />}
      <Chain claim={claim} volume={volume} />
      <Section title={TEXT.terms}>
        <Facts rows={[[TEXT.asked, claim.spec.resources?.requests?.storage], ...termsOf(claim, volume)]} />
      </Section>
      <Conditions of={claim.status?.conditions} />
    </>
  );
}

function whyOf(mirror: Mirror, claim: PersistentVolumeClaim): string | undefined {
  if (claim.metadata.deletionTimestamp) return TEXT.protected;
  const complaint = whyUnbound(claim, podSurroundingsIn(mirror));
  if (complaint || claim.spec.volumeName) return complaint;
  const node = claim.metadata.annotations?.['volume.kubernetes.io/selected-node'];
  if (node) return TEXT.beingMade(node);
  const mode = mirror.object<StorageClass>(`StorageClass//${claim.spec.storageClassName}`)?.volumeBindingMode;
  return mode === 'WaitForFirstConsumer' ? TEXT.waitsForPod : undefined;
}

/** No event says why a volume that looks free is not taken: here are their terms, to compare with the claim's. */
function Unbound() {
  const { mirror } = useSession();
  const rows = allOf<PersistentVolume>(mirror, 'PersistentVolume')
    .filter(({ status }) => status?.phase !== 'Bound')
    .map(({ metadata, spec, status }) => {
      const terms = [
        status?.phase,
        spec.capacity?.storage,
        ...(spec.accessModes ?? []),
        TEXT.ofClass(spec.storageClassName || undefined),
      ];
      return [metadata.name, terms.join(', ')] as const;
    });
  return rows.length === 0 ? null : (
    <Section title={TEXT.unbound}>
      <Facts rows={rows.slice(0, MOST_VOLUMES)} />
    </Section>
  );
}
