import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { findingsOf, headlineOf } from '../../../export/drill/findings.ts';
import { asMarkdown } from '../../../export/drill/formats.ts';
import { type DrillProgress, distinct } from '../../../export/drill/run.ts';
import { Sentences } from '../../../export/drill/sentences.ts';
import { TEXT } from '../../../export/drill/words.ts';
import { crowdedOut } from '../../../model/drill-survey.ts';
import { allOf } from '../../../words/lists.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { useSession } from '../../session/context.ts';
import { openPicture } from '../pictures/open.ts';
import { CopyButton } from './CopyButton.tsx';
import styles from './Drill.module.css';
import { Fates } from './Fates.tsx';
import { Findings } from './Findings.tsx';
import { Nodes } from './Nodes.tsx';
import { Progress } from './Progress.tsx';
import { Prose } from './Prose.tsx';
import { Roles, RolesToKeep } from './Roles.tsx';
import { Rows } from './Rows.tsx';
import { Settings } from './Settings.tsx';
import { cancelDrill, type DrillState, drillStore, openDrill, restore, runDrill } from './store.ts';
import { PAGE } from './text.ts';
import { SECTIONS, sectionOf, Verdict } from './Verdict.tsx';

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
          progress && <Report {...{ state, progress }} />
        )}
      </div>
    </Dialog>
  );
}

function titleOf({ status, progress }: DrillState): string {
  if (status === 'failed') return PAGE.failed;
  if (progress === undefined) return status === 'running' ? PAGE.checking : PAGE.cancelledEarly;
  const [done, all] = [progress.rows.length, progress.survey.failures.length];
  const say = new Sentences(progress, 'short');
  const isCrowded = crowdedOut(progress.survey).length > 0;
  if (done === all && say.tally && !isCrowded) return say.withAbsence(say.tally);
  if (done === all || isCrowded) return headlineOf(progress, say);
  return status === 'running' ? PAGE.playing({ done: done + 1, all }) : PAGE.cancelled({ done, all });
}

function Report({ state, progress }: { readonly state: DrillState; readonly progress: DrillProgress }): ReactNode {
  const session = useSession();
  const { status, order, base } = state;
  const { survey, rows } = progress;
  const isFinal = rows.length === survey.failures.length;
  const say = new Sentences(progress, 'short');
  const assumptions = useRef<HTMLElement>(null);
  const findings = findingsOf(progress, say);
  const patches = findings.flatMap(({ fix }) => fix?.changes ?? []);
  const changes = distinct([...(order.changes ?? []), ...patches]);
  // Each has a path and often a URL, so several of them would push the answers off the screen.
  const folded = survey.undeployed && survey.undeployed.length > 1 ? survey.undeployed : undefined;
  const warnings = [...say.warnings, ...(folded ? say.unplayed : say.gaps)];
  const options = base?.options ?? {};
  const list = (items: readonly string[]): ReactNode => (
    <ul>
      {items.map((item) => (
        <li key={item}>
          <Prose>{item}</Prose>
        </li>
      ))}
    </ul>
  );
  const nodes = (
    <Nodes {...{ survey, order, options }} naming={say.naming} onRun={(changed) => void runDrill(session, changed)} />
  );
  // The answers come first, unless they depend on the choice of nodes or there are none.
  const isAboutNodes = order.nodes !== undefined || crowdedOut(survey).length > 0 || survey.failures.length === 0;
  return (
    <>
      {status === 'running' && <Progress {...{ progress, say }} />}
      {!survey.obstacle && (
        <p className={styles.traffic}>
          <Prose>{say.traffic}</Prose>{' '}
          <button type="button" className={styles.link} onClick={() => assumptions.current?.focus()}>
            {PAGE.seeAssumptions}
          </button>
        </p>
      )}
      {isAboutNodes && nodes}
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
      <RolesToKeep {...{ say, order }} />
      {(warnings.length > 0 || folded) && (
        <div className={styles.warning}>
          {warnings.length > 0 && list(warnings)}
          {folded && (
            <details>
              <summary>{TEXT.warning.leftOut(folded.length)}</summary>
              {list(folded)}
            </details>
          )}
        </div>
      )}
      <Verdict report={progress} say={say} footnote={!isAboutNodes && nodes} />
      <Findings {...{ findings, survey, say, isFinal }} />
      {isFinal && (
        <div className={styles.actions}>
          {patches.length > 0 && status !== 'running' && (
            <Button look="primary" onClick={() => void runDrill(session, { ...order, changes })}>
              {PAGE.tryAll}
            </Button>
          )}
          <CopyButton label={PAGE.copyMarkdown} text={asMarkdown(progress)} file="drill.md" />
          <code>npx kube-orrery drill PATH</code>
        </div>
      )}
      <Fates report={progress} say={say} />
      <Roles {...{ survey, say, order }} onRun={(changed) => void runDrill(session, changed)} />
      <section>
        <h3>{TEXT.rows}</h3>
        <p className={styles.lead}>{survey.obstacle ? say.method : TEXT.method}</p>
        {say.blindSpot && (
          <p className={styles.warning}>
            <Prose>{say.blindSpot}</Prose>{' '}
            <button
              type="button"
              className={styles.link}
              onClick={() => assumptions.current?.querySelector('select')?.focus()}
            >
              {PAGE.addCalls}
            </button>
          </p>
        )}
        {rows.length > 0 && (
          <>
            <Rows report={progress} say={say} />
            <p className={styles.legend}>{PAGE.legend}</p>
          </>
        )}
      </section>
      {Object.entries(SECTIONS).map(([topic, sayOf]) => {
        const { title, items, view } = sayOf(progress, say);
        return (
          <section key={topic} id={sectionOf(topic)} tabIndex={-1}>
            <h3>{title}</h3>
            {list(items)}
            <button type="button" className={styles.link} onClick={() => openPicture(session, view)}>
              {PAGE.seePicture(title)}
            </button>
          </section>
        );
      })}
      <section ref={assumptions} tabIndex={-1}>
        <h3>{TEXT.assumptions.title}</h3>
        {list(say.assumptions)}
        <Settings {...{ survey, say, order, options }} onRun={(changed) => void runDrill(session, changed)} />
      </section>
    </>
  );
}
