import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { spaceAfter } from '../../../words/writing.ts';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { detourNarrationOf } from './detour-narration.ts';

/** They follow the cluster. The second line may count down, so it is not announced. */
export default function DetourWords(): ReactNode {
  const { mirror } = useSession();
  useStore(mirror.store);
  const { lead, rest } = detourNarrationOf(mirror, useDiagnosis());
  return (
    <p>
      <b>{lead}</b>
      {spaceAfter(lead)}
      <span aria-live="off">{rest}</span>
    </p>
  );
}
