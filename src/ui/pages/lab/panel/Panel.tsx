import { type KeyboardEvent, type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { Browser } from '../../../features/browser/Browser.tsx';
import { perform } from '../../../features/diagram/perform.ts';
import { renderFollowed } from '../../../features/diagram/render-followed.tsx';
import { Terminal } from '../../../features/terminal/Terminal.tsx';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { Button } from '../../../kit/Button.tsx';
import { DeletionNotice } from '../../../kit/backup/BackupControls.tsx';
import { BackupDialog } from '../../../kit/backup/BackupDialog.tsx';
import { type Backup, download } from '../../../kit/backup/backup.ts';
import { TEXT as BACKUP } from '../../../kit/backup/text.ts';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { Handle } from '../../../kit/Handle.tsx';
import { Tabs } from '../../../kit/Tabs.tsx';
import { Explanation } from '../../../kit/terms/Explanation.tsx';
import { useMedia } from '../../../kit/use-media.ts';
import { useSession } from '../../../session/context.ts';
import { usePlayback, useView } from '../../../session/selectors.ts';
import { Diagram } from '../../../stage/Diagram.tsx';
import type { LabSite } from '../api.ts';
import { NameDialog, StartAgainDialog } from './Dialogs.tsx';
import { Files } from './Files.tsx';
import { openInOrrery } from './open-in-orrery.ts';
import styles from './Panel.module.css';
import { Question } from './Question.tsx';
import { Sentence } from './Sentence.tsx';
import { type LabTab, labStore } from './store.ts';
import { Tasks } from './Tasks.tsx';
import { TEXT } from './text.ts';

/** Below this height the terminal and the map take turns. */
const IS_LOW = '(max-height: 599px)';
const LEAST_HEIGHT = 120;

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
  const lab = labStore(session);
  const { tab: asked, turn, file, isWorthKeeping } = useStore(lab);
  const isEditing = useStore(terminalsStore(session), ({ shown }) => shown?.editor !== undefined);
  // What an editor would leave of the map is too little to read.
  const takesTurns = useMedia(IS_LOW) || isEditing;
  const [isCopying, setCopying] = useState(false);
  const [height, setHeight] = useState<number>();
  const tab = asked === 'terminal' && !takesTurns ? 'map' : asked;
  const ids: readonly LabTab[] = takesTurns ? ['terminal', 'map', 'files', 'browser'] : ['map', 'files', 'browser'];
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
  const hasFile = tab === 'files' && file !== undefined && !takesTurns;
  return (
    <div className={styles.parts} data-tab={takesTurns ? tab : undefined} data-has-file={hasFile}>
      <div className={styles.upper}>
        <Tabs
          label={TEXT.title}
          tabs={ids.map((id) => ({ id, label: TEXT.tabs[id] }))}
          selected={tab}
          onSelect={(id) => lab.setState({ tab: id, remark: undefined })}
          extra={<div className={styles.actions}>{actions}</div>}
        >
          <Boundary resetKey={tab}>
            {tab === 'map' && <MapWithSentence />}
            {tab === 'files' && <Files />}
            {tab === 'browser' && <Browser />}
          </Boundary>
        </Tabs>
      </div>
      <Notices backup={backup} />
      {isCopying && <BackupDialog backup={backup} onClose={() => setCopying(false)} />}
      <Tasks />
      <Question site={site} />
      <section className={styles.terminal} data-dark="" aria-label={TEXT.tabs.terminal} style={{ flexBasis: height }}>
        {!takesTurns && (
          <Handle
            edge="top"
            label={TEXT.terminalHeight}
            size={height ?? Math.round(innerHeight * 0.4)}
            least={LEAST_HEIGHT}
            most={innerHeight - LEAST_HEIGHT}
            onResize={setHeight}
          />
        )}
        {isWorthKeeping && <DeletionNotice backup={backup} />}
        <Boundary>
          <Terminal takesFocus={false} turn={turn} />
        </Boundary>
      </section>
      <Boundary isFloating>
        <Explanation />
      </Boundary>
    </div>
  );
}

function MapWithSentence(): ReactNode {
  const session = useSession();
  return (
    <div className={styles.map}>
      <div className={styles.picture}>
        <Diagram
          isEmbedded
          hasWords={false}
          hasBreadcrumb={useView(({ address }) => address !== 'map')}
          perform={(action) => perform(session, action)}
          renderFollowed={renderFollowed}
        />
      </div>
      <Sentence />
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
