import type { PersistentVolume, PersistentVolumeClaim } from '../../../model/api/generated/types.ts';
import { useSession } from '../../session/context.ts';
import { useRevision } from '../../session/selectors.ts';
import { Facts, Lead, Section } from '../panel/parts.tsx';
import { TEXT as COMMON } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { Chain, Phase, termsOf } from './storage/parts.tsx';
import { TEXT } from './storage/text.ts';

export const persistentVolume: KindPage = { about: TEXT.about.volume, Body, Badge: Phase };

function Body({ object: volume }: SectionProps<PersistentVolume>) {
  const { mirror } = useSession();
  useRevision();
  const { namespace, name, uid } = volume.spec.claimRef ?? {};
  const claim = mirror.object<PersistentVolumeClaim>(`PersistentVolumeClaim/${namespace}/${name}`);
  const { phase, message = phase === 'Released' ? TEXT.released : '' } = volume.status ?? {};
  return (
    <>
      {message && (
        <Section title={COMMON.status}>
          <Lead>{message}</Lead>
        </Section>
      )}
      <Chain claim={claim?.metadata.uid === uid ? claim : undefined} volume={volume} />
      <Section title={TEXT.terms}>
        <Facts rows={termsOf(volume, volume)} />
      </Section>
    </>
  );
}
