import { type ReactNode, use } from 'react';
import { useSession } from '../../session/context.ts';
import { TOOLS, type Tool } from '../../session/dock-state.ts';
import { chooseTool } from './choose.ts';
import { TabRow } from './TabRow.tsx';
import { ToolsContext, tabOf } from './tools.ts';

/** The tools that this page has, in the order of their tabs. */
export function useToolNames(): readonly Tool[] {
  const tools = use(ToolsContext);
  return TOOLS.filter((tool) => tools[tool] !== undefined);
}

export function ToolTabs({ selected, panelId }: { readonly selected: Tool; readonly panelId: string }): ReactNode {
  const session = useSession();
  const tabs = useToolNames().map(tabOf);
  return <TabRow tabs={tabs} selected={selected} panelId={panelId} onSelect={(tool) => chooseTool(session, tool)} />;
}
