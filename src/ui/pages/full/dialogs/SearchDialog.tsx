import { type KeyboardEvent, type ReactNode, use, useEffect, useId, useRef, useState } from 'react';
import { groupBy } from '../../../../model/lists.ts';
import { PAGE_TRANSLATION } from '../../../../words/catalogue.ts';
import { useFaultKinds } from '../../../features/faults/kinds.ts';
import { Dialog } from '../../../kit/Dialog.tsx';
import form from '../../../kit/Form.module.css';
import { loadPhrases } from '../../../kit/language.ts';
import { useSession } from '../../../session/context.ts';
import styles from './search.module.css';
import { type Entry, find, TEXT } from './search-entries.ts';

const { script } = PAGE_TRANSLATION;
const lessonTitles = script === undefined ? undefined : loadPhrases(script, 'index');

/** One box that finds objects, actions, faults, close-ups and lessons. */
export default function SearchDialog(): ReactNode {
  if (lessonTitles !== undefined) use(lessonTitles);
  const session = useSession();
  const input = useRef<HTMLInputElement>(null);
  const list = useId();
  const [query, setQuery] = useState('');
  const [place, setPlace] = useState(0);
  const { entries, error } = find(session, query, Object.keys(useFaultKinds() ?? {}));
  useEffect(() => input.current?.focus(), []);
  useEffect(() => {
    document.getElementById(`${list}-${place}`)?.scrollIntoView({ block: 'nearest' });
  }, [list, place]);
  const close = (): void => session.view.setState({ dialog: null });
  const choose = (entry: Entry | undefined): void => {
    if (entry === undefined) return;
    close();
    entry.run();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Enter') choose(entries[place]);
    else if (by !== undefined) setPlace((place + by + entries.length) % (entries.length || 1));
    else return;
    event.preventDefault();
  };
  return (
    <Dialog title={TEXT.title} closeLabel={TEXT.close} className={styles.dialog} onClose={close}>
      <input
        ref={input}
        role="combobox"
        className={`${form.input} ${styles.input}`}
        aria-label={TEXT.label}
        aria-expanded={entries.length > 0}
        aria-controls={list}
        aria-activedescendant={entries[place] && `${list}-${place}`}
        placeholder={TEXT.hint}
        spellCheck={false}
        value={query}
        onChange={({ target }) => {
          setQuery(target.value);
          setPlace(0);
        }}
        onKeyDown={onKeyDown}
      />
      <p role="status" className={error === undefined ? form.note : form.error}>
        {error ?? (entries.length === 0 && TEXT.nothing)}
      </p>
      <div id={list} role="listbox" aria-label={TEXT.title} className={styles.list} tabIndex={-1}>
        {[...groupBy(entries, ({ group }) => group)].map(([group, members]) => (
          // biome-ignore lint/a11y/useSemanticElements: a fieldset has no place in a list box.
          <div key={group} role="group" aria-label={TEXT.groups[group]}>
            <p className={styles.heading} aria-hidden="true">
              {TEXT.groups[group]}
            </p>
            {members.map((entry) => (
              <button
                key={entry.id}
                id={`${list}-${entries.indexOf(entry)}`}
                type="button"
                role="option"
                aria-selected={entry === entries[place]}
                tabIndex={-1}
                onClick={() => choose(entry)}
              >
                {entry.label} <span>{entry.hint}</span>
              </button>
            ))}
          </div>
        ))}
      </div>
    </Dialog>
  );
}
