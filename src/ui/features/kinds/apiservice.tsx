import type { APIService } from '../../../model/api/generated/types.ts';
import { useObject } from '../../session/selectors.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { Facts, ObjectLink, Section, Warn } from '../panel/parts.tsx';
import { TEXT } from './extensions/text.ts';
import type { KindPage } from './kind.ts';

export const apiService: KindPage = { about: TEXT.about.api, Body };

function Body({ of }: { readonly of: string }) {
  const given = useObject<APIService>(of);
  if (given === undefined) return null;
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
