import { lazy } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { LanguageSwitch } from '../../kit/LanguageSwitch.tsx';
import { Logo } from '../../kit/Logo.tsx';
import { siteHas } from '../../kit/site-parts.ts';
import { Explanation } from '../../kit/terms/Explanation.tsx';
import { Poll } from '../../lessons/teach/Poll.tsx';
import type { Asked, TeachersScreen } from '../../lessons/teach/scene.ts';
import { POLL, STUDENT } from '../../lessons/teach/text.ts';
import { useSession } from '../../session/context.ts';
import { usePlayback, useView } from '../../session/selectors.ts';
import { select, selectionId } from '../../session/view.ts';
import { attendingStore, vote } from './attending.ts';
import { FollowedStage } from './FollowedStage.tsx';
import { comeBack, explore, followingStore } from './following.ts';
import styles from './pages.module.css';

export { attend } from './attending.ts';

const App = lazy(() => import('../full/App.tsx').then(({ App }) => ({ default: App })));
const Inspector = lazy(() =>
  import('../../features/inspector/Inspector.tsx').then(({ Inspector }) => ({ default: Inspector })),
);

/** The teacher's stage and question; or the whole of Orrery on a copy of it, with a way back. */
export function StudentPage() {
  const session = useSession();
  const { scene, isAlone, problem } = useStore(followingStore(session));
  const { state, refusal } = useStore(attendingStore(session));
  const isRough = usePlayback(({ led }) => led === 'roughly');
  const stopped = usePlayback((now) => now.stopped ?? now.missing);
  if (isAlone) return <Alone question={scene?.question} />;
  const wrong = problem ?? stopped;
  const sentence = refusal ?? (wrong === undefined ? STUDENT.states[state] : STUDENT.unreadable(wrong));
  const isShown = scene !== undefined && wrong === undefined;
  return (
    <div className={styles.page}>
      <header className={styles.bar}>
        <Logo />
        <div className={styles.heading}>
          <h1>{scene?.isDetour ? STUDENT.whatIf : (scene?.title ?? STUDENT.title)}</h1>
          {isShown && (
            <p role="status" data-live={state === 'live'}>
              {isRough && state === 'live' ? STUDENT.otherVersion : sentence}
            </p>
          )}
        </div>
        {!isShown && siteHas('manual') && (
          <a href="manual/index.html" target="_blank" rel="noreferrer">
            {STUDENT.manual}
          </a>
        )}
        {isShown && (
          <Button icon="search" onClick={() => explore(session)}>
            {STUDENT.explore}
          </Button>
        )}
        <LanguageSwitch />
      </header>
      <div className={styles.columns}>
        <main className={styles.stage}>
          {isShown ? (
            <FollowedStage scene={scene} />
          ) : (
            <p role="status" className={styles.empty}>
              {sentence}
            </p>
          )}
          {scene?.question !== undefined && state !== 'over' && <Ballot question={scene.question} />}
        </main>
        {isShown && <Details scene={scene} />}
      </div>
      <Explanation />
    </div>
  );
}

function Ballot({ question }: { readonly question: Asked }) {
  const session = useSession();
  const chosen = useStore(attendingStore(session), ({ answers }) => answers[question.id]);
  const hint = chosen === undefined ? POLL.choose : POLL.chosen;
  return (
    <Poll question={question} chosen={chosen} hint={hint} onChoose={(answer) => vote(session, question.id, answer)} />
  );
}

/** Of what the student or the teacher has selected; on a phone the teacher's would cover the stage. */
function Details({ scene }: { readonly scene: TeachersScreen }) {
  const session = useSession();
  const selected = useView(({ selection }) => selectionId(selection));
  if (selected === '') return null;
  const isOwn = selected !== selectionId(scene.selection);
  return (
    <aside className={styles.details} aria-label={STUDENT.details} data-own={isOwn}>
      {isOwn && (
        <Button
          className={styles.close}
          look="plain"
          icon="close"
          label={STUDENT.close}
          onClick={() => select(session, null)}
        />
      )}
      <Boundary>
        <Inspector />
      </Boundary>
    </aside>
  );
}

function Alone({ question }: { readonly question: Asked | undefined }) {
  const session = useSession();
  const isAsked = question !== undefined && question.right === undefined;
  return (
    <div className={styles.page}>
      <section className={`${styles.bar} ${styles.alone}`} aria-label={STUDENT.title}>
        <p role="status">{isAsked ? STUDENT.asked : STUDENT.alone}</p>
        <Button look="primary" icon="arrowLeft" onClick={() => comeBack(session)}>
          {STUDENT.back}
        </Button>
      </section>
      <div className={styles.whole}>
        <Boundary>
          <App addressProblems={[]} />
        </Boundary>
      </div>
    </div>
  );
}
