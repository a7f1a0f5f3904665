import type { ReactNode } from 'react';
import { waitText } from '../../../../scene/kit/sentence.ts';
import { Said } from '../../../lessons/player/Said.tsx';
import { TEXT } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useStepSaid } from '../../../lessons/player/use-step-said.ts';
import styles from './card.module.css';
import { beatSentence } from './Spoken.tsx';

/** The sentence while a stop plays. */
export function Narration(): ReactNode {
  const said = useStepSaid();
  const text = useLesson((state) => {
    if (said.voice === 'wait') return waitText(said.beat);
    return 'beat' in said ? beatSentence(state) : TEXT.watch;
  });
  return <Said key={text} className={styles.beat} text={text} />;
}
