import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { say } from '../../../../words/first-words.ts';
import { saveRun } from '../../../features/runs/runs.ts';
import { copyRun } from '../../../features/share/link.ts';
import { Button } from '../../../kit/Button.tsx';
import { ReloadButton } from '../../../kit/failures/Boundary.tsx';
import { Notice } from '../../../kit/Notice.tsx';
import { NoticeArea } from '../../../kit/NoticeArea.tsx';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { removalsIn } from '../../../session/old-runs.ts';
import { usePast, usePlayback, useView } from '../../../session/selectors.ts';
import { Earlier } from './Earlier.tsx';
import styles from './Notices.module.css';
import { TEXT } from './text.ts';

interface NoticesProps {
  readonly addressProblems: readonly string[];
  /** A slide has no bar for them, so they lie over its picture. */
  readonly isFloating?: boolean;
  /** Further notices. */
  readonly children?: ReactNode;
}

/** What the page has to say about itself. */
export function Notices({ addressProblems, isFloating, children }: NoticesProps) {
  const notices = (
    <>
      <Stopped />
      <Crashed />
      <Address problems={addressProblems} />
      <Loading />
      <Making />
      <Full />
      <Fallback />
      <Refused />
      <Said />
      <Earlier place="notices" />
      {children}
    </>
  );
  return isFloating ? <div className={styles.floating}>{notices}</div> : <NoticeArea>{notices}</NoticeArea>;
}

/** The engine failed an assertion; the run that reproduces it can be taken along. */
function Stopped() {
  const session = useSession();
  const message = usePlayback((state) => state.stopped);
  if (message === undefined) return null;
  const acts = (
    <>
      <CopyRun />
      <Button small icon="save" onClick={() => void saveRun(session)}>
        {TEXT.saveRun}
      </Button>
    </>
  );
  return (
    <Notice icon="warning" kind="problem" acts={acts}>
      <b>{TEXT.stopped}</b> <code>{message}</code>
    </Notice>
  );
}

/** A component has failed and is started again; who wants to can report it. */
function Crashed() {
  const session = useSession();
  const fact = usePlayback((state) => state.crashed);
  if (fact === undefined) return null;
  return (
    <Notice icon="info" acts={<CopyRun />} onClose={() => session.playback.setState({ crashed: undefined })}>
      {say(fact)}
    </Notice>
  );
}

function CopyRun() {
  const session = useSession();
  const [isCopied, setCopied] = useState(false);
  const copy = (): void =>
    void copyRun(session).then(
      () => setCopied(true),
      () => setCopied(false),
    );
  return (
    <Button small icon="copy" onClick={copy}>
      {isCopied ? TEXT.copied : TEXT.copyRun}
    </Button>
  );
}

/** What of the page's address was not understood. */
function Address({ problems }: { readonly problems: readonly string[] }) {
  const [isShown, setShown] = useState(true);
  if (problems.length === 0 || !isShown) return null;
  return (
    <Notice icon="info" onClose={() => setShown(false)}>
      {problems.map((problem) => (
        <p key={problem}>{problem}</p>
      ))}
    </Notice>
  );
}

function Full() {
  const isFull = usePlayback((state) => state.isFull);
  return (
    isFull === true && (
      <Notice icon="warning" kind="problem">
        {TEXT.clusterFull}
      </Notice>
    )
  );
}

/** How far a run is loaded, and what came of it. */
function Loading() {
  const session = useSession();
  const loading = usePast((state) => state.loading);
  const loaded = usePast((state) => state.loaded);
  if (loading !== undefined)
    return (
      <Notice icon="history" acts={<Cancel />}>
        {TEXT.loadingRun(Math.floor(loading * 100))}
      </Notice>
    );
  if (loaded === undefined || loaded.isCancelled) return null;
  const { name, error, differsAt } = loaded;
  if (error === undefined)
    return (
      <p role="status" className="visually-hidden">
        {differsAt === undefined ? TEXT.loadedExactly(name) : TEXT.loaded(name)}
      </p>
    );
  return (
    <Notice icon="warning" kind="problem" onClose={() => session.past.setState({ loaded: undefined })}>
      {TEXT.notLoaded(name, error)}
    </Notice>
  );
}

/** How a loaded run ends otherwise than it did. It takes a while to read, so it has a place of its own above the diagram. */
export function EndsDifferently() {
  const session = useSession();
  const { name = '', differences, missed, failing, removed } = usePast((state) => state.loaded) ?? {};
  if ((differences ?? missed ?? failing ?? removed) === undefined) return null;
  return (
    <div className={styles.above}>
      <Notice icon="warning" kind="problem" onClose={() => session.past.setState({ loaded: undefined })}>
        {differences !== undefined && <p>{TEXT.loadedDiffers(name, differences)}</p>}
        {missed !== undefined && <p>{TEXT.loadedWithout(name, missed)}</p>}
        {failing !== undefined && <p>{TEXT.loadedFailing(name, failing)}</p>}
        {removalsIn({ removed }).map((note) => (
          <p key={note}>{note}</p>
        ))}
      </Notice>
    </div>
  );
}

/** Until then the old cluster is on the page. */
function Making() {
  const isMaking = usePlayback((state) => state.making);
  const progress = usePlayback((state) => state.progress);
  // A lesson cannot go on without its cluster, which takes a few seconds at most.
  const isForLesson = useLesson(({ lesson, visits }) => lesson !== undefined && visits.length === 0);
  if (!isMaking) return null;
  if (progress === undefined) return <Notice icon="info">{TEXT.making}</Notice>;
  const { of, all, done } = progress;
  const words = TEXT.progress[of](all, Math.round(all * done));
  const acts = (
    <>
      <progress value={done} aria-label={words} />
      {!isForLesson && <Cancel />}
    </>
  );
  return (
    <Notice icon="info" acts={acts}>
      {/* A screen reader would read out every new count. */}
      <span className="visually-hidden">{of === 'time' ? TEXT.progress.time(all, 0) : TEXT.making}</span>
      <span aria-hidden="true">{words}</span>
    </Notice>
  );
}

function Cancel() {
  const { source } = useSession();
  return (
    <Button small onClick={() => source.cancel?.()}>
      {TEXT.cancel}
    </Button>
  );
}

/** Why the engine has no thread of its own: the page works, but may stutter. Or why there is none. */
function Fallback() {
  const reason = usePlayback((state) => state.fallback);
  const missing = usePlayback((state) => state.missing);
  const [isShown, setShown] = useState(true);
  if (missing !== undefined) {
    return (
      <Notice icon="warning" kind="problem" acts={<ReloadButton />}>
        {TEXT.missing} ({missing})
      </Notice>
    );
  }
  if (reason === undefined || !isShown) return null;
  return (
    <Notice icon="info" onClose={() => setShown(false)}>
      {TEXT.fallback} ({reason})
    </Notice>
  );
}

/** Why the last act was not done. */
function Refused() {
  const session = useSession();
  const refusal = useView((state) => state.refusal);
  if (refusal === null) return null;
  return (
    <Notice icon="warning" kind="problem" onClose={() => session.view.setState({ refusal: null })}>
      {TEXT.refused(refusal.act, refusal.message)}
    </Notice>
  );
}

function Said() {
  const session = useSession();
  const { text, underWay } = useStore(session.said);
  if (underWay !== undefined) {
    return (
      <Notice icon="clock" acts={<progress aria-label={underWay} />}>
        {underWay}
      </Notice>
    );
  }
  if (text === undefined) return null;
  return (
    <Notice icon="check" kind="remark">
      {text}
    </Notice>
  );
}
