import type { ReactNode } from 'react';
import { calmOf, troubleOf } from '../../../health/at-rest.ts';
import { outlookText } from '../../../health/finding-text.ts';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { usePrognoses } from '../../session/diagnosis/use-prognoses.ts';
import { useHealth, useMirror } from '../../session/selectors.ts';
import type { AtRestProps } from '../../stage/Diagram.tsx';

/** The band's sentence once a story has ended, or while a step takes long. The step stays while nothing is wrong. */
export default function AtRest({ lastStep, render }: AtRestProps): ReactNode {
  const { mirror } = useSession();
  const diagnosis = useDiagnosis();
  const health = useHealth();
  const prognosis = usePrognoses().find(({ id }) => id === diagnosis.findings[0]?.id);
  const outlook = useMirror('now', () => outlookText(prognosis?.outlook, mirror.now));
  if (!diagnosis.isKnown) return lastStep || render({ lead: '', rest: '' });
  const trouble = troubleOf(diagnosis.isSecret ? [] : health, diagnosis, { outlook });
  return trouble ? render(trouble) : lastStep || render(calmOf(diagnosis));
}
