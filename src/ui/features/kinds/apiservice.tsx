import type { APIService } from '../../../model/api/generated/types.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { Facts, ObjectLink, Section, Warn } from '../panel/parts.tsx';
import { TEXT } from './extensions/text.ts';
import type { KindPage, SectionProps } from './kind.ts';

export const apiService: KindPage = { about: TEXT.about.api, Body };

function Body({ object: given }: SectionProps<APIService>) {
  const { group = '', version, service } = given.spec;
  const trouble = given.status?.conditions?.find(({ status }) => status !== 'True');
  return (
    <>
      <Section title={TEXT.api}>
        <Facts
          rows={[
            [TEXT.group, `${group}/${version}`],
            [
              TEXT.servedBy,
              service ? <ObjectLink key="service" of={`Service/${service.namespace}/${service.name}`} /> : TEXT.itself,
            ],
          ]}
        />
        {trouble && <Warn>{trouble.message}</Warn>}
      </Section>
      <Conditions of={given.status?.conditions} />
    </>
  );
}
