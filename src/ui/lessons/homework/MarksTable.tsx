import { Fragment, type ReactNode, useState } from 'react';
import { type Item, itemsOf } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import {
  answerOf,
  isChanged,
  isUnread,
  placeholdersOf,
  possibleOf,
  type Row,
  totalOf,
  undecidedIn,
} from '../../../lessons/homework/gradebook.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import { filled } from '../../../model/steps/steps.ts';
import { useSession } from '../../session/context.ts';
import { LostTaskNote } from './LostTasks.tsx';
import { MarkEditor } from './MarkEditor.tsx';
import { openRow } from './marking.ts';
import styles from './marks.module.css';
import { TEXT } from './text.ts';

interface MarksTableProps {
  readonly lesson: Lesson;
  readonly rows: readonly Row[];
  /** The labels of the items that the check has warned of. */
  readonly doubted: readonly string[];
}

/** A row for each file. Its notes stand below it, and so does the editor of a mark unless there is room beside the table. */
export function MarksTable({ lesson, rows, doubted }: MarksTableProps) {
  const session = useSession();
  const [opening, setOpening] = useState<Row['file']>();
  const [chosen, setChosen] = useState<{ readonly file: string; readonly index: number }>();
  const placeholders = placeholdersOf(lesson);
  const items = filled(itemsOf(lesson), placeholders);
  const { columns } = HOMEWORK;
  const open = (row: Row): void => {
    if (opening !== undefined) return;
    setOpening(row.file);
    void openRow(session, row).finally(() => setOpening(undefined));
  };
  // One question is read for the whole class before the next.
  const cells = items.flatMap((item, index) =>
    rows.map((row) => ({ file: row.file, index, isUnread: isUnread(row, item) })),
  );
  const place = cells.findIndex(({ file, index }) => file === chosen?.file && index === chosen.index);
  const next =
    chosen &&
    items[chosen.index]?.isWritten &&
    [...cells.slice(place + 1), ...cells.slice(0, place)].find((cell) => cell.isUnread);
  const below = (content: ReactNode): ReactNode => (
    <tr>
      <td colSpan={items.length + 2} className={styles.below}>
        {content}
      </td>
    </tr>
  );
  return (
    <div className={styles.gradebook}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls. */}
      <section className={styles.marks} aria-label={TEXT.mark.table} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">{columns.student}</th>
              <th scope="col">
                {columns.points} <small>{TEXT.mark.outOf(possibleOf(items))}</small>
              </th>
              {items.map(({ kind, label, text, points, stop }) => (
                <th key={label} scope="col" title={text.replaceAll('`', '')}>
                  <span className={styles.title}>
                    {items.filter((item) => item.stop === stop).length > 1
                      ? text.replaceAll('`', '')
                      : filled(lesson.stops[stop]?.name, placeholders)}
                  </span>{' '}
                  <small>
                    {doubted.includes(label) && '⚠ '}
                    {HOMEWORK.items[kind](label)}
                  </small>{' '}
                  <small>{TEXT.mark.worth(points)}</small>
                </th>
              ))}
            </tr>
          </thead>
          {rows.map((row) => {
            const { file, work, points } = row;
            const name = row.student || TEXT.mark.noName;
            const index = chosen?.file === file && points ? chosen.index : undefined;
            const notes = (
              <p data-problem={work === undefined}>
                {work && points ? <b>⚠ {row.notes.join(' ')}</b> : row.notes.join(' ')}
              </p>
            );
            return (
              <tbody key={file}>
                <tr>
                  <th scope="row" title={file}>
                    {work === undefined ? (
                      <bdi>{row.student}</bdi>
                    ) : (
                      <button type="button" aria-label={TEXT.mark.openRun(name)} onClick={() => open(row)}>
                        <bdi>{name}</bdi>
                      </button>
                    )}
                    <small>{opening === file ? TEXT.mark.opening : (work?.studentId ?? file)}</small>
                  </th>
                  {points === undefined ? (
                    <td colSpan={items.length + 1} className={styles.unmarked}>
                      {notes}
                    </td>
                  ) : (
                    <>
                      <td data-label={columns.points}>
                        <b>{totalOf(points)}</b>
                      </td>
                      {items.map((item, i) => (
                        <Mark
                          key={item.label}
                          {...{ lesson, row, item, name }}
                          index={i}
                          isOpen={i === index}
                          onClick={() => setChosen(i === index ? undefined : { file, index: i })}
                        />
                      ))}
                    </>
                  )}
                </tr>
                {row.lost?.map((lost) => (
                  <Fragment key={lost.item.label}>{below(<LostTaskNote row={row} lost={lost} />)}</Fragment>
                ))}
                {points && row.notes.length > 0 && below(notes)}
                {index !== undefined &&
                  below(
                    <MarkEditor
                      key={index}
                      {...{ lesson, row, index }}
                      hasNext={next !== undefined}
                      onClose={() => setChosen(next)}
                    />,
                  )}
              </tbody>
            );
          })}
        </table>
      </section>
    </div>
  );
}

interface MarkProps {
  readonly lesson: Lesson;
  readonly row: Row;
  readonly name: string;
  readonly item: Item;
  readonly index: number;
  readonly isOpen: boolean;
  onClick(): void;
}

function Mark({ lesson, row, name, item, index, isOpen, onClick }: MarkProps) {
  const points = row.points?.[index] ?? 0;
  const what = HOMEWORK.items[item.kind](item.label);
  const comment = row.corrections?.[item.label]?.comment?.trim();
  const isOwn = isChanged(row, item, index) || Boolean(comment);
  const isLost = undecidedIn(row).some((lost) => lost.item.label === item.label);
  return (
    <td data-label={what} data-done={points > 0 && (points >= item.points || 'partly')}>
      <button
        type="button"
        aria-label={
          isUnread(row, item) ? `${name}, ${what}: ${TEXT.mark.read}` : TEXT.mark.cell(name, what, points, isOwn)
        }
        aria-expanded={isOpen}
        title={comment || (item.kind === 'question' ? answerOf(lesson, row, item.stop) : undefined)}
        onClick={onClick}
      >
        {isUnread(row, item) ? TEXT.mark.read : points}
        {isOwn && ' ✎'}
        {isLost && ' ⚠'}
      </button>
    </td>
  );
}
