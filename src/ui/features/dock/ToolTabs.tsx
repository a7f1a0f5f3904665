import { type KeyboardEvent, type ReactNode, use } from 'react';
import { Icon } from '../../kit/icons.tsx';
import { useSession } from '../../session/context.ts';
import { TOOLS, type Tool } from '../../session/dock-state.ts';
import { chooseTool } from './choose.ts';
import styles from './Dock.module.css';
import { TEXT } from './text.ts';
import { ICONS, ToolsContext } from './tools.ts';

/** The tools that this page has, in the order of their tabs. */
export function useToolNames(): readonly Tool[] {
  const tools = use(ToolsContext);
  return TOOLS.filter((tool) => tools[tool] !== undefined);
}

/** The arrow keys move among the tabs, and Enter chooses one: a tool may take the keyboard, or open elsewhere. */
export function ToolTabs({ selected, panelId }: { readonly selected: Tool; readonly panelId: string }): ReactNode {
  const session = useSession();
  return (
    <div role="tablist" aria-label={TEXT.label} className={styles.tabs} onKeyDown={moveFocus}>
      {useToolNames().map((tool) => (
        <button
          key={tool}
          type="button"
          role="tab"
          className={styles.tab}
          title={TEXT.tools[tool]}
          aria-selected={tool === selected}
          aria-controls={tool === selected ? panelId : undefined}
          tabIndex={tool === selected ? 0 : -1}
          data-dock-anchor={tool === selected ? '' : undefined}
          onClick={() => chooseTool(session, tool)}
        >
          <Icon name={ICONS[tool]} />
          <span>{TEXT.tools[tool]}</span>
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
