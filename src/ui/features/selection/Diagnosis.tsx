import { Fragment, type ReactNode } from 'react';
import type { Pod } from '../../../model/api/generated/types.ts';
import { explanationOf, linkOf } from '../../../scene/health/finding-text.ts';
import { concerns } from '../../../scene/health/what-is-said.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { useFindingsOfPod } from '../../session/diagnosis/use-findings-of-pod.ts';
import { useObject } from '../../session/selectors.ts';
import { useAnswer } from '../../session/use-answer.ts';
import { Lead, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { whyNodeWon } from '../panel/why-node-won.ts';
import { Prospects } from './Prospects.tsx';

/** What is wrong with an object or a component now, by its key or address. Of a healthy pod, why it runs where it does. */
export function Diagnosis({ of }: { readonly of: string }): ReactNode {
  const { findings } = useDiagnosis();
  const isPod = of.startsWith('Pod/');
  const ofPod = useFindingsOfPod(isPod ? of : undefined);
  const own = ofPod?.length ? ofPod : findings.filter((finding) => concerns(finding, of));
  if (own.length === 0) return isPod && ofPod ? <WhyThisNode of={of} /> : null;
  return (
    <Section title={TEXT.whatIsWrong}>
      {own.map((finding) => (
        <Fragment key={finding.id}>
          <Lead>{`${linkOf(finding, of)} ${explanationOf(finding)}`.trim()}</Lead>
          <Prospects finding={finding} />
        </Fragment>
      ))}
    </Section>
  );
}

function WhyThisNode({ of }: { readonly of: string }): ReactNode {
  const pod = useObject(of) as Pod | undefined;
  const { namespace = '', name = '' } = pod?.metadata ?? {};
  const node = pod?.spec.nodeName;
  const decision = useAnswer({ ask: 'schedulingDecision', namespace, pod: name }, node);
  const reason = decision && decision.node === node ? whyNodeWon(decision) : undefined;
  if (reason === undefined) return null;
  return (
    <Section title={TEXT.whyThisNode}>
      <Lead>{reason}</Lead>
    </Section>
  );
}
