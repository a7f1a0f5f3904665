/** Where the cluster has left the lesson's script, the page says what it has instead, and offers the way back. */

import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Difference } from '../../../../lessons/format/comparison.ts';
import { paragraphOf, withStop } from '../../../../words/writing.ts';
import { Button } from '../../../kit/Button.tsx';
import { contradictionsOf, sentencesOn } from '../../../lessons/player/contradictions.ts';
import { Onward } from '../../../lessons/player/Onward.tsx';
import { useAwaitsConclusion, useOffScript } from '../../../lessons/player/off-script.ts';
import { TEXT as OFF_SCRIPT } from '../../../lessons/player/off-script-text.ts';
import { restartStop } from '../../../lessons/player/runner.ts';
import { Paragraphs, Said } from '../../../lessons/player/Said.tsx';
import { stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { TEXT as TASKS } from '../../../lessons/tasks/text.ts';
import { latestStore } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import type { Leading } from './Card.tsx';
import styles from './off-script.module.css';
import { useTrouble } from './use-trouble.ts';

type WayBack = Pick<Leading, 'onAfresh'>;

/** The stop's introduction, which is marked as the plan where the cluster contradicts it. */
export function Introduction({ text, onAfresh }: WayBack & { readonly text: string | undefined }): ReactNode {
  const { opening, ending } = useOffScript();
  const isDamaged = useStore(latestStore(useSession()), ({ damage }) => damage !== undefined);
  const isOver = useLesson(({ phase }) => phase === 'reached');
  const isLeft = useLesson(({ preparing }) => preparing !== undefined);
  const stop = useLesson(stopOf);
  if (opening.length === 0 || isLeft) return <Paragraphs text={text} />;
  // What only the conditions of its tasks need does not make the introduction untrue.
  const declared = { name: '', assumes: { intro: stop?.assumes?.intro } };
  const isUntrue = text && contradictionsOf(opening, declared, 'intro').length > 0;
  return (
    <>
      {isUntrue ? (
        <div className={styles.planned}>
          <small>{OFF_SCRIPT.planned.opening}</small>
          <Paragraphs text={text} />
        </div>
      ) : (
        <Paragraphs text={text} />
      )}
      {ending.length === 0 && (isUntrue || !isOver) && !isDamaged && (
        <Instead differences={opening} onAfresh={onAfresh} />
      )}
    </>
  );
}

interface ConclusionProps extends WayBack {
  readonly children: ReactNode;
  /** Keeps the card from being empty during the comparison. */
  readonly meanwhile?: ReactNode;
}

/** Its children conclude the stop. They wait for the comparison, and give way to the facts where those differ. */
export function Conclusion({ children, meanwhile, onAfresh }: ConclusionProps): ReactNode {
  const { ending } = useOffScript();
  const isAwaited = useAwaitsConclusion();
  const { question, say } = useLesson(stopOf) ?? {};
  if (isAwaited) return meanwhile;
  if (ending.length === 0) return children;
  const right = question?.answers.find((answer) => answer.right);
  return (
    <>
      <Instead differences={ending} onAfresh={onAfresh} />
      {(right ?? say) && (
        <div className={styles.planned}>
          <small>{OFF_SCRIPT.planned.ending}</small>
          <Said text={right && paragraphOf([question?.ask, withStop(right.text)])} />
          <Said text={say} />
        </div>
      )}
    </>
  );
}

/** The way on opens with the conclusion, so that nobody skips that unseen. */
export function Continue({ onFinish }: { onFinish(): void }): ReactNode {
  return <Onward onFinish={onFinish} disabled={useAwaitsConclusion()} />;
}

function Instead({ differences, onAfresh }: WayBack & { readonly differences: readonly Difference[] }): ReactNode {
  const session = useSession();
  const { isInherited } = useOffScript();
  const stop = useLesson(stopOf);
  const isOver = useLesson(({ phase }) => phase === 'reached');
  const trouble = useTrouble();
  // While a stop is open, finding the cause may be its task.
  const explains = isOver && differences.some(({ what }) => what === 'ready' || what === 'served');
  const afresh = isInherited || stop?.tasks === undefined ? onAfresh : undefined;
  return (
    <div className={styles.instead}>
      <Said text={sentencesOn(differences)} />
      {explains && differences[0]?.what !== 'wanted' && differences[0]?.what !== 'exists' && <Said text={trouble} />}
      <Button small icon="history" onClick={afresh ?? (() => void restartStop(session))}>
        {afresh ? TASKS.fresh : TASKS.again}
      </Button>
    </div>
  );
}
