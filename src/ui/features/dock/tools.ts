import { type ComponentType, createContext } from 'react';
import type { IconName } from '../../kit/icons.tsx';
import type { Tool } from '../../session/dock-state.ts';
import type { DockTab } from './TabRow.tsx';
import { TEXT } from './text.ts';

/** What a page shows for each tool that it has. Each fills its pane. */
export type Tools = Readonly<Partial<Record<Tool, ComponentType>>>;

export const ToolsContext = createContext<Tools>({});

export const ICONS: Readonly<Record<Tool, IconName>> = {
  terminal: 'console',
  editor: 'file',
  browser: 'browser',
  steps: 'steps',
  events: 'list',
  rules: 'filter',
};

/** The tools that one works with. The others are for reading what has happened. */
export const MAIN_TOOLS: readonly Tool[] = ['terminal', 'editor', 'browser'];

export const tabOf = <Id extends Tool>(id: Id): DockTab<Id> => ({
  id,
  label: TEXT.tools[id],
  icon: ICONS[id],
  shrinks: MAIN_TOOLS.includes(id) ? 'last' : 'first',
});
