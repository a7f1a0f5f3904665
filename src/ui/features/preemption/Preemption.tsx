import type { Event, Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Candidate } from '../../../model/views/scheduler.ts';
import { useSession } from '../../session/context.ts';
import { useKeysOfKind } from '../../session/selectors.ts';
import { useAnswer } from '../../session/use-answer.ts';
import { Facts, Folded, Lead, Note, ObjectLink, Section } from '../panel/parts.tsx';
import { TEXT } from './text.ts';

/** Who had to go for a pod. */
export function Victims({ pod: { metadata } }: { readonly pod: Pod }) {
  const question = { ask: 'schedulingDecision', namespace: metadata.namespace ?? '', pod: metadata.name } as const;
  const preemption = useAnswer(question, metadata.resourceVersion)?.preemption;
  if (preemption === undefined) return null;
  const { node, priority, victims, others } = preemption;
  const names = victims.map((victim) => (
    <div key={victim.pod}>
      <ObjectLink of={`Pod/${victim.pod}`} /> <small>{TEXT.victim(victim.priority, victim.breaksBudget)}</small>
    </div>
  ));
  return (
    <Section title={TEXT.title}>
      <Lead>{TEXT.madeRoom(priority, node)}</Lead>
      <Facts rows={[[TEXT.hadToGo, names]]} />
      {others.length > 0 && (
        <Folded title={TEXT.others} isInner>
          {() => (
            <>
              <Facts rows={others.map((other) => [other.node, costOf(other)])} />
              <Note>{TEXT.rule}</Note>
            </>
          )}
        </Folded>
      )}
    </Section>
  );
}

function costOf({ victims }: Candidate): string {
  return TEXT.cost(
    victims.length,
    victims[0]?.priority ?? 0,
    victims.filter(({ breaksBudget }) => breaksBudget).length,
  );
}

/** For whom a pod had to go; its Event still knows when the pod is gone. */
export function Preemptor({ of }: { readonly of: string }) {
  const { mirror } = useSession();
  const { kind, namespace, name } = splitKey(of);
  const uid = mirror.object(of)?.metadata.uid;
  const related = useKeysOfKind('Event')
    .filter((key) => kind === 'Pod' && key.startsWith(`Event/${namespace}/${name}.`))
    .map((key) => mirror.object<Event>(key))
    .findLast((event) => event?.reason === 'Preempted' && (!uid || event.involvedObject.uid === uid))?.related;
  if (related === undefined) return null;
  return (
    <Section title={TEXT.title}>
      <Lead>{TEXT.gaveWay}</Lead>
      <Facts rows={[[TEXT.for, <ObjectLink key="pod" of={`Pod/${related.namespace}/${related.name}`} />]]} />
    </Section>
  );
}
