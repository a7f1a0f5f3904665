import { useEffect, useRef, useState } from 'react';
import { type Item, itemsOf } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { textOfFailure } from '../../../lessons/homework/attempt-text.ts';
import { causesOf, lineOf, reasonBeyond } from '../../../lessons/homework/check-lines.ts';
import {
  answerOf,
  automaticOf,
  isChanged,
  isUnread,
  type Row,
  stopAsSeen,
  typedAt,
} from '../../../lessons/homework/gradebook.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import { Button } from '../../kit/Button.tsx';
import form from '../../kit/Form.module.css';
import { StorageWarning } from '../../kit/failures/StorageWarning.tsx';
import { useSession } from '../../session/context.ts';
import { correct } from './marking.ts';
import styles from './marks.module.css';
import { TEXT } from './text.ts';

interface MarkProps {
  readonly lesson: Lesson;
  readonly row: Row;
  /** Of the item. */
  readonly index: number;
}

/** Shows how one mark came about, and lets the teacher change it. Every keystroke is saved. */
export function MarkEditor({
  lesson,
  row,
  index,
  hasNext,
  onClose,
}: MarkProps & { readonly hasNext: boolean; onClose(): void }) {
  const session = useSession();
  const item = itemsOf(lesson)[index] as Item;
  const automatic = automaticOf(row, item, index);
  const own = row.corrections?.[item.label];
  const shown = isUnread(row, item) ? '' : String(row.points?.[index] ?? 0);
  // What is being typed. Otherwise the field follows the mark, which can also be awarded in the table.
  const [draft, setDraft] = useState<string>();
  const typed = draft ?? shown;
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    element.current?.querySelector('input')?.focus({ preventScroll: true });
    element.current?.querySelector('input')?.select();
    element.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const pointsIn = (text: string): number | undefined => {
    const points = /^(\d+[.,]?\d*|[.,]\d+)$/.test(text.trim()) ? Number(text.replace(',', '.')) : Number.NaN;
    return points <= item.points ? Math.round(100 * points) / 100 : undefined;
  };
  const setPoints = (text: string): void => {
    setDraft(text);
    const points = pointsIn(text);
    // It is stored even if it equals Orrery's mark, which a later version may change.
    if (points !== undefined) correct(session, row, item, { points });
  };
  const reset = (): void => {
    setDraft(undefined);
    correct(session, row, item, { points: undefined });
  };
  const isInvalid = pointsIn(typed) === undefined && !(typed === '' && isUnread(row, item));
  const close = (): void => {
    element.current?.closest('tbody')?.querySelector<HTMLElement>('[aria-expanded="true"]')?.focus();
    onClose();
  };
  return (
    <div ref={element} className={styles.editor}>
      <h3>
        <bdi>{row.student || TEXT.mark.noName}</bdi>
      </h3>
      <Evidence {...{ lesson, row, index }} />
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!isInvalid) close();
        }}
      >
        <label>
          {TEXT.mark.points(item.points)}
          <input
            className={form.input}
            inputMode="decimal"
            value={typed}
            aria-invalid={isInvalid}
            onChange={({ target }) => setPoints(target.value)}
            onBlur={() => !isInvalid && setDraft(undefined)}
          />
        </label>
        {isInvalid && (
          <p role="alert" className={form.error}>
            {TEXT.mark.badPoints(item.points, row.points?.[index] ?? 0)}
          </p>
        )}
        <label>
          {TEXT.mark.comment}
          <textarea
            className={form.input}
            rows={3}
            value={own?.comment ?? ''}
            onChange={({ target }) => correct(session, row, item, { comment: target.value })}
          />
        </label>
        <small>
          <StorageWarning work="marks">{TEXT.mark.kept}</StorageWarning>
        </small>
        <div className={form.buttons}>
          {isChanged(row, item, index) && <Button onClick={reset}>{TEXT.mark.reset(automatic)}</Button>}
          <Button type="submit" look="primary">
            {hasNext ? TEXT.mark.nextUnread : TEXT.mark.done}
          </Button>
        </div>
      </form>
    </div>
  );
}

function Evidence({ lesson, row, index }: MarkProps) {
  const item = itemsOf(lesson)[index] as Item;
  const { tasks, goal, question, intro, writtenAnswer } = stopAsSeen(lesson, row, item.stop);
  const { feedback, checks: words } = HOMEWORK;
  const task = tasks?.[item.mark];
  const checks = row.grade?.checks[index];
  const failure = checks?.find((check) => check.failure)?.failure;
  const typed = typedAt(row.work, item.stop);
  const isSeen = item.stop < (row.work?.stops.length ?? 0);
  const text = item.kind === 'question' ? (question?.ask ?? intro) : (goal ?? task)?.text;
  const right = writtenAnswer?.expected ?? question?.answers.find((one) => one.right)?.text;
  const reason = checks && (reasonBeyond(checks, task?.afterPrevious) ?? causesOf(checks, true).join(' '));
  return (
    <div>
      <p>
        <b>{HOMEWORK.items[item.kind](item.label)}:</b> {text?.replaceAll('`', '')}
      </p>
      {!isSeen && <p>{TEXT.mark.unseen}</p>}
      {item.kind === 'question' ? (
        <p>
          {TEXT.mark.answer(answerOf(lesson, row, item.stop) ?? '–')}
          <br />
          {right && `${writtenAnswer ? feedback.model : feedback.right}: ${right}`}
          {writtenAnswer && !right && <small>{TEXT.mark.noModel}</small>}
        </p>
      ) : (
        <>
          {failure && <p data-problem="true">✗ {textOfFailure(failure)}</p>}
          <ul>
            {checks
              ?.filter((check) => check.failure === undefined)
              .map(lineOf)
              .sort((a, b) => Number(a.isMet) - Number(b.isMet))
              .map(({ isMet, subject, expected, found }, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes.
                <li key={i} data-problem={!isMet}>
                  {isMet ? '✓' : '✗'} {subject}
                  {isMet ? (
                    ` (${found})`
                  ) : (
                    <small>
                      {words.expected}: {expected} · {words.found}: {found}
                    </small>
                  )}
                </li>
              ))}
          </ul>
          {reason && <p>{reason}</p>}
          {isSeen &&
            (typed.length > 0 ? (
              <pre>{typed.map((line) => `$ ${line}`).join('\n')}</pre>
            ) : (
              <p>{TEXT.mark.nothingTyped}</p>
            ))}
        </>
      )}
    </div>
  );
}
