import type { ReactNode } from 'react';
import { wordsOfVerdict } from '../../../scene/health/at-rest.ts';
import { useProspect } from '../../session/diagnosis/use-prospect.ts';
import type { AtRestProps } from '../../stage/Diagram.tsx';

/** Says how the cluster is now, and what will become of that. */
export default function AtRest({ verdict, isScripted, render }: AtRestProps): ReactNode {
  const { outlook } = useProspect(verdict.voice === 'finding' ? verdict.finding : undefined);
  const words = wordsOfVerdict(verdict, { outlook });
  return render(isScripted && verdict.voice === 'calm' ? { lead: words.lead, rest: '' } : words);
}
