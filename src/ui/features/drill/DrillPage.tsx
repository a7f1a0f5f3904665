import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { crowdedOut } from '../../../model/drill/survey.ts';
import { assumptionsOf, usersOf } from '../../../own-app/report/assumptions.ts';
import { findingsOf } from '../../../own-app/report/findings.ts';
import { asMarkdown } from '../../../own-app/report/formats.ts';
import { Namer } from '../../../own-app/report/names.ts';
import { networkOf } from '../../../own-app/report/network.ts';
import { permissionsOf } from '../../../own-app/report/permissions.ts';
import { questionsOf } from '../../../own-app/report/questions.ts';
import { type DrillProgress, distinct } from '../../../own-app/report/run.ts';
import { headlineOf } from '../../../own-app/report/verdict.ts';
import { warningsOf } from '../../../own-app/report/warnings.ts';
import { MOST_NAMES, quoted, TEXT } from '../../../own-app/report/words.ts';
import { allOf } from '../../../words/lists.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { useSession } from '../../session/context.ts';
import { openPicture } from '../pictures/open.ts';
import { Answers } from './Answers.tsx';
import { CopyButton } from './CopyButton.tsx';
import styles from './Drill.module.css';
import { Findings } from './Findings.tsx';
import { Fold } from './Fold.tsx';
import { Nodes } from './Nodes.tsx';
import { Progress } from './Progress.tsx';
import { Prose, ProseList } from './Prose.tsx';
import { Questions } from './Questions.tsx';
import { Roles, RolesToKeep } from './Roles.tsx';
import { Rows } from './Rows.tsx';
import { Settings } from './Settings.tsx';
import { cancelDrill, type DrillState, drillStore, type Order, openDrill, restore, runDrill } from './store.ts';
import { PAGE } from './text.ts';

export default function DrillPage(): ReactNode {
  const session = useSession();
  const state = useStore(drillStore(session));
  const { status, progress, order, watched, error } = state;
  const top = useRef<HTMLHeadingElement>(null);
  useEffect(() => void openDrill(session), [session]);
  // A new drill is started far down the page, by a button that then goes away.
  useEffect(() => void (progress === undefined && top.current?.focus()), [progress]);
  return (
    <Dialog
      title={PAGE.title}
      closeLabel={PAGE.close}
      className={styles.page}
      onClose={() => session.view.setState({ dialog: null })}
    >
      <div className={styles.drill}>
        {watched && (
          <p className={styles.notice}>
            {PAGE.restoreWhy}{' '}
            <button type="button" className={styles.link} onClick={() => void restore(session)}>
              {PAGE.restore}
            </button>
          </p>
        )}
        <div className={styles.head}>
          <h3 ref={top} tabIndex={-1} className={styles.headline} aria-live="polite">
            <Prose>{titleOf(state)}</Prose>
          </h3>
          {status === 'running' && (
            <Button onClick={() => cancelDrill(session)}>
              {progress?.next?.isRetry ? PAGE.skipFixes : PAGE.cancel}
            </Button>
          )}
          {(status === 'cancelled' || status === 'failed') && (
            <Button onClick={() => void runDrill(session, order)}>{PAGE.again}</Button>
          )}
        </div>
        {status === 'running' && progress === undefined && (
          <p className={styles.progress}>
            <progress aria-label={PAGE.title} />
          </p>
        )}
        {error && <p className={styles.warning}>{error}</p>}
        {progress?.survey.obstacle === 'no-workloads' ? (
          <p className={styles.lead}>{PAGE.about}</p>
        ) : (
          progress && <Report state={state} progress={progress} />
        )}
      </div>
    </Dialog>
  );
}

function titleOf({ status, progress }: DrillState): string {
  if (status === 'failed') return PAGE.failed;
  if (progress === undefined) return status === 'running' ? PAGE.checking : PAGE.cancelledEarly;
  const done = progress.rows.length;
  const all = progress.survey.failures.length;
  const say = new Namer(progress.survey);
  const isCrowded = crowdedOut(progress.survey).length > 0;

  if (done === all || isCrowded) return headlineOf(progress, say);
  return status === 'running' ? PAGE.playing({ done: done + 1, all }) : PAGE.cancelled({ done, all });
}

function Report({ state, progress }: { readonly state: DrillState; readonly progress: DrillProgress }): ReactNode {
  const session = useSession();
  const { status, order, base, mistakes = [] } = state;
  const { survey, rows } = progress;
  const isFinal = rows.length === survey.failures.length;
  const say = new Namer(progress.survey);
  const onRun = (changed: Order): void => void runDrill(session, changed);
  const findings = findingsOf(progress, say);
  const patches = findings.flatMap(({ effect }) => effect?.fix?.changes ?? []);
  const changes = distinct([...(order.changes ?? []), ...patches]);
  const warnings = [...warningsOf(survey, say), ...mistakes.map(quoted)];
  const options = base?.options ?? {};

  return (
    <>
      {status === 'running' && <Progress progress={progress} say={say} />}
      <p className={styles.traffic}>
        <Prose>{survey.obstacle ? TEXT.obstacle[survey.obstacle] : usersOf(survey, say)}</Prose>
      </p>
      <Nodes survey={survey} order={order} options={options} onRun={onRun} />
      {order.changes && (
        <p className={styles.notice}>
          <Prose>{PAGE.withChanges(allOf(say.changes(order.changes, 2)))}</Prose>{' '}
          <button
            type="button"
            className={styles.link}
            onClick={() => void runDrill(session, { ...order, changes: undefined })}
          >
            {PAGE.withoutChanges}
          </button>
        </p>
      )}
      <RolesToKeep say={say} order={order} />
      {warnings.length > 0 && (
        <div className={styles.warning}>
          <ProseList items={warnings} />
        </div>
      )}
      <div className={styles.columns}>
        <div>
          <Answers report={progress} say={say} />
        </div>
        <div>
          <Findings findings={findings} survey={survey} isFinal={isFinal} />
          <Questions questions={questionsOf(progress, say, MOST_NAMES)} />
        </div>
      </div>
      {isFinal && (
        <div className={styles.actions}>
          {patches.length > 0 && status !== 'running' && (
            <Button look="primary" onClick={() => void runDrill(session, { ...order, changes })}>
              {PAGE.tryAll}
            </Button>
          )}
          <CopyButton label={PAGE.copyMarkdown} text={asMarkdown(progress, { hasDetails: true })} file="drill.md" />
          <code>npx kube-orrery drill PATH</code>
        </div>
      )}
      <Fold title={TEXT.rows}>
        <Rows report={progress} say={say} />
        <p className={styles.legend}>{PAGE.legend}</p>
      </Fold>
      {[networkOf(progress, say), permissionsOf(progress, say)].map(({ title, items, view }) => (
        <Fold key={view} title={title}>
          <ProseList items={items} />
          <button type="button" className={styles.link} onClick={() => openPicture(session, view)}>
            {PAGE.seePicture(title)}
          </button>
        </Fold>
      ))}
      <Roles survey={survey} say={say} order={order} onRun={onRun} />
      <Fold title={TEXT.assumptions.title}>
        <ProseList items={assumptionsOf(survey, say)} />
        <Settings survey={survey} say={say} order={order} options={options} onRun={onRun} />
      </Fold>
    </>
  );
}
