import { lazy, useState } from 'react';
import type { Stop } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { BulletList } from '../../kit/Prose.tsx';
import { useSession } from '../../session/context.ts';
import { Control } from '../experiment/Control.tsx';
import { Cause } from '../player/Cause.tsx';
import { Goal, Hints } from '../player/Goal.tsx';
import { Onward } from '../player/Onward.tsx';
import { Printed } from '../player/Printed.tsx';
import { Problems } from '../player/Problems.tsx';
import { Question } from '../player/Question.tsx';
import { goTo } from '../player/runner.ts';
import { Said } from '../player/Said.tsx';
import { stopOf } from '../player/store.ts';
import { TEXT } from '../player/text.ts';
import { useLesson } from '../player/use-lesson.ts';
import { copyLessonLink, editLesson, leaveLesson, saveLesson } from './full-page.ts';
import styles from './Guide.module.css';
import { StopItem } from './StopItem.tsx';
import { isUnsolved } from './unsolved.ts';

const TasksInGuide = lazy(() => import('../tasks/TasksInGuide.tsx'));

const ShownWork = lazy(() => import('../homework/ShownWork.tsx'));

/** Any lesson beside the full stage, and what a teacher does with its file. */
export default function OpenLesson() {
  const session = useSession();
  const state = useLesson((all) => all);
  const { lesson, index, visits } = state;
  const stop = visits[index] && stopOf(state);
  const close = (): void => void leaveLesson(session);
  const ways = [
    [TEXT.panel.edit, () => editLesson(session)],
    [TEXT.panel.handout, () => import('../handout/lesson-files.ts').then(({ openHandout }) => openHandout(session))],
    [TEXT.panel.save, () => saveLesson(session)],
    [TEXT.panel.link, () => copyLessonLink(session)],
    [TEXT.panel.setHomework, () => session.view.setState({ dialog: 'homework' })],
    [TEXT.panel.markHomework, () => session.view.setState({ dialog: 'marking' })],
    [TEXT.panel.close, close],
  ] as const;
  return (
    <div className={styles.guide}>
      <header className={styles.head}>
        <h2 className={styles.title}>{lesson?.title ?? TEXT.panel.none}</h2>
        <Button look="plain" small icon="close" label={TEXT.panel.done} className={styles.close} onClick={close} />
      </header>
      <Problems />
      <Boundary>
        <ShownWork />
      </Boundary>
      <ol className={styles.stops} aria-label={TEXT.panel.stops}>
        {[...(lesson?.stops.keys() ?? [])].map((place) => (
          <StopItem
            key={place}
            name={stopOf(state, place)?.name ?? ''}
            ahead={place - index}
            isUnsolved={isUnsolved(lesson?.stops[place], state.visits[place]?.marks, state.answers[place])}
            onPress={() => void goTo(session, place)}
          >
            {place === index && stop && <Content stop={stop} />}
          </StopItem>
        ))}
      </ol>
      <div className={styles.next}>
        {ways.slice(lesson ? 0 : -1).map(([label, go]) => (
          <button key={label} type="button" className={styles.skip} onClick={() => void go()}>
            {label}
          </button>
        ))}
      </div>
    </div>
  );
}

function Content({
  stop: { name, intro, bullets, control, question, goal, say, tasks, exam },
}: {
  readonly stop: Stop;
}) {
  const session = useSession();
  const isReached = useLesson(({ phase }) => phase === 'reached');
  const printed = useLesson(({ visits, index }) => visits[index]?.stopRun?.printed);
  const [showsCause, setShowsCause] = useState(false);
  const [isTrying, setIsTrying] = useState(false);
  return (
    <>
      <Said text={intro} />
      <BulletList lines={bullets} />
      {control && <Button onClick={() => setIsTrying(true)}>{TEXT.panel.tryIt}</Button>}
      {isTrying && (
        <Dialog title={name} closeLabel={TEXT.panel.done} onClose={() => setIsTrying(false)}>
          <div className={styles.content}>
            <Control />
            <Question />
          </div>
        </Dialog>
      )}
      {tasks && (
        <Boundary>
          <TasksInGuide />
        </Boundary>
      )}
      {goal && <Goal goal={goal} />}
      {goal && !isReached && <Hints goal={goal} />}
      {exam && <Said text={TEXT.examInLearn} />}
      <Question isHeld={tasks !== undefined} />
      {isReached && printed && <Printed lines={printed} mark={question?.evidence?.mark} />}
      <div aria-live="polite">{isReached && <Said text={say} />}</div>
      {isReached && goal?.cause && (
        <Button aria-expanded={showsCause} onClick={() => setShowsCause(!showsCause)}>
          {showsCause ? TEXT.cause.hide : TEXT.cause.show}
        </Button>
      )}
      {isReached && goal && showsCause && <Cause goal={goal} />}
      <Onward onFinish={() => leaveLesson(session)} />
    </>
  );
}
