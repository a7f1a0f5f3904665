import { type ReactNode, useState } from 'react';
import { Button } from '../../kit/Button.tsx';
import { code } from '../../kit/Prose.tsx';
import { preferences } from '../../session/preferences.ts';
import { RunButton } from '../terminal/RunButton.tsx';
import styles from './NextCommand.module.css';
import { type Progress, useProgress } from './progress.ts';
import { stepOf } from './project.ts';
import { TEXT } from './text.ts';

/** Offers the next command for the reader's own app, below the terminal. */
export default function NextCommand(): ReactNode {
  const progress = useProgress();
  return progress && <Offer {...progress} />;
}

/** The reader may leaf through the steps, until the run comes to another one. */
function Offer({ project, step: reached }: Progress): ReactNode {
  const place = `${project.name} ${reached}`;
  const [leafed, setLeafed] = useState({ place, step: reached });
  if (leafed.place !== place) setLeafed({ place, step: reached });
  const { step } = leafed;
  const { id, line } = stepOf(project, step);
  const go = (by: number) => (): void => setLeafed({ place, step: step + by });
  return (
    <section className={styles.next} aria-label={TEXT.title}>
      <div className={styles.row}>
        <p aria-live="polite">{TEXT.steps[id]}</p>
        <Button small look="plain" icon="chevronLeft" label={TEXT.previous} disabled={step === 0} onClick={go(-1)} />
        <Button small look="plain" icon="chevronRight" label={TEXT.next} onClick={go(1)} />
        <Button
          small
          look="plain"
          icon="close"
          label={TEXT.hide}
          onClick={() => preferences.setState({ ownProject: '' })}
        />
      </div>
      <div className={`${styles.row} ${styles.command}`}>
        {code(line)}
        <RunButton line={line} />
      </div>
    </section>
  );
}
