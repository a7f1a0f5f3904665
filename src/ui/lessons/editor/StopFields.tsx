import { type ReactNode, useState } from 'react';
import { isFields } from '../../../model/api/unvalidated.ts';
import { IDEAS } from '../../../model/view-addresses.ts';
import { Button } from '../../kit/Button.tsx';
import form from '../../kit/Form.module.css';
import { QUESTIONS } from '../../kit/picture-text.ts';
import { siteHas } from '../../kit/site-parts.ts';
import { Entry, type EntryProps } from './Entry.tsx';
import styles from './fields.module.css';
import type { Fields } from './fields-in-text.ts';
import { TEXT } from './text.ts';

const { labels } = TEXT.fields;

interface FieldsProps {
  readonly fields: Fields;
  onField(key: string, value: unknown): void;
  /** Opens the form that the task was made with. */
  onForm?(): void;
}

const entryOf = (
  { fields, onField }: FieldsProps,
  key: keyof typeof labels,
  kind?: EntryProps['kind'],
  label = labels[key],
): ReactNode => <Entry label={label} kind={kind} value={fields[key]} onValue={(value) => onField(key, value)} />;

/** The entries of a list, each with its place. */
function listIn({ fields, onField }: FieldsProps, key: string): (FieldsProps & { place: number })[] {
  const all = [fields[key]].flat().filter(isFields);
  return all.map((one, place) => ({
    place,
    fields: one,
    onField: (name, value) => onField(key, all.with(place, { ...one, [name]: value })),
  }));
}

/** What a stop says and does, in the order in which the class meets it. */
export function StopFields(stop: FieldsProps) {
  const { fields, onField } = stop;
  const { question, tasks, bullets, example, writtenAnswer } = fields;
  const written: FieldsProps | undefined = isFields(writtenAnswer)
    ? { fields: writtenAnswer, onField: (key, value) => onField('writtenAnswer', { ...writtenAnswer, [key]: value }) }
    : undefined;
  return (
    <>
      <div className={styles.pair}>
        {entryOf(stop, 'name')}
        {entryOf(stop, 'minutes', 'number')}
      </div>
      {entryOf(stop, 'intro', 'text', written && labels.ask)}
      {written && (
        <div className={styles.pair}>
          {entryOf(written, 'expected')}
          {entryOf(written, 'points', 'number')}
        </div>
      )}
      {(bullets !== undefined || !(question ?? tasks ?? written)) && entryOf(stop, 'bullets', 'lines')}
      {example !== undefined && (
        <Entry label={labels.example} kind="code" value={example} onValue={(value = '') => onField('example', value)} />
      )}
      {isFields(question) && (
        <QuestionFields
          fields={question}
          onField={(key, value) => onField('question', { ...question, [key]: value })}
        />
      )}
      {listIn(stop, 'tasks').map((task) => (
        <TaskFields key={task.place} {...task} onForm={task.place === 0 ? stop.onForm : undefined} />
      ))}
      {tasks === undefined && entryOf(stop, 'do', 'commands')}
      {(fields.do ?? example) !== undefined && entryOf(stop, 'mark', 'code')}
      {fields.do !== undefined && !fields.until && entryOf(stop, 'endsAfterSeconds', 'number')}
      {entryOf(stop, 'say')}
      {entryOf(stop, 'notes')}
      <PictureField {...stop} />
      {entryOf(stop, 'prepare', 'commands')}
      {tasks === undefined && entryOf(stop, 'until', 'commands')}
    </>
  );
}

function QuestionFields(question: FieldsProps) {
  const answers = listIn(question, 'answers');
  const all = answers.map(({ fields }) => fields);
  const setAll = (list: readonly Fields[]): void => question.onField('answers', list);
  const isPlayed = all.some(({ happens }) => happens !== undefined);
  return (
    <div className={styles.group}>
      <div className={styles.pair}>
        {entryOf(question, 'ask')}
        {entryOf(question, 'points', 'number')}
      </div>
      {answers.map(({ place, ...answer }) => (
        <div key={place} className={styles.answer}>
          <input
            type="radio"
            name="right"
            aria-label={TEXT.fields.isRight(place + 1)}
            title={TEXT.fields.isRight(place + 1)}
            checked={answer.fields.right === true}
            onChange={() => setAll(all.map((one, i) => ({ ...one, right: i === place || undefined })))}
          />
          <div>
            {entryOf(
              answer,
              'text',
              'text',
              (answer.fields.right ? TEXT.fields.isRight : TEXT.fields.answer)(place + 1),
            )}
            <details>
              <summary>{TEXT.fields.more}</summary>
              {entryOf(answer, 'reply')}
              {isPlayed && entryOf(answer, 'happens', 'commands')}
            </details>
          </div>
          <Button
            small
            look="plain"
            icon="close"
            label={TEXT.fields.remove(place + 1)}
            disabled={all.length < 3}
            onClick={() => setAll(all.toSpliced(place, 1))}
          />
        </div>
      ))}
      <Button small onClick={() => setAll([...all, { text: TEXT.fields.answer(all.length + 1) }])}>
        {TEXT.fields.add}
      </Button>
    </div>
  );
}

function TaskFields({ place, ...task }: FieldsProps & { readonly place: number }) {
  // Typing must not fold it away.
  const [beginsOpen] = useState(!task.onForm);
  return (
    <div className={styles.group}>
      <div className={styles.pair}>
        {entryOf(task, 'text')}
        {entryOf(task, 'points', 'number')}
      </div>
      {task.onForm && <Button onClick={task.onForm}>{TEXT.fields.inForm}</Button>}
      <details open={beginsOpen}>
        <summary>{TEXT.fields.raw}</summary>
        {entryOf(task, 'solution', 'commands')}
        {entryOf(task, 'until', 'commands')}
        {siteHas('manual') && (
          <a href="manual/reference/conditions.html" target="_blank" rel="noreferrer">
            {TEXT.fields.conditions}
          </a>
        )}
      </details>
      {place > 0 && (
        <label className={form.check}>
          <input
            type="checkbox"
            checked={task.fields.afterPrevious === true}
            onChange={({ target }) => task.onField('afterPrevious', target.checked || undefined)}
          />
          {labels.afterPrevious}
        </label>
      )}
    </div>
  );
}

function PictureField({ fields, onField }: FieldsProps) {
  const view = String(fields.view ?? '');
  const options = new Map([['', TEXT.fields.samePicture]]);
  // The address of the present picture may also name its subject.
  for (const idea of IDEAS)
    options.set(view.startsWith(`idea/${idea}/`) ? view : `idea/${idea}`, QUESTIONS.titles[idea]);
  if (!options.has(view)) options.set(view, view);
  return (
    <label className={styles.entry}>
      {labels.view}
      <select className={form.input} value={view} onChange={({ target }) => onField('view', target.value || undefined)}>
        {[...options].map(([address, title]) => (
          <option key={address} value={address}>
            {title}
          </option>
        ))}
      </select>
    </label>
  );
}
