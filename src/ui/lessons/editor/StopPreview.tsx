import type { ReactNode } from 'react';
import type { Stop } from '../../../lessons/format/lesson.ts';
import { hasPicture } from '../../../lessons/format/stop-kinds.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { BulletList, Prose } from '../../kit/Prose.tsx';
import { SceneImage } from '../handout/StopSheet.tsx';
import type { HandoutPage } from '../handout/sheets.ts';
import styles from './lesson-editor.module.css';

const MOST_LINES = 12;

/** A stop's sentences as they are written now, with its pictures at its beginning and its end. */
export function StopPreview({
  stop,
  sheet,
  waiting,
}: {
  readonly stop: Stop;
  readonly sheet: HandoutPage | undefined;
  /** Stands in the place of a picture that is not there. */
  readonly waiting: string;
}) {
  const { name, intro, bullets, question, tasks, goal, say } = stop;
  const changes = (stop.do ?? stop.until ?? tasks ?? goal ?? stop.control) !== undefined;
  const picture = (scene: Scene | undefined): ReactNode =>
    scene ? <SceneImage scene={scene} label={name} /> : <p className={styles.waiting}>{waiting}</p>;
  const printed = sheet?.printed?.slice(0, MOST_LINES).map(({ text, isCommand }) => (isCommand ? `$ ${text}` : text));
  return (
    <>
      <figure>
        <figcaption>
          <Prose text={(changes || question ? intro : (say ?? intro)) ?? name} />
        </figcaption>
        <BulletList lines={bullets ?? tasks?.map(({ text }) => text)} />
        {stop.example && <pre>{stop.example}</pre>}
        {hasPicture(stop) && picture(sheet?.before)}
      </figure>
      {question && (
        <figure>
          <figcaption>
            <Prose text={question.ask} />
          </figcaption>
          <BulletList lines={question.answers.map(({ text, right }) => (right ? `${text} ✓` : text))} />
        </figure>
      )}
      {(changes || (question && say)) && (
        <figure>
          <figcaption>
            <Prose text={say ?? name} />
          </figcaption>
          {printed && printed.length > 0 && <pre>{printed.join('\n')}</pre>}
          {changes && picture(sheet?.reached)}
        </figure>
      )}
    </>
  );
}
