import { useState } from 'react';
import { Entry } from './Entry.tsx';
import styles from './fields.module.css';
import { type Fields, fieldsIn, withField } from './fields-in-text.ts';
import { filledFormOf, refilled } from './filled-form.ts';
import { StopFields } from './StopFields.tsx';
import { StopForm } from './StopForm.tsx';
import { stopsIn } from './stops-in-text.ts';
import { TEXT } from './text.ts';

interface FieldsPaneProps {
  readonly text: string;
  readonly chosen: number;
  onChange(change: { from: number; to: number; insert: string }): void;
}

/** The chosen stop as a form, which writes into the lesson's text. Above the first stop stands the lesson's title. */
export function FieldsPane({ text, chosen, onChange }: FieldsPaneProps) {
  const { from = 0, to = 0 } = stopsIn(text)[chosen] ?? {};
  const fields = fieldsIn(text.slice(from, to));
  const head = text.slice(0, Math.max(0, text.search(/^stops:/m)));
  const lesson = chosen === 0 ? fieldsIn(head) : undefined;
  const filled = fields && filledFormOf(fields);
  const [isInForm, setInForm] = useState(false);
  const write = (changes: Fields): void => {
    const insert = Object.entries(changes).reduce(
      (all, [key, value]) => withField(all, key, value),
      text.slice(from, to),
    );
    onChange({ from, to, insert });
  };
  return (
    <div className={styles.fields}>
      {lesson?.title !== undefined && (
        <Entry
          label={TEXT.fields.labels.title}
          value={lesson.title}
          onValue={(title = '') => onChange({ from: 0, to: head.length, insert: withField(head, 'title', title) })}
        />
      )}
      {fields ? (
        <StopFields
          fields={fields}
          onField={(key, value) => write({ [key]: key === 'name' ? (value ?? '') : value })}
          onForm={filled && (() => setInForm(true))}
        />
      ) : (
        <p>{TEXT.fields.unreadable}</p>
      )}
      {isInForm && filled && (
        <StopForm
          kind={filled.kind}
          initial={filled.values}
          onDone={(values) => write(refilled(fields, filled, values))}
          onClose={() => setInForm(false)}
        />
      )}
    </div>
  );
}
