import type { VolumeAttachment } from '../../../model/api/generated/types.ts';
import { Facts, ObjectLink, Section, Sure, Warn } from '../panel/parts.tsx';
import { TEXT as COMMON } from '../panel/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { TEXT } from './storage/text.ts';

export const volumeAttachment: KindPage = { about: TEXT.about.attachment, Body };

function Body({ object: attachment }: SectionProps<VolumeAttachment>) {
  const { spec, status } = attachment;
  const error = status?.detachError ?? status?.attachError;
  return (
    <Section title={COMMON.status}>
      <Facts
        rows={[
          [TEXT.volume, <ObjectLink key="volume" of={`PersistentVolume//${spec.source.persistentVolumeName ?? ''}`} />],
          [COMMON.node, <ObjectLink key="node" of={`Node//${spec.nodeName}`} />],
          [TEXT.attached, <Sure key="attached" is={status?.attached === true} />],
        ]}
      />
      {error && <Warn>{error.message}</Warn>}
    </Section>
  );
}
