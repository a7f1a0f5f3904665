import { useEffect, useState } from 'react';
import { COURSE } from '../../../../lessons/course/course.ts';
import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { chooseLesson } from '../../../features/editor/files.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import form from '../../../kit/Form.module.css';
import { chooseFile } from '../../../kit/files.ts';
import { readTextFile } from '../../../kit/read-file.ts';
import { newLessonText } from '../../../lessons/editor/templates.ts';
import { makeLesson } from '../../../lessons/guide/full-page.ts';
import { openHandout } from '../../../lessons/handout/lesson-files.ts';
import { draftText, openLessonEditor } from '../../../lessons/player/draft.ts';
import { yamlOf } from '../../../lessons/player/of-run.ts';
import { openLesson } from '../../../lessons/player/runner.ts';
import { lessonNamed } from '../../../lessons/player/source.ts';
import { useSession } from '../../../session/context.ts';
import { closeLesson } from '../../../session/guide.ts';
import { preferences } from '../../../session/preferences.ts';
import { useView } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';
import styles from './Presenter.module.css';
import { TEXT } from './text.ts';

const { exams: _, outages: __, ...PRESENTED } = COURSE;

const close = (session: Session): void => session.view.setState({ dialog: null });

function present(session: Session, source: Lesson | string, id?: string): void {
  session.view.setState({ dialog: null, presenting: true });
  void openLesson(session, source, { id });
}

function useOwnLesson(id: string): Lesson | undefined {
  const [lesson, setLesson] = useState<Lesson>();
  useEffect(() => void lessonNamed(id).then(setLesson), [id]);
  return lesson;
}

/** Where a teacher begins: the two lectures, their lab, their own lessons, and every lesson of Learn to present. */
export default function LessonsDialog() {
  const session = useSession();
  const isPresenting = useView((state) => state.presenting);
  const [problem, setProblem] = useState<string>();
  const presentFile = (file: File): void =>
    void readTextFile(file).then((read) =>
      'problem' in read ? setProblem(read.problem) : present(session, read.text),
    );
  const closing = (run: (session: Session) => unknown) => (): void => {
    close(session);
    run(session);
  };
  const { own } = TEXT.lessons;
  return (
    <Dialog title={TEXT.lessons.title} closeLabel={TEXT.lessons.close} onClose={() => close(session)}>
      <div className={styles.offers}>
        <Ready id="architecture" kind="lecture" />
        <Ready id="architecture-short" kind="lecture" />
        <Ready id="architecture-lab" kind="lab" />
      </div>
      <section className={form.section}>
        <h3 className={form.heading}>{own.title}</h3>
        <div className={styles.shelf}>
          {draftText() !== undefined && <Button onClick={() => openLessonEditor(session)}>{own.draft}</Button>}
          <Button onClick={() => openLessonEditor(session, newLessonText())}>{own.write}</Button>
          <Button onClick={closing(makeLesson)}>{own.ofRun}</Button>
          <Button onClick={isPresenting ? () => chooseFile('.yaml,.yml', presentFile) : closing(chooseLesson)}>
            {TEXT.lessons.file}
          </Button>
          {isPresenting ? (
            <Button onClick={closing(closeLesson)}>{TEXT.lessons.none}</Button>
          ) : (
            <Button onClick={() => session.view.setState({ dialog: 'marking' })}>{own.mark}</Button>
          )}
        </div>
        {problem !== undefined && (
          <p role="alert" className={form.error}>
            {problem}
          </p>
        )}
      </section>
      {Object.entries(PRESENTED).map(([shelf, ids]) => (
        <section key={shelf} className={form.section}>
          <h3 className={form.heading}>{TEXT.lessons.shelves[shelf as keyof typeof PRESENTED]}</h3>
          <div className={styles.shelf}>
            {ids.map((id) => (
              <Offer key={id} id={id} />
            ))}
          </div>
        </section>
      ))}
    </Dialog>
  );
}

function Ready({ id, kind }: { readonly id: string; readonly kind: 'lecture' | 'lab' }) {
  const session = useSession();
  const lesson = useOwnLesson(id);
  const { ready } = TEXT.lessons;
  const open = async (dialog: 'homework' | 'marking'): Promise<void> => {
    session.view.setState({ dialog: null, presenting: false });
    preferences.setState({ leftOpen: true });
    if (await openLesson(session, lesson as Lesson, { id })) session.view.setState({ dialog });
  };
  return (
    <section aria-label={lesson?.title}>
      <small>{lesson && ready[kind](lesson.minutes ?? 0)}</small>
      <h3>{lesson?.title}</h3>
      <p className={styles.description}>{lesson?.description}</p>
      {lesson && (
        <div className={styles.shelf}>
          {kind === 'lecture' ? (
            <>
              <Button look="primary" icon="present" onClick={() => present(session, lesson, id)}>
                {ready.present}
              </Button>
              <Button onClick={() => void openHandout(session, { id })}>{ready.handout}</Button>
            </>
          ) : (
            <>
              <Button look="primary" onClick={() => void open('homework')}>
                {ready.set}
              </Button>
              <Button onClick={() => void open('marking')}>{ready.mark}</Button>
            </>
          )}
          <Button onClick={() => openLessonEditor(session, yamlOf(lesson))}>{ready.edit}</Button>
        </div>
      )}
    </section>
  );
}

function Offer({ id }: { readonly id: string }) {
  const session = useSession();
  const lesson = useOwnLesson(id);
  return (
    <Button
      small
      disabled={lesson === undefined}
      title={lesson?.tagline}
      onClick={() => lesson && present(session, lesson, id)}
    >
      {lesson?.title ?? id}
    </Button>
  );
}
