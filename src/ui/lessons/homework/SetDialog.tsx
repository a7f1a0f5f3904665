import { useEffect, useState } from 'react';
import { isWithheld, itemsOf } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { studentFilesOf } from '../../../lessons/format/named-files.ts';
import { fileNameOf } from '../../../lessons/homework/file-name.ts';
import { placeholdersOf, possibleOf } from '../../../lessons/homework/gradebook.ts';
import { giveawaysOf, homeworkOf, tasksSharedWith } from '../../../lessons/homework/homework.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import { filled } from '../../../model/steps/steps.ts';
import { toPayload } from '../../../runs/file/payload.ts';
import { SINGLE_FILE, withAdditions } from '../../../single-file/contents.ts';
import { SINGLE_FILE_SITE } from '../../../single-file/scope.ts';
import { allOf } from '../../../words/lists.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { copyText, saveFile } from '../../kit/files.ts';
import { isLocalAddress } from '../../kit/local-address.ts';
import { useSession } from '../../session/context.ts';
import { draftText, keepDraft } from '../player/draft.ts';
import { openLesson } from '../player/runner.ts';
import { lessonNamed } from '../player/source.ts';
import { TEXT as LESSON } from '../player/text.ts';
import { tightened } from '../player/tightened.ts';
import { useLesson } from '../player/use-lesson.ts';
import { LAB, type Objection, useHomeworkReview } from '../player/use-review.ts';
import styles from './homework.module.css';
import { TEXT } from './text.ts';

/** Hands a lesson out: as a link without its solutions, or as a package for a learning platform. */
export default function SetDialog() {
  const { view } = useSession();
  const lesson = useLesson((state) => state.lesson);
  const id = useLesson((state) => state.id);
  const text = useLesson((state) => state.text);
  const items = lesson ? itemsOf(lesson) : [];
  const objections = useHomeworkReview(items.length > 0 ? lesson : undefined, id);
  const isChecked = items.length === 0 || objections !== undefined;
  if (lesson === undefined) return null;
  const files = Object.keys(studentFilesOf(lesson));
  const count = (kind: string): number => items.filter((item) => item.kind === kind).length;
  return (
    <Dialog title={TEXT.set.title} closeLabel={TEXT.close} onClose={() => view.setState({ dialog: null })}>
      <div className={styles.setting}>
        <p>
          <b>{lesson.title}</b>{' '}
          {items.length === 0
            ? HOMEWORK.nothingToMark
            : TEXT.set.items(count('task'), count('goal'), count('question'), possibleOf(items))}
        </p>
        {files.length > 0 && <p>{TEXT.set.files(allOf(files))}</p>}
        {giveawaysOf(lesson).map(({ stop, what }) => (
          <p key={what} className={form.error}>
            {TEXT.set.giveaway(stop + 1, what)}
          </p>
        ))}
        {items.length > 0 && <Fairness objections={objections} />}
        {id ? <p className={form.warning}>{TEXT.set.builtIn}</p> : <PublicTasks lesson={lesson} />}
        {items.length > 0 && <Link lesson={lesson} isChecked={isChecked} />}
        {items.length > 0 && text !== undefined && (
          <section>
            <p>{TEXT.set.keepLesson}</p>
            <div>
              <Button icon="save" onClick={() => saveFile(fileNameOf([lesson.title], 'yaml'), text)}>
                {TEXT.set.saveLesson}
              </Button>
            </div>
          </section>
        )}
        <Package lesson={lesson} isChecked={isChecked} />
      </div>
    </Dialog>
  );
}

/** A copy of the lab is no more secret than the lab. */
function PublicTasks({ lesson }: { readonly lesson: Lesson }) {
  const [lab, setLab] = useState<Lesson>();
  useEffect(() => void lessonNamed(LAB).then(setLab, () => {}), []);
  const count = lab ? tasksSharedWith(lesson, lab) : 0;
  return count > 0 && <p className={form.warning}>{TEXT.set.shared(count)}</p>;
}

interface OfferProps {
  readonly lesson: Lesson;
  /** Nothing is handed out before the check has ended. */
  readonly isChecked: boolean;
}

function Fairness({ objections }: { readonly objections: readonly Objection[] | undefined }) {
  const session = useSession();
  const source = useLesson((state) => state.text) ?? '';
  const better = tightened(source, objections ?? []);
  const tighten = (): void => {
    if (draftText() === source) keepDraft(better.text);
    void openLesson(session, better.text);
  };
  return (
    <div role="status" className={styles.fairness}>
      {objections === undefined && (
        <p>
          {TEXT.set.reviewing} <progress aria-hidden="true" />
        </p>
      )}
      {objections?.length === 0 && <p data-good="">{TEXT.set.fair}</p>}
      {objections?.map((one) => (
        <p key={`${one.stop} ${one.path} ${one.text}`} className={form.warning}>
          {TEXT.set.inStop(
            one.stop + 1,
            better.fixed.includes(one) ? one.text.replace(HOMEWORK.wrongWork.instead(one.tighter ?? ''), '') : one.text,
          )}
        </p>
      ))}
      {better.fixed.length > 0 && (
        <div>
          <Button look="primary" onClick={tighten}>
            {LESSON.tighten(better.fixed.length)}
          </Button>
        </div>
      )}
    </div>
  );
}

async function site(): Promise<string> {
  const response = await fetch(SINGLE_FILE);
  if (!response.ok) throw new Error(TEXT.set.noSite);
  return response.text();
}

