/** Shows and closes the tools. What the reader arranges in free play is kept in the preferences. */
import { MEDIUM, PHONE } from '../kit/use-media.ts';
import {
  type Dock,
  isShown,
  MOST_PANES,
  NO_TOOLS,
  type StepsSide,
  TOOLS,
  type Tool,
  withEditorBeside,
  withoutPanes,
  withoutTool,
  withToolBelow,
} from './dock-state.ts';
import { type Preferences, preferences } from './preferences.ts';
import type { Session } from './session.ts';
import type { View } from './view-state.ts';

/** Below this height, the editor at the side and a pane below the map do not open together by themselves. */
const LOW = '(max-height: 999px)';

/** A lab's panel is as narrow as a phone, but has the map above its tools. */
const isOnPhone = ({ ledBy }: View): boolean => ledBy !== 'frame' && matches(PHONE);

const matches = (query: string): boolean => globalThis.matchMedia?.(query).matches === true;

/** Shows a tool, or one side of Steps. */
export function showTool(session: Session, asked: Tool | StepsSide, takesKeyboard = true): void {
  const { isFreePlay, presenting } = session.view.getState();
  const isOfSteps = asked === 'main' || asked === 'messages';
  const tool = isOfSteps ? 'steps' : asked;
  const prefersSide = preferences.getState().editorPlace === 'side' && isFreePlay === true && matches(MEDIUM);
  const isBeside = (dock: Dock): boolean =>
    tool === 'editor' &&
    !presenting &&
    (dock.isEditorBeside || ((dock.keepsEditorBeside ?? prefersSide) && !isShown(dock, tool)));
  arrange(session, (dock) => ({
    ...(isBeside(dock) ? withEditorBeside(dock, !dock.isLed && matches(LOW)) : withToolBelow(dock, tool)),
    steps: isOfSteps ? asked : dock.steps,
    takesKeyboard,
  }));
  // Where there is room for one thing only, the tool takes the place of the details.
  if (presenting || isOnPhone(session.view.getState())) session.view.setState({ sheet: 'dock' });
}

export function closeTool(session: Session, tool: Tool): void {
  const view = session.view.getState();
  const isLast = view.presenting && view.dock.panes.every((one) => one === tool);
  if (isLast || isOnPhone(view)) closeDock(session);
  else arrange(session, (dock) => withoutTool(dock, tool));
}

/** Closes all that is below the map. */
export function closeDock(session: Session): void {
  arrange(session, withoutPanes);
  session.view.setState(({ sheet }) => ({ sheet: sheet === 'dock' ? null : sheet }));
}

/** Hides all tools, or shows the last ones again. */
export function toggleDock(session: Session): void {
  const view = session.view.getState();
  const { isOpen, isEditorBeside, panes, latest } = view.dock;
  if (isOnPhone(view) ? view.sheet === 'dock' : isOpen || isEditorBeside) {
    arrange(session, (dock) => ({ ...dock, isEditorBeside: false }));
    closeDock(session);
  } else showTool(session, panes.length > 1 ? (panes.find((tool) => tool !== 'editor') ?? latest) : latest, false);
}

/** Gives the map back the room that a maximised pane has taken. */
export function restoreDock(session: Session): void {
  const { dock } = session.view.getState();
  if (dock.maximised) arrange(session, () => ({ ...dock, maximised: undefined }));
}

export function isInSight(view: View, tool: Tool): boolean {
  const { dock, sheet } = view;
  return isOnPhone(view) ? sheet === 'dock' && dock.latest === tool : isShown(dock, tool);
}

/** Changes the dock for the reader. */
export function arrange(session: Session, change: (dock: Dock) => Dock): void {
  const { dock: before, isFreePlay } = session.view.getState();
  const dock = { ...change({ ...before, takesKeyboard: false }), isArranged: true };
  session.view.setState({ dock });
  if (isFreePlay && !matches(PHONE)) preferences.setState(toKeep(dock));
}

/** Makes room for something else. This is no choice of the reader's, and is not kept. */
export function putToolsAway({ view }: Session): void {
  const { panes } = view.getState().dock;
  view.setState({ dock: { ...NO_TOOLS, panes, latest: panes[0] ?? NO_TOOLS.latest } });
}

/** Unless the reader has just arranged the tools, they are as they were left the last time, or else away. */
export function setUpDock(session: Session, isWanted: boolean): void {
  if (session.view.getState().dock.isArranged) return;
  if (isWanted) session.view.setState({ dock: keptDock(preferences.getState()) });
  else putToolsAway(session);
}

interface Leading {
  readonly tool: Tool;
  readonly isOpen: boolean;
  readonly isEditorBeside?: boolean;
  /** Further tools, each in a pane of its own. */
  readonly others?: readonly Tool[];
  /** Panes that the reader has split stay as they are, if they have the tool and only tools of this list. */
  readonly kept?: readonly Tool[];
}

/** Sets the dock up for a lesson's step. */
export function leadDock({ view }: Session, leading: Leading): void {
  const { tool, isOpen, isEditorBeside = false, others = [], kept = [] } = leading;
  const { panes } = view.getState().dock;
  const stays = panes.includes(tool) && panes.every((one) => kept.includes(one));
  const led = { isLed: true, isOpen, isEditorBeside, keepsEditorBeside: isEditorBeside };
  view.setState({ dock: { ...NO_TOOLS, ...led, panes: stays ? panes : [tool, ...others], latest: tool } });
}

type Kept = Pick<Preferences, 'dockOpen' | 'dockTools' | 'dockMaximised' | 'editorOpen'>;

const toKeep = ({ isOpen, panes, isEditorBeside, maximised }: Dock): Kept => ({
  dockOpen: isOpen,
  dockTools: panes.join(' '),
  dockMaximised: maximised ?? 'none',
  editorOpen: isEditorBeside,
});

/** Another tab may have stored some of them, so they need not fit together. */
export function keptDock({ dockOpen, dockTools, dockMaximised, editorOpen }: Kept): Dock {
  const named = [...new Set(dockTools.split(' '))].flatMap((name) => TOOLS.filter((tool) => tool === name));
  const known = named.filter((tool) => !(editorOpen && tool === 'editor')).slice(0, MOST_PANES);
  const panes = known.length > 0 ? known : NO_TOOLS.panes;
  const isOpenAt = { below: dockOpen, side: editorOpen };
  return {
    ...NO_TOOLS,
    isOpen: dockOpen,
    panes,
    isEditorBeside: editorOpen,
    maximised: dockMaximised !== 'none' && isOpenAt[dockMaximised] ? dockMaximised : undefined,
    latest: panes[0] ?? NO_TOOLS.latest,
  };
}
