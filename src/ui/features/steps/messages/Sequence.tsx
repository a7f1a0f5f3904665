import { type CSSProperties, type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { componentIcon } from '../../../../scene/kit/actor-icon.ts';
import { componentName } from '../../../../scene/kit/components.ts';
import { useSize } from '../../../kit/use-size.ts';
import { useSession } from '../../../session/context.ts';
import { goToStep } from '../../../session/narration/chain.ts';
import { type Hop, pointOut } from '../../../session/point-out.ts';
import { selectMessage } from '../../../session/view.ts';
import { ActorIcon } from '../main/ActorIcon.tsx';
import { placesOf } from '../main/places.ts';
import { type Row, visibleRows } from './rows.ts';
import styles from './Sequence.module.css';
import { SequenceRow } from './SequenceRow.tsx';
import { TEXT } from './text.ts';

/** In rem. */
const ROW_HEIGHT = 1.75;

interface SequenceProps {
  readonly rows: readonly Row[];
  readonly lanes: readonly string[];
  /** The one whose messages are shown, if not all are. */
  readonly lane: string | undefined;
  /** It has all messages of the run, and grows with them. */
  readonly isLog: boolean;
  onLane(lane: string | undefined): void;
}

/** A sequence diagram, which is a list to the keyboard. Only the rows that can be seen are made. */
export function Sequence({ rows, lanes, lane, isLog, onLane }: SequenceProps): ReactNode {
  const session = useSession();
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const height = useSize(list)?.height ?? 0;
  const [top, setTop] = useState(0);
  const [active, setActive] = useState(-1);
  const rowHeight = ROW_HEIGHT * Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const [first, last] = visibleRows(rows.length, top, height, rowHeight);
  // A story is read from its first step. Without one, the newest message stays in sight until the reader scrolls away.
  const [firstStep] = useState(() => rows.findIndex((row) => 'step' in row));
  const follows = useRef(isLog && firstStep < 0);
  useEffect(() => {
    list.current?.scrollTo({ top: Math.max(0, firstStep) * rowHeight });
    return () => pointOut(session);
  }, [session, firstStep, rowHeight]);
  useEffect(() => {
    if (follows.current) list.current?.scrollTo({ top: rows.length * rowHeight });
  }, [rows.length, rowHeight]);
  const choose = (place: number): void => {
    const row = rows[place];
    setActive(place);
    if (row && 'line' in row) selectMessage(session, row.line.messageId);
    else if (row && 'step' in row) goToStep(session, row.step.place);
  };
  const go = (wanted: number): void => {
    const place = Math.min(Math.max(wanted, 0), rows.length - 1);
    setActive(place);
    pointOut(session, hopsOf(rows[place]));
    list.current?.scrollTo({ top: Math.min(Math.max(top, (place + 1) * rowHeight - height), place * rowHeight) });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const page = Math.max(1, Math.floor(height / rowHeight));
    const from = (by: number): number => (active < 0 ? Math.ceil(top / rowHeight) : active + by);
    const moves: Record<string, number> = {
      ArrowDown: from(1),
      ArrowUp: from(-1),
      PageDown: from(page),
      PageUp: from(-page),
      Home: 0,
      End: rows.length - 1,
    };
    const move = moves[event.key];
    if ((move === undefined && event.key !== 'Enter') || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (move === undefined) choose(active);
    else go(move);
  };
  return (
    <div className={styles.sequence} style={{ '--lanes': lanes.length } as CSSProperties}>
      <div className={styles.lanes}>
        {lanes.map((one) => (
          <button
            key={one}
            type="button"
            title={TEXT.only(componentName(one))}
            aria-pressed={one === lane}
            onClick={() => onLane(one === lane ? undefined : one)}
          >
            <ActorIcon name={componentIcon(one)} />
            <span>{componentName(one)}</span>
          </button>
        ))}
      </div>
      {rows.length === 0 && <p className={styles.none}>{TEXT.noMatch}</p>}
      <div
        ref={list}
        role="listbox"
        tabIndex={0}
        hidden={rows.length === 0}
        aria-label={TEXT.help}
        aria-activedescendant={active >= first && active < last ? `${id}-${active}` : undefined}
        className={styles.list}
        onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
          follows.current = scrollTop + clientHeight >= scrollHeight - rowHeight;
          setTop(scrollTop);
        }}
        onKeyDown={onKeyDown}
        onPointerLeave={() => pointOut(session)}
        onBlur={() => pointOut(session)}
      >
        <div className={styles.rows} style={{ height: rows.length * rowHeight }}>
          {rows.slice(first, last).map((row, i) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the list takes the keys.
            <div
              // biome-ignore lint/suspicious/noArrayIndexKey: a row is its place.
              key={first + i}
              id={`${id}-${first + i}`}
              role="option"
              tabIndex={-1}
              aria-selected={first + i === active}
              aria-posinset={first + i + 1}
              aria-setsize={rows.length}
              className={styles.row}
              style={{ top: (first + i) * rowHeight, height: rowHeight }}
              onClick={() => choose(first + i)}
              onPointerEnter={() => pointOut(session, hopsOf(row))}
            >
              <SequenceRow row={row} lanes={lanes} />
            </div>
          ))}
        </div>
      </div>
    </div>
  );
}

function hopsOf(row: Row | undefined): readonly Hop[] {
  if (row === undefined || 'wait' in row) return [];
  return 'step' in row ? placesOf(row.step.beat) : [{ from: row.line.from, to: row.line.to }];
}