function Link({ lesson, isChecked }: OfferProps) {
  const [needsId, setNeedsId] = useState(true);
  const [isExam, setIsExam] = useState(false);
  const isLab = useLesson(({ id }) => id === LAB);
  const marking = isExam ? 'safe' : isLab ? 'hints' : 'tasks';
  const [made, setMade] = useState<{ readonly link?: string; readonly problem?: string; readonly isCopied?: true }>({});
  const { stops } = homeworkOf(lesson).lesson;
  const withheld = filled(itemsOf(lesson), placeholdersOf(lesson)).filter(({ stop, mark }) =>
    isWithheld((stops[stop]?.goal ?? stops[stop]?.tasks?.[mark])?.until),
  );
  useEffect(() => {
    let isCurrent = true;
    setMade({});
    if (!isChecked) return;
    void toPayload(JSON.stringify({ ...homeworkOf(lesson, marking), needsId }), 'lesson')
      .then((payload) => new URL(`learn/index.html#homework=${payload}`, location.href).href)
      .then(
        (link) => ({ link: SINGLE_FILE_SITE?.outer(link) ?? link }),
        (error: Error) => ({ problem: TEXT.set.noLink(error.message) }),
      )
      .then((result) => isCurrent && setMade(result));
    return () => {
      isCurrent = false;
    };
  }, [lesson, marking, needsId, isChecked]);
  const { link = '', problem, isCopied } = made;
  // Without a clipboard, as on a plain http server, the link is selected instead.
  const copy = (button: HTMLElement): Promise<void> =>
    copyText(link).then(
      () => setMade({ link, isCopied: true }),
      () => button.parentElement?.querySelector('input')?.select(),
    );
  const saveOneFile = (): Promise<void> =>
    site().then(
      (html) => {
        const page = withAdditions(html, { start: `learn/index.html${new URL(link).hash}` });
        saveFile(fileNameOf([lesson.title], 'html'), new Blob([page], { type: 'text/html' }));
      },
      () => setMade({ link, problem: TEXT.set.noSite }),
    );
  return (
    <section>
      <h3>{TEXT.set.linkHeading}</h3>
      <p>{TEXT.set.linkAbout}</p>
      <label className={form.check}>
        <input type="checkbox" checked={needsId} onChange={({ target }) => setNeedsId(target.checked)} />
        {TEXT.set.needsId}
      </label>
      {withheld.length > 0 && (
        <label className={form.check}>
          <input type="checkbox" checked={isExam} onChange={({ target }) => setIsExam(target.checked)} />
          <span>
            {TEXT.set.exam(withheld.length)}{' '}
            {isExam &&
              withheld.map(({ kind, label, text }) => (
                <small key={label} className={styles.withheld}>
                  {HOMEWORK.items[kind](label)}: {text.replaceAll('`', '')}{' '}
                </small>
              ))}
            <small className={styles.reveals}>{TEXT.set.examAbout}</small>
          </span>
        </label>
      )}
      <div className={styles.link}>
        <input
          className={form.input}
          aria-label={TEXT.set.link}
          readOnly
          placeholder={isChecked ? undefined : TEXT.set.afterCheck}
          value={link}
          onFocus={({ target }) => target.select()}
        />
        <Button
          look="primary"
          icon={isCopied ? 'check' : 'copy'}
          disabled={link === ''}
          onClick={({ currentTarget }) => void copy(currentTarget)}
        >
          {isCopied ? TEXT.set.copied : TEXT.set.copy}
        </Button>
      </div>
      {link !== '' && isLocalAddress(link) && (
        <p role="alert" className={form.warning}>
          {TEXT.set.localLink}
        </p>
      )}
      <div>
        <Button icon="save" disabled={link === ''} onClick={() => void saveOneFile()}>
          {TEXT.set.oneFile}
        </Button>
      </div>
      {problem && (
        <p role="alert" className={form.error}>
          {problem}
        </p>
      )}
    </section>
  );
}

async function savePackage(lesson: Lesson, passMark?: number): Promise<void> {
  const [{ scormPackageOf }, html] = await Promise.all([import('./scorm-package.ts'), site()]);
  const zip = scormPackageOf(lesson, html, passMark) as Uint8Array<ArrayBuffer>;
  saveFile(fileNameOf([lesson.title, 'SCORM'], 'zip'), new Blob([zip], { type: 'application/zip' }));
}

const USUAL_PASS_MARK = '60';

function Package({ lesson, isChecked }: OfferProps) {
  const [state, setState] = useState<'idle' | 'busy' | 'failed'>('idle');
  const [passMark, setPassMark] = useState(USUAL_PASS_MARK);
  const hasPoints = itemsOf(lesson).some(({ isWritten }) => !isWritten);
  const save = (): void => {
    setState('busy');
    savePackage(lesson, hasPoints && passMark !== '' ? Number(passMark) : undefined).then(
      () => setState('idle'),
      () => setState('failed'),
    );
  };
  return (
    <section>
      <h3>{TEXT.set.scormHeading}</h3>
      <p>{TEXT.set.scormAbout}</p>
      {lesson.stops.some(({ writtenAnswer }) => writtenAnswer) && <p>{TEXT.set.noWritten}</p>}
      {hasPoints && (
        <label className={form.field}>
          {TEXT.set.passMark}
          <input
            className={form.input}
            inputMode="numeric"
            value={passMark}
            onChange={({ target }) => /^(100|\d{0,2})$/.test(target.value) && setPassMark(target.value)}
          />
        </label>
      )}
      <div>
        <Button
          icon="save"
          disabled={!isChecked}
          aria-busy={state === 'busy'}
          onClick={state === 'busy' ? undefined : save}
        >
          {TEXT.set.scorm}
        </Button>
      </div>
      {state === 'failed' && (
        <p role="alert" className={form.error}>
          {TEXT.set.noSite}
        </p>
      )}
    </section>
  );
}
