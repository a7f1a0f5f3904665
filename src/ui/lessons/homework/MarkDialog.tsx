import { strToU8, zipSync } from 'fflate';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { itemsOf } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { feedbackFilesOf } from '../../../lessons/homework/feedback.ts';
import { fileNameOf } from '../../../lessons/homework/file-name.ts';
import { csvOf, isUnread, possibleOf, type Row, totalOf } from '../../../lessons/homework/gradebook.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import { Button } from '../../kit/Button.tsx';
import { BackupButtons, DeletionNotice } from '../../kit/backup/BackupControls.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { StorageWarning } from '../../kit/failures/StorageWarning.tsx';
import { chooseFiles, saveFile } from '../../kit/files.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { draftText } from '../player/draft.ts';
import { Problems } from '../player/Problems.tsx';
import { openLesson } from '../player/runner.ts';
import { useLesson } from '../player/use-lesson.ts';
import { useHomeworkReview, warningsOf } from '../player/use-review.ts';
import { hasCorrections, marksBackup } from './corrections.ts';
import styles from './homework.module.css';
import { EarlierRules } from './LostTasks.tsx';
import { MarksTable } from './MarksTable.tsx';
import {
  addFiles,
  adoptLesson,
  cancel,
  clear,
  isLesson,
  isUpToDate,
  isWaiting,
  markAll,
  markingStore,
  showCorrections,
} from './marking.ts';
import { TEXT } from './text.ts';

function choose(session: Session, how: { accept?: string; multiple?: true; webkitdirectory?: true }): void {
  chooseFiles(
    how,
    (files) =>
      void addFiles(
        session,
        files.map((file) => ({ file, path: file.webkitRelativePath || file.name })),
      ),
  );
}

