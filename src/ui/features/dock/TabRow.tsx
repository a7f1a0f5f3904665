import type { KeyboardEvent, ReactNode } from 'react';
import { Icon, type IconName } from '../../kit/icons.tsx';
import styles from './Dock.module.css';
import { TEXT } from './text.ts';

export interface DockTab<Id extends string> {
  readonly id: Id;
  readonly label: string;
  readonly icon?: IconName;
  /** As the pane narrows, tabs that are not selected show only their icons: some first, some last, and the rest never. */
  readonly shrinks?: 'first' | 'last';
}

interface TabRowProps<Id extends string> {
  readonly label?: string;
  readonly tabs: readonly DockTab<Id>[];
  readonly selected: Id;
  readonly panelId?: string;
  onSelect(id: Id): void;
}

/** The arrow keys move among the tabs, and Enter chooses one: a tool may take the keyboard, or open elsewhere. */
export function TabRow<Id extends string>(props: TabRowProps<Id>): ReactNode {
  const { label = TEXT.label, tabs, selected, panelId, onSelect } = props;
  return (
    <div role="tablist" aria-label={label} className={styles.tabs} onKeyDown={moveFocus}>
      {tabs.map(({ id, label: name, icon, shrinks }) => (
        <button
          key={id}
          type="button"
          role="tab"
          className={styles.tab}
          title={shrinks && name}
          aria-selected={id === selected}
          aria-controls={id === selected ? panelId : undefined}
          tabIndex={id === selected ? 0 : -1}
          data-tab={id}
          data-shrinks={shrinks}
          data-dock-anchor={id === selected ? '' : undefined}
          onClick={() => onSelect(id)}
        >
          {icon && <Icon name={icon} />}
          <span>{name}</span>
        </button>
      ))}
    </div>
  );
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const tabs = [...event.currentTarget.querySelectorAll('button')];
  const current = tabs.findIndex((tab) => tab.matches(':focus'));
  const next = { ArrowRight: current + 1, ArrowLeft: current - 1, Home: 0, End: -1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  tabs.at(next % tabs.length)?.focus();
}
