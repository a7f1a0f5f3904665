import { type KeyboardEvent, type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { followEngine } from '../../../features/terminal/terminals.ts';
import { Button } from '../../../kit/Button.tsx';
import { DeletionNotice } from '../../../kit/backup/BackupControls.tsx';
import { BackupDialog } from '../../../kit/backup/BackupDialog.tsx';
import { type Backup, download } from '../../../kit/backup/backup.ts';
import { TEXT as BACKUP } from '../../../kit/backup/text.ts';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { Explanation } from '../../../kit/terms/Explanation.tsx';
import { useSession } from '../../../session/context.ts';
import { usePlayback, useView } from '../../../session/selectors.ts';
import type { LabSite } from '../api.ts';
import { Bench } from './Bench.tsx';
import { NameDialog, StartAgainDialog } from './Dialogs.tsx';
import { openInOrrery } from './open-in-orrery.ts';
import styles from './Panel.module.css';
import { Question } from './Question.tsx';
import { labStore } from './store.ts';
import { Tasks } from './Tasks.tsx';
import { TEXT } from './text.ts';

interface PanelProps {
  readonly site: LabSite;
  readonly backup: Backup;
  startAgain(): void;
}

export function Panel({ site, backup, startAgain }: PanelProps): ReactNode {
  const { stopped, naming } = useStore(labStore(useSession()));
  const [isAsking, setAsking] = useState(false);
  const hasLab = (stopped?.why === 'newer' || stopped?.why === 'unreadable') && site.copy === undefined;
  const ask = (): void => setAsking(true);
  const leave = ({ key, defaultPrevented, target }: KeyboardEvent): void => {
    if (key === 'Escape' && !defaultPrevented && (target as Element).closest('dialog') === null) site.leave();
  };
  return (
    <main className={styles.panel} aria-label={TEXT.panel} onKeyDown={leave}>
      <h1 className="visually-hidden">{TEXT.title}</h1>
      {stopped === undefined ? (
        <Running site={site} backup={backup} startAgain={ask} />
      ) : (
        <div className={styles.stopped}>
          <p role="alert">{stopped.text}</p>
          <div className={styles.row}>
            <Button look="primary" onClick={() => site.reopen()}>
              {stopped.why === 'taken' ? TEXT.continueHere : TEXT.retry}
            </Button>
            {hasLab && <Button onClick={() => download(backup)}>{BACKUP.download}</Button>}
            {stopped.why === 'unreadable' && site.copy === undefined && (
              <Button onClick={ask}>{TEXT.startAgain}</Button>
            )}
            <Button onClick={site.close}>{TEXT.close}</Button>
          </div>
        </div>
      )}
      {isAsking && <StartAgainDialog onAgreed={startAgain} onClose={() => setAsking(false)} />}
      {naming !== undefined && <NameDialog {...naming} site={site} />}
    </main>
  );
}

function Running({ site, backup, startAgain }: PanelProps): ReactNode {
  const session = useSession();
  const isWorthKeeping = useStore(labStore(session), (lab) => lab.isWorthKeeping);
  const [isCopying, setCopying] = useState(false);
  // The blocks are run in the terminal, also while another tool is shown.
  useEffect(() => followEngine(session), [session]);
  const actions = (
    <>
      <Button small look="plain" icon="leave" label={TEXT.open} onClick={() => openInOrrery(session, site.home)}>
        <span className={styles.wide}>{TEXT.open}</span>
      </Button>
      <Button small look="plain" icon="save" label={BACKUP.title} onClick={() => setCopying(true)} />
      <Button small look="plain" icon="history" label={TEXT.startAgain} onClick={startAgain}>
        <span className={styles.wide}>{TEXT.startAgain}</span>
      </Button>
      <Button small look="plain" icon="close" label={TEXT.close} onClick={site.close} />
    </>
  );
  return (
    <div className={styles.parts}>
      <Bench actions={<div className={styles.actions}>{actions}</div>} />
      <Notices backup={backup} />
      {isCopying && <BackupDialog backup={backup} onClose={() => setCopying(false)} />}
      <Tasks />
      <Question site={site} />
      {isWorthKeeping && <DeletionNotice backup={backup} />}
      <Boundary isFloating>
        <Explanation />
      </Boundary>
    </div>
  );
}

function Notices({ backup }: Pick<PanelProps, 'backup'>): ReactNode {
  const lab = labStore(useSession());
  const { unsaved, notices, remark } = useStore(lab);
  const refusal = useView((state) => state.refusal?.message);
  const problem = usePlayback(({ stopped }) => stopped && TEXT.engineStopped(stopped)) ?? refusal;
  return (
    <div role="alert" className={styles.notices}>
      {unsaved !== undefined && (
        <p>
          {TEXT.unsaved[unsaved]}
          <Button small onClick={() => download(backup)}>
            {BACKUP.download}
          </Button>
        </p>
      )}
      {problem !== undefined && <p>{problem}</p>}
      {remark !== undefined && <p className={styles.remark}>{remark}</p>}
      {notices.slice(0, 1).map((notice) => (
        <p key={notice}>
          <span>{notice}</span>
          <Button
            small
            look="plain"
            icon="close"
            label={TEXT.dismiss}
            onClick={() => lab.setState({ notices: notices.slice(1) })}
          />
        </p>
      ))}
    </div>
  );
}
