import { type FormEvent, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { HandIn } from '../../../lessons/format/homework.ts';
import { fileNameOf } from '../../../lessons/homework/file-name.ts';
import { plainName } from '../../../lessons/homework/hand-in.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import { listed } from '../../../words/lists.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { Field } from '../../kit/Field.tsx';
import form from '../../kit/Form.module.css';
import { saveFile } from '../../kit/files.ts';
import { useSession } from '../../session/context.ts';
import { TEXT } from '../homework/text.ts';
import { lessonStore } from '../player/store.ts';
import { useLesson } from '../player/use-lesson.ts';
import styles from './hand-in.module.css';
import { OwnSecrets } from './OwnSecrets.tsx';
import { openItemsOf, ticksOf } from './open-items.ts';
import { keepGoal, revisit, standingOf, workStore, workToHandIn } from './work.ts';

function Unseen() {
  const seen = useStore(workStore(useSession()), ({ whole }) => whole?.stops.length ?? 0);
  const unseen = useLesson(({ lesson, index }) => (lesson?.stops.length ?? 0) - Math.max(seen, index + 1));
  return unseen > 0 ? <p>{TEXT.work.unseen(unseen)}</p> : null;
}

/** Warns of what the file would lack. */
function Missing() {
  const session = useSession();
  const state = useLesson((all) => all);
  const { lesson, index } = state;
  const [work, setWork] = useState<HandIn>();
  useEffect(() => void workToHandIn(session).then(setWork), [session]);
  if (lesson === undefined || work === undefined) return null;
  const open = openItemsOf(lesson, work, standingOf(state, workStore(session).getState()).done);
  const elsewhere = [...new Set(open.map(({ stop }) => stop))].filter((stop) => stop !== index);
  const lacking = open.filter(({ why }) => why !== 'unchecked');
  const mayBeComplete = lacking.length === 0 && work.stops.length === lesson.stops.length;
  if (mayBeComplete && open.length === 0) return null;
  const groups = (['unanswered', 'skipped', 'undone', 'unchecked'] as const).map((why) => ({
    why,
    items: open.filter((item) => item.why === why),
  }));
  return (
    <div role="alert" className={styles.missing} data-complete={mayBeComplete}>
      {!mayBeComplete && <b>{TEXT.work.incomplete}</b>}
      {groups.map(
        ({ why, items }) =>
          items.length > 0 && (
            <p key={why}>
              {TEXT.work.open[why](
                listed(
                  items.map(({ kind, label, stop }) => `${HOMEWORK.items[kind](label)} (${lesson.stops[stop]?.name})`),
                ),
              )}
            </p>
          ),
      )}
      <Unseen />
      {lacking.some(({ stop }) => stop === index) && <p>{TEXT.work.stillOpen}</p>}
      {elsewhere.length > 0 && <p>{TEXT.work.onlyInStop}</p>}
      {elsewhere.length > 0 && (
        <div className={styles.stops}>
          {elsewhere.map((stop) => (
            <Button key={stop} small onClick={() => void revisit(session, stop)}>
              {TEXT.work.goTo(stop + 1)}
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}

export function HandInDialog({ onClose }: { onClose(): void }) {
  const session = useSession();
  const { student, studentId = '', homework } = useStore(workStore(session));
  const [outcome, setOutcome] = useState<{
    readonly error?: string;
    readonly idError?: string;
    readonly file?: string;
  }>({});
  useEffect(() => document.querySelector<HTMLElement>('dialog input')?.focus(), []);
  const save = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const name = plainName(student);
    if (name === '') return setOutcome({ error: TEXT.work.needsName });
    const id = plainName(studentId);
    if (id === '' && homework?.needsId) return setOutcome({ idError: TEXT.work.needsId });
    keepGoal(session);
    const { done } = standingOf(lessonStore(session).getState(), workStore(session).getState());
    const ticks = homework && ticksOf(homework.lesson, done);
    const work = await workToHandIn(session);
    const file = fileNameOf([name, id, work.of.title], 'json');
    saveFile(file, `${JSON.stringify({ ...work, student: name, studentId: id || undefined, ticks }, null, 1)}\n`);
    setOutcome({ file });
  };
  return (
    <Dialog title={TEXT.work.handIn} closeLabel={TEXT.close} onClose={onClose}>
      <form className={form.form} onSubmit={save}>
        <p>{TEXT.work.handInAbout}</p>
        <Missing />
        <OwnSecrets />
        <Field
          name="student"
          label={TEXT.work.name}
          value={student}
          error={outcome.error}
          onValue={(value) => {
            workStore(session).setState({ student: value });
            setOutcome({});
          }}
        />
        <Field
          name="studentId"
          label={TEXT.work.studentId}
          value={studentId}
          hint={homework?.needsId ? undefined : TEXT.work.idIsOptional}
          error={outcome.idError}
          onValue={(value) => {
            workStore(session).setState({ studentId: value });
            setOutcome({});
          }}
        />
        <p role="status">{outcome.file && <b>{TEXT.work.saved(outcome.file)}</b>}</p>
        <div className={form.buttons}>
          <Button type="submit" look="primary" icon="save">
            {TEXT.work.save}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

/** The end of a SCORM package. */
export function ScoreDialog({ onClose }: { onClose(): void }) {
  const session = useSession();
  const keeping = useStore(workStore(session), (work) => work.keeping);
  const { earned, possible } = standingOf(
    useLesson((state) => state),
    { ...workStore(session).getState(), isFinished: true },
  );
  useEffect(() => workStore(session).setState({ isFinished: true }), [session]);
  return (
    <Dialog title={TEXT.work.finish} closeLabel={TEXT.close} onClose={onClose}>
      <div className={form.form}>
        {possible > 0 && <b>{TEXT.work.score(earned, possible)}</b>}
        <Unseen />
        <p role="status">
          {keeping === 'lms' ? TEXT.work.reported : keeping === 'browser' ? TEXT.work.noLms : TEXT.work.notReported}
        </p>
      </div>
    </Dialog>
  );
}
