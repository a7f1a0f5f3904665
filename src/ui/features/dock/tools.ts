import { type ComponentType, createContext } from 'react';
import type { IconName } from '../../kit/icons.tsx';
import type { Tool } from '../../session/dock-state.ts';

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
