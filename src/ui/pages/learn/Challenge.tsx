import { lazy, useCallback, useEffect, useState } from 'react';
import type { Goal as Wanted } from '../../../model/lessons/lesson.ts';
import { ClusterDiagram } from '../../features/diagram/ClusterDiagram.tsx';
import { Goal, Hints } from '../../features/lesson/Goal.tsx';
import { Onward } from '../../features/lesson/Onward.tsx';
import { Problems } from '../../features/lesson/Problems.tsx';
import { Said } from '../../features/lesson/Said.tsx';
import { isAtEnd, stopOf } from '../../features/lesson/store.ts';
import { TEXT as LESSON } from '../../features/lesson/text.ts';
import { useLesson } from '../../features/lesson/use-lesson.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Tabs } from '../../kit/Tabs.tsx';
import { useSession } from '../../session/context.ts';
import { usePlayback } from '../../session/selectors.ts';
import { Bar } from './Bar.tsx';
import { type PageData, standingOf } from './catalogue.ts';
import { commandFor } from './commands.ts';
import { Ways } from './End.tsx';
import styles from './playing.module.css';
import { TEXT } from './text.ts';

const Terminal = lazy(() =>
  import('../../features/terminal/Terminal.tsx').then(({ Terminal }) => ({ default: Terminal })),
);
const Manifests = lazy(() => import('./Manifests.tsx').then(({ Manifests }) => ({ default: Manifests })));
const Events = lazy(() => import('../../features/events/Events.tsx').then(({ Events }) => ({ default: Events })));

const TABS = ['terminal', 'yaml', 'events'] as const;

interface ChallengeProps {
  readonly data: PageData;
  readonly goal: Wanted;
  onAgain(): void;
}

/** The picture shows what is wrong, the terminal finds out why. */
export function Challenge({ data, goal, onAgain }: ChallengeProps) {
  const session = useSession();
  const stop = useLesson(stopOf);
  const isSet = useLesson(({ visits, index }) => visits[index] !== undefined);
  const isPlaying = usePlayback((state) => state.playing);
  return (
    <div className={styles.challenge}>
      <Bar>
        <span className={styles.place}>{standingOf(data).place}</span>
        <button type="button" onClick={() => (isPlaying ? session.source.pause() : session.source.play())}>
          {isPlaying ? LESSON.pause : LESSON.play}
        </button>
        <button type="button" onClick={onAgain}>
          {TEXT.again}
        </button>
      </Bar>
      <main className={styles.scene}>
        <div className={styles.brief}>
          <h1>{stop?.name}</h1>
          <Said text={stop?.intro} />
          <Goal goal={goal} />
          <Problems />
        </div>
        <div className={styles.picture}>
          {isSet ? (
            <Boundary>
              <ClusterDiagram isEmbedded hasWords={false} />
            </Boundary>
          ) : (
            <p className="starting">{TEXT.starting}</p>
          )}
        </div>
      </main>
      <aside className={styles.tools} aria-label={TEXT.panels.label}>
        {isSet && <Tools data={data} goal={goal} onAgain={onAgain} />}
      </aside>
    </div>
  );
}

function Tools({ data, goal, onAgain }: ChallengeProps) {
  const session = useSession();
  const [tab, setTab] = useState<(typeof TABS)[number]>('terminal');
  const [mark, setMark] = useState<string>();
  const moves = useLesson((state) => (state.phase === 'reached' ? (state.moves ?? 0) : undefined));
  const say = useLesson(stopOf)?.say;
  const isLast = useLesson(isAtEnd);
  const run = useCallback(
    (line: string): void => {
      setTab('terminal');
      void import('../../features/terminal/run.ts').then(({ runInTerminal }) => runInTerminal(session, line));
    },
    [session],
  );
  // A click in the picture asks kubectl, which shows the command along with the details.
  useEffect(
    () =>
      session.view.subscribe(({ selection }, before) => {
        if (selection === null || selection === before.selection) return;
        run(selection.type === 'object' ? commandFor('describe', selection.key) : 'kubectl get all');
      }),
    [session, run],
  );
  return (
    <>
      <Tabs
        label={TEXT.panels.label}
        tabs={TABS.map((id) => ({ id, label: TEXT.panels[id] }))}
        selected={tab}
        onSelect={(id) => setTab(id)}
      >
        <Boundary resetKey={tab}>
          {tab === 'terminal' ? (
            <Terminal marked={mark?.replace(/[^\w :-]/g, '\\$&')} />
          ) : tab === 'yaml' ? (
            <Manifests onRun={run} />
          ) : (
            <Events />
          )}
        </Boundary>
      </Tabs>
      {moves === undefined ? (
        <div className={styles.help}>
          <Hints goal={goal} onMark={setMark} />
        </div>
      ) : (
        <div className={styles.met}>
          <h2>{LESSON.goal.met(moves)}</h2>
          <Said text={say} />
          {isLast ? <Ways data={data} /> : <Onward onFinish={onAgain} />}
        </div>
      )}
    </>
  );
}
