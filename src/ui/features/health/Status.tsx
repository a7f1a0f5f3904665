import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { asShown } from '../../../model/pods/as-shown.ts';
import { type TopBarStatus, topBarStatusOf } from '../../../scene/health/top-bar.ts';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { useMirror } from '../../session/selectors.ts';
import { heldBackIn } from '../../session/story-state.ts';
import { HealthButton } from './HealthButton.tsx';

// It arrives together with its button, so that it opens without a download.
export { HealthPanel } from './HealthPanel.tsx';

export default function Status(): ReactNode {
  const { findings, isKnown } = useDiagnosis();
  const heldBack = useStore(useSession().story, heldBackIn);
  // As a string, it renders again only when its words change.
  const verdict = useMirror('frame', (mirror) => {
    const { health, isCrowded } = mirror;
    return JSON.stringify(topBarStatusOf(asShown(mirror, heldBack), { findings, health, isCrowded }));
  });
  return isKnown && <HealthButton {...(JSON.parse(verdict) as TopBarStatus)} />;
}
