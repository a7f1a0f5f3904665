import type { ReactNode } from 'react';
import { diagnosisOf } from '../../../health/apps/diagnosis.ts';
import { say } from '../../../words/index.ts';
import { useSession } from '../../session/context.ts';
import { useApps } from '../health/Apps.tsx';
import { Lead, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';

/** What is wrong with an object now, in the same words as the health of the apps. */
export function Diagnosis({ objectKey }: { readonly objectKey: string }): ReactNode {
  const { mirror } = useSession();
  const why = diagnosisOf(objectKey, useApps(), mirror);
  if (why === undefined) return null;
  return (
    <Section title={TEXT.whyNotReady}>
      <Lead>{say(why)}</Lead>
    </Section>
  );
}
