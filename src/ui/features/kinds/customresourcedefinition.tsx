import type { CustomResourceDefinition, CustomResourceDefinitionVersion } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { keysOfDefinition } from '../../../scene/kit/summaries.ts';
import { listed } from '../../../words/lists.ts';
import { useSession } from '../../session/context.ts';
import { useRevision } from '../../session/selectors.ts';
import { Conditions } from '../panel/Conditions.tsx';
import { Facts, Note, ObjectLink, ObjectList, Section } from '../panel/parts.tsx';
import { TEXT as COMMON } from '../panel/text.ts';
import { TEXT } from './extensions/text.ts';
import type { KindPage, SectionProps } from './kind.ts';
import { allOf } from './storage/parts.tsx';

export const customResourceDefinition: KindPage = { about: TEXT.about.definition, Body };

/** Of every kind that is not built in. */
export const customResource: KindPage = { about: TEXT.about.custom, Body: CustomBody };

/** The YAML below has all of it. */
const MOST_FIELDS = 12;

function Body({ object: definition }: SectionProps<CustomResourceDefinition>) {
  const { mirror } = useSession();
  useRevision();
  const { group, names, scope, versions } = definition.spec;
  return (
    <>
      <Section title={TEXT.api}>
        <Facts
          rows={[
            [TEXT.kind, names.kind],
            [TEXT.group, group],
            [TEXT.scope, scope],
            [TEXT.versions, listed(versions.map(({ name, served, storage }) => TEXT.version(name, served, storage)))],
          ]}
        />
      </Section>
      {versions.map((version) => version.storage && <Fields key={version.name} version={version} />)}
      <Section title={TEXT.objects}>
        <ObjectList keys={keysOfDefinition(mirror, definition)} />
      </Section>
      <Conditions of={definition.status?.conditions} />
    </>
  );
}

function Fields({ version }: { readonly version: CustomResourceDefinitionVersion }) {
  const { properties = {}, required = [] } = version.schema?.openAPIV3Schema?.properties?.spec ?? {};
  const rows = Object.entries(properties).map(
    ([name, field]) =>
      [name, TEXT.field(field.type ?? TEXT.any, required.includes(name), JSON.stringify(field.default))] as const,
  );
  return rows.length === 0 ? null : (
    <Section title={TEXT.fields(version.name)}>
      <SomeFacts rows={rows} />
    </Section>
  );
}

function CustomBody({ of, object: { spec } }: SectionProps<KubernetesObject & { spec?: unknown }>) {
  const { mirror } = useSession();
  const definition = allOf<CustomResourceDefinition>(mirror, 'CustomResourceDefinition').find((one) =>
    keysOfDefinition(mirror, one).includes(of),
  );
  const rows = Object.entries(spec instanceof Object ? spec : {}).map(
    ([name, value]) => [name, value instanceof Object ? '…' : String(value)] as const,
  );
  return (
    <Section title={TEXT.content}>
      <SomeFacts
        rows={[definition && [TEXT.definedBy, <ObjectLink key="definition" of={keyIn(definition)} />], ...rows]}
      />
    </Section>
  );
}

function SomeFacts({ rows }: Parameters<typeof Facts>[0]) {
  return (
    <>
      <Facts rows={rows.slice(0, MOST_FIELDS)} />
      {rows.length > MOST_FIELDS && <Note>{COMMON.more(rows.length - MOST_FIELDS)}</Note>}
    </>
  );
}
