import type { PersistentVolume, StorageClass } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { useSession } from '../../session/context.ts';
import { useRevision } from '../../session/selectors.ts';
import { Facts, ObjectList, Section } from '../panel/parts.tsx';
import { TEXT as COMMON } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { allOf } from './storage/parts.tsx';
import { TEXT } from './storage/text.ts';

export const storageClass: KindPage = { about: TEXT.about.class, Body };

function Body({ object: given }: SectionProps<StorageClass>) {
  const { mirror } = useSession();
  useRevision();
  const volumes = allOf<PersistentVolume>(mirror, 'PersistentVolume').filter(
    (volume) => volume.spec.storageClassName === given.metadata.name,
  );
  return (
    <>
      <Section title={TEXT.terms}>
        <Facts
          rows={[
            [TEXT.provisioner, given.provisioner],
            [TEXT.made, TEXT.bindings[given.volumeBindingMode ?? 'Immediate']],
            [TEXT.afterwards, TEXT.policies[given.reclaimPolicy ?? 'Delete']],
            [TEXT.grows, given.allowVolumeExpansion ? COMMON.yes : COMMON.no],
            [
              TEXT.isDefault,
              given.metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true'
                ? COMMON.yes
                : COMMON.no,
            ],
          ]}
        />
      </Section>
      <Section title={TEXT.volumes}>
        <ObjectList keys={volumes.map(keyIn)} />
      </Section>
    </>
  );
}
