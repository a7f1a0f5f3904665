import { type ComponentType, createContext, type ReactNode, use } from 'react';
import type { IconName } from '../../kit/icons.tsx';
import type { Tool } from '../../session/dock-state.ts';
import type { DockTab } from './TabRow.tsx';
import { TEXT } from './text.ts';

/** What a page shows for each tool that it has. Each fills its pane. */
export type Tools = Readonly<Partial<Record<Tool, ComponentType>>>;

export const ToolsContext = createContext<Tools>({});

/** The files of a lesson's step. Their tabs take the place of the editor's. */
export interface FileRow {
  readonly tabs: readonly DockTab<string>[];
  readonly selected: string;
  /** Shows the editor with that file. */
  onSelect(id: string): void;
}

/** What a lesson changes about the dock. */
export interface DockOptions {
  /** The tools that always have a tab, if not all do. The others get one while they are shown. */
  readonly tabbed?: readonly Tool[];
  readonly files?: FileRow;
  readonly labels?: Readonly<Partial<Record<Tool, string>>>;
  /** These stay at work behind another tool, because a task watches them. */
  readonly mounted?: readonly Tool[];
  /** Buttons before those that arrange the dock. */
  readonly actions?: ReactNode;
}

export const DockOptionsContext = createContext<DockOptions>({});

export const useToolLabels = (): Readonly<Record<Tool, string>> => ({
  ...TEXT.tools,
  ...use(DockOptionsContext).labels,
});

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
