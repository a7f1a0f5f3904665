import { Button } from '../kit/Button.tsx';
import { Marks } from '../kit/Marks.tsx';
import { STORY_TEXT } from '../kit/story-text.ts';
import { useSession } from '../session/context.ts';
import { nextBeat, previousBeat } from '../session/story.ts';
import { Halves, Later } from './Sentence.tsx';
import styles from './ToldPanel.module.css';
import type { Told } from './telling.ts';
import { TEXT } from './text.ts';
import { showWhole } from './whole.ts';

interface ToldPanelProps {
  readonly told: Told;
  /** With one large button that goes on. */
  readonly hasKeys: boolean;
}

/** On a phone the sentence stands below the parts that it is about. */
export function ToldPanel({ told, hasKeys }: ToldPanelProps) {
  const session = useSession();
  const { lead, rest, place, count, hasNext, hasPrevious } = told;
  return (
    <section className={styles.panel} aria-label={STORY_TEXT.placeOf(place, count)}>
      <p className={styles.later}>
        <Later beat={told.beat} />
      </p>
      <p key={`${lead} ${rest}`} className={styles.words}>
        <Halves lead={lead} rest={rest} />
      </p>
      {hasKeys && !told.isDirected && (
        <>
          <Marks place={place} count={count} />
          <div className={styles.buttons}>
            <Button
              icon="chevronLeft"
              label={STORY_TEXT.previous}
              disabled={!hasPrevious}
              onClick={() => previousBeat(session)}
            />
            <Button
              look="primary"
              onClick={hasNext || !told.isShown ? () => nextBeat(session) : () => showWhole(session)}
            >
              {hasNext || !told.isShown ? STORY_TEXT.next : TEXT.showWhole}
            </Button>
          </div>
        </>
      )}
    </section>
  );
}
