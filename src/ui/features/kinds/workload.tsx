import type { KubernetesObject } from '../../../model/api/object.ts';
import { useOwnedBy } from '../../session/selectors.ts';
import { Chips, type Fact, Facts, Meter, Note, ObjectList, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';

interface WantedProps {
  readonly object: KubernetesObject;
  readonly wanted: number;
  readonly actual: number;
  readonly ready: number;
  readonly more: readonly Fact[];
}

/** Desired state beside actual state: what a controller compares. */
export function Wanted({ object, wanted, actual, ready, more }: WantedProps) {
  const { generation } = object.metadata as { readonly generation?: number };
  const { observedGeneration } = ((object as { readonly status?: object }).status ?? {}) as {
    readonly observedGeneration?: number;
  };
  const isBehind = generation !== undefined && observedGeneration !== generation;
  return (
    <Section title={TEXT.desiredActual}>
      <Meter isFullGood label={TEXT.ready} share={wanted === 0 ? 1 : ready / wanted} />
      <Facts
        rows={[
          [TEXT.wanted, <b key="wanted">{wanted}</b>],
          [TEXT.actual, actual],
          [TEXT.readyCondition, `${ready}/${wanted}`],
          ...more,
        ]}
      />
      {isBehind && <Note icon="info">{`${TEXT.observed}: ${TEXT.observedBehind}`}</Note>}
    </Section>
  );
}

export function Selector({ of }: { readonly of: Readonly<Record<string, string>> | undefined }) {
  return (
    <Section title={TEXT.selector}>
      <Chips of={of} />
    </Section>
  );
}

export function Owned({ of: { metadata } }: { readonly of: KubernetesObject }) {
  const keys = useOwnedBy(metadata.uid ?? '');
  return (
    <Section title={`${TEXT.owned} (${keys.length})`}>
      <ObjectList keys={keys} />
    </Section>
  );
}
