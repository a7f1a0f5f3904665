/** Which tools are shown, and where. */

export const TOOLS = ['terminal', 'editor', 'browser', 'steps', 'events', 'rules'] as const;
export type Tool = (typeof TOOLS)[number];

/** Steps shows the main steps of a story, or every message. */
export type StepsSide = 'main' | 'messages';

export type Place = 'below' | 'side';

export const MOST_PANES = 3;

export interface Dock {
  /** Whether the panes below the map are shown. */
  readonly isOpen: boolean;
  /** Their tools, from left to right. There is at least one, also while they are not shown. */
  readonly panes: readonly Tool[];
  readonly isEditorBeside: boolean;
  /** The panes were closed to make room for the editor, and come back when it goes. */
  readonly gaveWay: boolean;
  readonly maximised: Place | undefined;
  /** The tool that was asked for last. A phone has room for this one only. */
  readonly latest: Tool;
  /** It was asked for in order to type in it. */
  readonly takesKeyboard: boolean;
  readonly steps: StepsSide;
  /** The reader has opened or closed something since the page set the dock up. */
  readonly isArranged: boolean;
  /** A lesson's step has set the dock up, and a command that a button runs does not change which tool is shown. */
  readonly isLed?: boolean;
  /** That step needs the editor in sight together with the terminal. */
  readonly keepsEditorBeside?: boolean;
}

export const NO_TOOLS: Dock = {
  isOpen: false,
  panes: ['terminal'],
  isEditorBeside: false,
  gaveWay: false,
  maximised: undefined,
  latest: 'terminal',
  takesKeyboard: false,
  steps: 'main',
  isArranged: false,
};

export const isBelow = (dock: Dock, tool: Tool): boolean => dock.isOpen && dock.panes.includes(tool);

export const isShown = (dock: Dock, tool: Tool): boolean =>
  isBelow(dock, tool) || (tool === 'editor' && dock.isEditorBeside);

/** Where there is room for one tool only: that tool, if any is open. */
export const soleTool = (dock: Dock): Tool | undefined => (dock.isOpen ? dock.latest : undefined);

/** Opens the panes with these tools. The editor is never in two places. */
export function withPanes(dock: Dock, panes: readonly Tool[], latest: Tool): Dock {
  const isEditorBeside = dock.isEditorBeside && !panes.includes('editor');
  const maximised = dock.maximised === 'below' ? 'below' : undefined;
  return { ...dock, isOpen: true, gaveWay: false, panes, latest, isEditorBeside, maximised };
}

/** Unless the tool has a pane, it gets the last one that nobody types in. */
export function withToolBelow(dock: Dock, tool: Tool): Dock {
  const { panes } = dock;
  if (panes.includes(tool)) return withPanes(dock, panes, tool);
  const place = panes.findLastIndex((one) => one !== 'terminal' && one !== 'editor');
  return withPanes(dock, panes.with(place, tool), tool);
}

/** Adds a pane. The panes stand in the order in which one works: write, run, look. */
export function withSplit(dock: Dock, tool: Tool): Dock {
  if (dock.panes.includes(tool) || dock.panes.length >= MOST_PANES) return withToolBelow(dock, tool);
  return withPanes(dock, tool === 'editor' ? [tool, ...dock.panes] : [...dock.panes, tool], tool);
}

/** In a low window, a single pane below would leave the editor and the map too few lines, so it gives way. */
export function withEditorBeside(dock: Dock, isLow: boolean): Dock {
  const others = dock.panes.filter((one) => one !== 'editor');
  const givesWay = dock.isOpen && !dock.isEditorBeside && (others.length === 0 || (isLow && dock.panes.length === 1));
  return {
    ...dock,
    isOpen: dock.isOpen && !givesWay,
    gaveWay: dock.gaveWay || givesWay,
    panes: others.length > 0 ? others : NO_TOOLS.panes,
    isEditorBeside: true,
    maximised: dock.maximised === 'side' ? 'side' : undefined,
    latest: 'editor',
  };
}

export function withoutPanes(dock: Dock): Dock {
  return { ...dock, isOpen: false, gaveWay: false, maximised: undefined };
}

export function withoutTool(dock: Dock, tool: Tool): Dock {
  const others = dock.panes.filter((one) => one !== tool);
  const [latest = tool] = others;
  if (tool === 'editor' && dock.isEditorBeside) {
    const isOpen = dock.isOpen || dock.gaveWay;
    return { ...dock, isEditorBeside: false, isOpen, gaveWay: false, maximised: undefined, latest };
  }
  if (!isBelow(dock, tool)) return dock;
  return others.length === 0 ? withoutPanes(dock) : { ...dock, panes: others, latest };
}
