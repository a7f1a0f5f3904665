import { type ReactNode, useEffect, useRef } from 'react';
import { hasCondition } from '../../../model/api/conditions.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { ageText, virtualTime } from '../../../scene/kit/api-time.ts';
import { useMachine, useObject, useOwnedBy, useView } from '../../session/selectors.ts';
import { useSecond } from '../../session/use-slow.ts';
import { kindPage } from '../kinds/index.ts';
import { Effects } from '../panel/Effects.tsx';
import { Chips, Facts, Folded, Head, Lead, Note, ObjectLink, ObjectList, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { Why } from '../panel/Why.tsx';
import { Preemptor } from '../preemption/Preemption.tsx';
import { BreakIt } from '../selection/BreakIt.tsx';
import { Diagnosis } from '../selection/Diagnosis.tsx';
import { ObjectEvents } from './Events.tsx';
import { Offers } from './Offers.tsx';
import { RelatedObjects } from './RelatedObjects.tsx';
import { Yaml } from './YamlView.tsx';

/** One API object. */
export function ObjectPanel({ objectKey }: { readonly objectKey: string }) {
  const object = useObject(objectKey);
  const { kind, namespace, name } = splitKey(objectKey);
  const { about, Body, More, Badge: KindBadge } = kindPage(kind, object?.apiVersion);
  const target: Selection = { type: 'object', key: objectKey };
  const ref = { apiVersion: object?.apiVersion, kind, namespace: namespace || undefined, name };
  return (
    <>
      <Head
        kicker={namespace === '' ? kind : `${kind} · ${namespace}`}
        title={name}
        badge={object !== undefined && KindBadge && <KindBadge of={objectKey} object={object} />}
      >
        <Lead>{about}</Lead>
      </Head>
      {object === undefined ? (
        <Gone objectKey={objectKey} />
      ) : (
        <>
          {Body !== undefined && <Body of={objectKey} object={object} />}
          <Offers objectKey={objectKey} />
          <RelatedObjects objectKey={objectKey} />
          <ShownWhenAsked objectKey={objectKey}>
            <Why target={ref} version={object.metadata.resourceVersion} />
          </ShownWhenAsked>
          <Effects target={ref} version={object.metadata.resourceVersion} />
          <BreakIt target={target} />
          <ObjectEvents of={ref} />
          {More !== undefined && <More of={objectKey} object={object} />}
          <Metadata object={object} />
          <Folded title={TEXT.yaml}>{() => <Yaml object={object} />}</Folded>
        </>
      )}
    </>
  );
}

/** The causes, after what is wrong now. It scrolls there when the reader has asked why. */
function ShownWhenAsked({ objectKey, children }: { readonly objectKey: string; readonly children: ReactNode }) {
  const element = useRef<HTMLDivElement>(null);
  const asked = useView(({ whyAsked }) => whyAsked);
  const object = useObject(objectKey);
  // The page of a pod that is not ready begins with the reason.
  const hasSaidWhy = object?.kind === 'Pod' && !hasCondition(object as Pod, 'Ready');
  useEffect(() => {
    if (asked > 0) element.current?.scrollIntoView({ block: 'start' });
  }, [asked]);
  return (
    <div ref={element}>
      {(asked > 0 || !hasSaidWhy) && <Diagnosis of={objectKey} />}
      {children}
    </div>
  );
}

/** A machine can be there although its Node is not. */
function Gone({ objectKey }: { readonly objectKey: string }) {
  const { kind, name } = splitKey(objectKey);
  const machine = useMachine(kind === 'Node' ? name : '');
  return (
    <>
      <Section title={TEXT.status}>
        <Note icon="info">{TEXT.gone}</Note>
        {machine !== undefined && <Facts rows={[[TEXT.power, machine.powered ? TEXT.on : TEXT.off]]} />}
      </Section>
      <RelatedObjects objectKey={objectKey} />
      <Preemptor of={objectKey} />
      <BreakIt target={{ type: 'object', key: objectKey }} />
    </>
  );
}

function Metadata({ object }: { readonly object: KubernetesObject }) {
  const { metadata, kind } = object;
  const owner =
    metadata.ownerReferences?.find(({ controller }) => controller === true) ?? metadata.ownerReferences?.[0];
  const owned = useOwnedBy(metadata.uid ?? '');
  return (
    <>
      <Section title={TEXT.labels}>
        <Chips of={metadata.labels} />
        <Facts
          rows={[
            owner !== undefined && [
              TEXT.owner,
              <ObjectLink key="owner" of={`${owner.kind}/${metadata.namespace ?? ''}/${owner.name}`}>
                {owner.kind} {owner.name}
              </ObjectLink>,
            ],
            [TEXT.age, <Age key="age" since={metadata.creationTimestamp} />],
          ]}
        />
      </Section>
      {owned.length > 0 && kindPage(kind).Body === undefined && (
        <Section title={TEXT.owned}>
          <ObjectList keys={owned} />
        </Section>
      )}
    </>
  );
}

function Age({ since }: { readonly since: string | undefined }) {
  const now = useSecond();
  return <>{ageText(now, virtualTime(since))}</>;
}
