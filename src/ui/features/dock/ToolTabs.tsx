import { type ReactNode, use } from 'react';
import { useSession } from '../../session/context.ts';
import { TOOLS, type Tool } from '../../session/dock-state.ts';
import { useView } from '../../session/selectors.ts';
import { chooseTool } from './choose.ts';
import { type DockTab, TabRow } from './TabRow.tsx';
import { TEXT } from './text.ts';
import { DockOptionsContext, ToolsContext, tabOf } from './tools.ts';

/** The tools that this page has, in the order of their tabs. */
export function useToolNames(): readonly Tool[] {
  const tools = use(ToolsContext);
  return TOOLS.filter((tool) => tools[tool] !== undefined);
}

interface ToolTabsProps {
  /** Without one, the first tab is selected. */
  readonly selected: Tool | undefined;
  readonly panelId: string;
  /** A tab before those of the tools, for what they take turns with. A phone then has no room for icons. */
  readonly first?: { readonly label: string; onSelect(): void };
  onSelect?(tool: Tool): void;
}

const FIRST = 'first';

export function ToolTabs({ selected, panelId, first, onSelect }: ToolTabsProps): ReactNode {
  const session = useSession();
  const { tabbed = TOOLS, files, labels } = use(DockOptionsContext);
  const isEditorBeside = useView(({ dock }) => dock.isEditorBeside);
  const tools = useToolNames().filter((tool) => tabbed.includes(tool) || tool === selected);
  const tabsOf = (tool: Tool): readonly DockTab<string>[] => {
    if (tool === 'editor' && files) return isEditorBeside ? [] : files.tabs;
    const tab = tabOf(tool);
    // The tabs that a lesson's words name keep their labels.
    const keepsLabel = labels?.[tool] !== undefined || tool === 'terminal';
    const inLesson = { label: labels?.[tool] ?? tab.label, shrinks: keepsLabel ? undefined : ('first' as const) };
    return [tabbed === TOOLS ? tab : { ...tab, ...inLesson }];
  };
  const tabs = tools.flatMap(tabsOf);
  const select = (id: string): void => {
    const tool = tools.find((one) => one === id);
    if (id === FIRST) first?.onSelect();
    else if (tool === undefined) files?.onSelect(id);
    else if (onSelect) onSelect(tool);
    else chooseTool(session, tool);
  };
  return (
    <TabRow
      tabs={first ? [{ id: FIRST, label: first.label }, ...tabs.map(({ id, label }) => ({ id, label }))] : tabs}
      selected={selected === 'editor' && files ? files.selected : (selected ?? FIRST)}
      panelId={panelId}
      onSelect={select}
    />
  );
}

/** The header of an editor that has a pane to itself, where the page names its files. */
export function FileRowTabs({ panelId }: { readonly panelId: string }): ReactNode {
  const { files } = use(DockOptionsContext);
  return files && <TabRow {...files} label={TEXT.tools.editor} panelId={panelId} />;
}