/** The table of a class's homework. */
export default function MarkDialog() {
  const session = useSession();
  const { files, of, rows, engines, problem } = useStore(markingStore(session));
  const open = useLesson((state) => state.lesson);
  useEffect(() => void (open && !isUpToDate(session) && markAll(session)), [session, open]);
  // The teacher may be marking the same hand-ins in another tab.
  useEffect(() => {
    const show = (): void => showCorrections(session);
    show();
    addEventListener('focus', show);
    return () => removeEventListener('focus', show);
  }, [session]);
  const backup = marksBackup(() => showCorrections(session));
  const lesson = of?.lesson;
  const draft = draftText();
  const fitsNoFile = rows.every(({ work }) => work === undefined);
  const offered = fitsNoFile ? files.find(isLesson) : undefined;
  const waiting = rows.filter(isWaiting).length;
  const hasItems = lesson !== undefined && itemsOf(lesson).length > 0;
  // The check waits for the marks, which it would slow down.
  const isMarked = engines.length === 0 && rows.some(({ points }) => points);
  const objections = useHomeworkReview(isMarked ? lesson : undefined, of?.id);
  const warnings = lesson ? warningsOf(lesson, objections ?? []) : [];
  const unread = (lesson ? itemsOf(lesson) : []).flatMap((item) => rows.filter((row) => isUnread(row, item))).length;
  const saveCsv = (): void => {
    if (lesson === undefined) return;
    const noted = rows.map((row) => (isWaiting(row) ? { ...row, notes: [TEXT.mark.notYet, ...row.notes] } : row));
    saveFile(fileNameOf([lesson.title], 'csv'), new Blob([csvOf(lesson, noted)], { type: 'text/csv' }));
  };
  return (
    <Dialog
      title={lesson ? TEXT.mark.titleOf(lesson.title) : TEXT.mark.title}
      closeLabel={TEXT.close}
      onClose={() => session.view.setState({ dialog: null })}
    >
      <div className={styles.marking} data-wide={rows.length > 0}>
        {rows.length === 0 && (
          <p className={styles.drop}>
            {lesson === undefined ? TEXT.mark.needsLesson : hasItems ? TEXT.mark.drop : HOMEWORK.nothingToMark}{' '}
            {files.length > 0 && TEXT.mark.waiting(files.length)}
          </p>
        )}
        <Problems />
        <div className={styles.tools}>
          {lesson && (
            <>
              <Button onClick={() => choose(session, { webkitdirectory: true })}>{TEXT.mark.chooseFolder}</Button>
              <Button onClick={() => choose(session, { multiple: true })}>{TEXT.mark.chooseFiles}</Button>
            </>
          )}
          {offered && (
            <Button look="primary" onClick={() => void adoptLesson(session, offered)}>
              {TEXT.mark.markAgainst(offered.path)}
            </Button>
          )}
          <Button look={lesson ? 'outlined' : 'primary'} onClick={() => choose(session, { accept: '.yaml,.yml' })}>
            {lesson ? TEXT.mark.otherLesson : TEXT.mark.chooseLesson}
          </Button>
          {draft && draft !== of?.text && fitsNoFile && (
            <Button onClick={() => void openLesson(session, draft)}>{TEXT.mark.useDraft}</Button>
          )}
          {rows.length > 0 && (
            <>
              <Button look="plain" onClick={() => clear(session)}>
                {TEXT.mark.clear}
              </Button>
              <Button look="primary" icon="save" disabled={engines.length > 0} onClick={saveCsv}>
                {TEXT.mark.csv}
              </Button>
            </>
          )}
        </div>
        <StorageWarning work="marks" />
        {hasCorrections() && <DeletionNotice backup={backup} />}
        {problem && (
          <p role="alert" className={form.error}>
            {problem}
          </p>
        )}
        {lesson && rows.length > 0 && (
          <>
            <div className={styles.progress}>
              <p role="status">
                {waiting > 0 ? TEXT.mark.progress(rows.length - waiting, rows.length) : summaryOf(lesson, rows)}
              </p>
              {waiting === 0 && rows.some(({ points }) => points) && (
                <p className={form.note}>{TEXT.mark.howToChange}</p>
              )}
              {waiting > 0 && (
                <>
                  <progress aria-label={TEXT.mark.progressLabel} value={rows.length - waiting} max={rows.length} />
                  <Button small onClick={() => (engines.length > 0 ? cancel : markAll)(session)}>
                    {engines.length > 0 ? TEXT.mark.cancel : TEXT.mark.goOn}
                  </Button>
                </>
              )}
            </div>
            {of?.release !== undefined && <p className={form.note}>{HOMEWORK.releasedText}</p>}
            <EarlierRules rows={rows} />
            {unread > 0 && <p className={form.warning}>{TEXT.mark.unread(unread)}</p>}
            <MarksTable lesson={lesson} rows={rows} doubted={warnings.map(({ label }) => label)} />
            {isMarked && objections === undefined && <p className={form.note}>{TEXT.set.reviewing}</p>}
            {warnings.map(({ kind, label, text }) => (
              <p key={label} className={form.warning}>
                ⚠ {TEXT.mark.doubted(HOMEWORK.items[kind](label), text)}
              </p>
            ))}
            {waiting === 0 && rows.some(({ points }) => points) && <Feedback lesson={lesson} rows={rows} />}
            <div className={styles.progress}>
              <span className={form.note}>{TEXT.mark.keptHere}</span>
              <BackupButtons backup={backup} />
            </div>
          </>
        )}
      </div>
    </Dialog>
  );
}

function Feedback({ lesson, rows }: { readonly lesson: Lesson; readonly rows: readonly Row[] }) {
  const [hasSolutions, setHasSolutions] = useState(false);
  const save = (): void => {
    const files = [...feedbackFilesOf(lesson, rows, hasSolutions)].map(([name, html]) => [name, strToU8(html)]);
    const zip = zipSync(Object.fromEntries(files)) as Uint8Array<ArrayBuffer>;
    saveFile(fileNameOf([lesson.title, 'feedback'], 'zip'), new Blob([zip], { type: 'application/zip' }));
  };
  return (
    <div className={styles.progress}>
      <label className={form.check}>
        <input type="checkbox" checked={hasSolutions} onChange={({ target }) => setHasSolutions(target.checked)} />
        {TEXT.mark.withSolutions}
      </label>
      <Button icon="save" onClick={save}>
        {TEXT.mark.feedback}
      </Button>
    </div>
  );
}

function summaryOf(lesson: Lesson, rows: readonly Row[]): string {
  const totals = rows.flatMap(({ points }) => (points ? totalOf(points) : []));
  const mean = Math.round((10 * totalOf(totals)) / Math.max(1, totals.length)) / 10;
  return TEXT.mark.summary(totals.length, rows.length - totals.length, mean, possibleOf(itemsOf(lesson)));
}
