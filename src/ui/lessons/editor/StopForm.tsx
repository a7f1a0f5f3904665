import { type FormEvent, useEffect, useRef, useState } from 'react';
import type { Stop } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { Field } from '../../kit/Field.tsx';
import form from '../../kit/Form.module.css';
import { type FieldName, FORMS, type FormKind, problemOf, type Values } from './forms.ts';
import { TEXT } from './text.ts';

interface StopFormProps {
  readonly kind: FormKind;
  /** Of a stop that is being changed. */
  readonly initial?: Values;
  onDone(values: Values): void;
  onClose(): void;
}

/** Asks for the few things that a common stop needs. */
export function StopForm({ kind, initial, onDone, onClose }: StopFormProps) {
  const [typed, setTyped] = useState<Values>(initial ?? FORMS[kind].fields);
  const [isTried, setTried] = useState(false);
  const element = useRef<HTMLFormElement>(null);
  useEffect(() => {
    element.current?.querySelector('input')?.focus();
    element.current?.querySelector('input')?.select();
  }, []);
  const names = Object.keys(typed) as FieldName[];
  const values: Values = Object.fromEntries(names.map((name) => [name, typed[name]?.trim()]));
  const isValid = names.every((name) => problemOf(name, values) === undefined);
  const stop: Stop | undefined = isValid ? FORMS[kind].stopOf(values) : undefined;
  const task = stop?.tasks?.[0]?.text.replaceAll('`', '');
  const add = (event: FormEvent): void => {
    event.preventDefault();
    setTried(true);
    if (stop === undefined) return;
    onClose();
    onDone(values);
  };
  return (
    <Dialog title={TEXT.kinds[kind]} closeLabel={TEXT.drafting.close} onClose={onClose}>
      <form
        ref={element}
        className={form.form}
        onSubmit={add}
        // The page's own Escape would close the editor too.
        onKeyDown={(event) => event.key === 'Escape' && event.stopPropagation()}
      >
        {names.map((name) => (
          <Field
            key={name}
            name={name}
            label={TEXT.form.labels[name]}
            value={typed[name] ?? ''}
            error={isTried ? problemOf(name, values) : undefined}
            onValue={(value) => setTyped({ ...typed, [name]: value })}
          />
        ))}
        <p>{kind === 'choice' ? TEXT.form.order : task && TEXT.form.reads(task)}</p>
        <div className={form.buttons}>
          <Button onClick={onClose}>{TEXT.cancel}</Button>
          <Button type="submit" look="primary">
            {initial ? TEXT.form.change : TEXT.form.add}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
