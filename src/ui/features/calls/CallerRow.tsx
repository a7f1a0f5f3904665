import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { type Caller, hostFor } from '../../../model/apps/edit-calls.ts';
import { Button } from '../../kit/Button.tsx';
import parts from '../../kit/Form.module.css';
import { optionsOf } from '../../kit/options.tsx';
import styles from './Calls.module.css';
import { TEXT } from './text.ts';

interface CallerRowProps {
  /** Without a workload, these are the users. */
  readonly caller: Pick<Caller, 'calls' | 'others'> & Partial<Caller>;
  /** The namespace that users need not name. */
  readonly home?: string;
  readonly showsNamespace: boolean;
  /** It shows where each call was found. */
  readonly isOpen: boolean;
  onToggle(): void;
  onChange(target: string, isMade: boolean): void;
}

const OUTSIDE = 'outside';

export function CallerRow({
  caller: { workload, calls, others },
  home,
  showsNamespace,
  isOpen,
  onToggle,
  onChange,
}: CallerRowProps): ReactNode {
  const { name, namespace } = workload?.metadata ?? { name: TEXT.users, namespace: home };
  const [isTyping, setTyping] = useState(false);
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isOpen) row.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  const addHost = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const host = String(new FormData(event.currentTarget).get('host'));
    if (host !== '') onChange(host, true);
    setTyping(false);
  };
  return (
    <li ref={row} className={styles.caller} data-open={isOpen}>
      <button type="button" aria-expanded={isOpen} onClick={onToggle}>
        {name} {showsNamespace && <span className={parts.note}>{namespace}</span>}
      </button>
      <ul className={styles.calls}>
        {calls.map(({ target, evidence = TEXT.guess, isGuess }) => {
          const host = hostFor(target, namespace);
          return (
            <li key={target} title={evidence} data-guess={isGuess || undefined}>
              <span>
                {host}
                {isOpen && <small>{evidence}</small>}
              </span>
              {isGuess && (
                <Button
                  look="plain"
                  small
                  icon="check"
                  label={TEXT.confirm(name, host)}
                  onClick={() => onChange(target, true)}
                />
              )}
              <Button
                look="plain"
                small
                icon="close"
                label={TEXT.hide(name, host)}
                onClick={() => onChange(target, false)}
              />
            </li>
          );
        })}
      </ul>
      {isTyping ? (
        <form onSubmit={addHost}>
          <input
            // biome-ignore lint/a11y/noAutofocus: it takes the place of the menu that had the focus.
            autoFocus
            name="host"
            className={parts.input}
            aria-label={TEXT.hostOf(name)}
            placeholder="api.example.com"
            pattern="[a-z0-9\-]+(\.[a-z0-9\-]+)+(:\d+)?"
            onBlur={({ currentTarget }) => currentTarget.validity.valid && currentTarget.form?.requestSubmit()}
          />
        </form>
      ) : (
        <select
          className={parts.input}
          aria-label={TEXT.addTo(name)}
          value=""
          onChange={({ target: { value } }) => (value === OUTSIDE ? setTyping(true) : onChange(value, true))}
        >
          <option value="">{TEXT.add}</option>
          {optionsOf(others, (key) => hostFor(key, namespace))}
          {workload && <option value={OUTSIDE}>{TEXT.outside}</option>}
        </select>
      )}
    </li>
  );
}
