import { type CSSProperties, type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { ApplyResult } from '../../../model/cluster.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import { Button } from '../../kit/Button.tsx';
import { useOutside } from '../../kit/use-outside.ts';
import type { InputResult } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { usePlayback } from '../../session/selectors.ts';
import { selectObject } from '../../session/view.ts';
import editor from './Editor.module.css';
import { editorStore, withoutDiff } from './editor-store.ts';
import styles from './Results.module.css';
import { TEXT } from './text.ts';

interface SummaryProps {
  readonly outcome: InputResult;
  goTo(line: number): void;
}

/** What came of an apply, in a few words. Pressing them lists the objects, or goes to the line that cannot be read. */
export function ResultSummary({ outcome: { results, lines, error }, goTo }: SummaryProps): ReactNode {
  const line = error?.line;
  if (results !== undefined) return <Objects results={results} lines={lines} goTo={goTo} />;
  return (
    <div role={line === undefined ? undefined : 'alert'} className={styles.result}>
      {line !== undefined && (
        <button
          type="button"
          className={styles.summary}
          data-tone="bad"
          title={TEXT.goTo(line)}
          onClick={() => goTo(line)}
        >
          {TEXT.unreadable(line)}
          <span className="visually-hidden"> {error?.message}</span>
        </button>
      )}
    </div>
  );
}

interface ObjectsProps {
  readonly results: readonly ApplyResult[];
  readonly lines: readonly number[] | undefined;
  goTo(line: number): void;
}

/** Refused objects come first, then those with warnings, then those that have changed. */
const rankOf = ({ verb, warnings = [] }: ApplyResult): number =>
  verb === 'failed' ? 0 : warnings.length > 0 ? 1 : verb === 'unchanged' ? 3 : 2;

function Objects({ results, lines, goTo }: ObjectsProps): ReactNode {
  /** While the list is open: how high it may be. */
  const [room, setRoom] = useState<number>();
  const root = useRef<HTMLDivElement>(null);
  useOutside(root, room !== undefined, () => setRoom(undefined));
  const rows = results.map((result, i) => ({ result, i, rank: rankOf(result) })).sort((a, b) => a.rank - b.rank);
  const failed = rows.filter(({ rank }) => rank === 0).length;
  const summary = TEXT.summary(results.length - failed, failed);
  const toggle = (): void => setRoom(room === undefined ? roomAbove(root.current) : undefined);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || room === undefined) return;
    event.stopPropagation();
    setRoom(undefined);
    root.current?.querySelector('button')?.focus();
  };
  const leaveFor = (line: number): void => {
    setRoom(undefined);
    goTo(line);
  };
  return (
    <div ref={root} className={styles.result} onKeyDownCapture={onKeyDown}>
      <p role="status" className={styles.status}>
        <button
          type="button"
          className={styles.summary}
          data-tone={['bad', 'warn'][rows[0]?.rank ?? 2]}
          title={summary}
          aria-expanded={room !== undefined}
          onClick={toggle}
        >
          {summary}
        </button>
      </p>
      {room !== undefined && (
        <div className={styles.details} style={{ '--room': `${room}px` } as CSSProperties}>
          <ul className={styles.list}>
            {rows.map(({ result, i }) => (
              <li key={i}>
                <Result result={result} line={lines?.[i]} goTo={leaveFor} />
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}

/** The pane cuts off whatever is higher than the editor. */
function roomAbove(element: HTMLElement | null): number {
  const top = element?.closest(`.${editor.editor}`)?.getBoundingClientRect().top ?? 0;
  return (element?.getBoundingClientRect().top ?? 0) - top - MARGIN_PX;
}

const MARGIN_PX = 24;
const PATIENCE_MS = 500;

/** Only a lesson or a large cluster keeps the answer waiting for the clock. Elsewhere it comes before this shows. */
export function Waiting(): ReactNode {
  const session = useSession();
  const isPaused = usePlayback((state) => !state.playing && state.rate === 0);
  const hasNext = useStore(editorStore(session), (state) => state.next !== undefined);
  const isTelling = useStore(session.story, ({ told }) => told !== undefined);
  const { source } = session;
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), PATIENCE_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isLate || !(isPaused || isTelling || hasNext)) return null;
  return (
    <div className={editor.note}>
      <p role="status">
        {isPaused ? TEXT.paused : isTelling && TEXT.telling} {hasNext && TEXT.next}
      </p>
      {(isPaused || isTelling) && (
        <Button small onClick={() => (isPaused ? source.play() : source.runUntilIdle())}>
          {isPaused ? TEXT.play : TEXT.skip}
        </Button>
      )}
    </div>
  );
}

interface ResultProps {
  readonly result: ApplyResult;
  readonly line: number | undefined;
  goTo(line: number): void;
}

function Result({ result: { object, verb, status, warnings = [] }, line, goTo }: ResultProps): ReactNode {
  const session = useSession();
  const details = status?.details as { readonly kind?: string; readonly name?: string } | undefined;
  const title = [object?.kind ?? details?.kind, object?.metadata?.name ?? details?.name].join(' ');
  const isFailed = verb === 'failed';
  return (
    <>
      <div className={styles.head}>
        {object !== undefined && !isFailed ? (
          <button
            type="button"
            className={styles.object}
            title={title}
            onClick={() =>
              selectObject(session, keyOf(object.kind, object.metadata.namespace, object.metadata.name ?? ''))
            }
          >
            {title}
          </button>
        ) : (
          <span className={styles.object}>{title}</span>
        )}
        <span className={styles.verb} data-verb={verb}>
          {TEXT.verbs[verb]}
        </span>
        {line !== undefined && (
          <button type="button" className={styles.line} aria-label={TEXT.goTo(line)} onClick={() => goTo(line)}>
            {TEXT.line(line)}
          </button>
        )}
      </div>
      {isFailed && <Refusal message={status?.message} />}
      {warnings.map((warning) => (
        <p key={warning} className={styles.warning}>
          {TEXT.warning}: {warning}
        </p>
      ))}
    </>
  );
}

/** The end of a long error is there on request. */
function Refusal({ message = '' }: { readonly message?: string }): ReactNode {
  const brief = withoutDiff(message);
  return (
    <>
      <p className={styles.sentence}>{brief}</p>
      {brief !== message && (
        <details className={styles.whole}>
          <summary>{TEXT.wholeError}</summary>
          {message}
        </details>
      )}
    </>
  );
}
