import { isInside } from '../../../../model/view-addresses.ts';
import { runAction } from '../../../features/actions/actions.ts';
import { isPressable, isWriting } from '../../../features/actions/shortcuts.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import type { IconName } from '../../../kit/icons.tsx';
import { beginDetour, endDetour } from '../../../lessons/player/detour.ts';
import { showOwnView, showsPicture, viewOf } from '../../../lessons/player/stop-view.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { MOVE_KEYS } from '../../../lessons/teach/notes-line.ts';
import { type Wall, wallStore } from '../../../lessons/teach/wall.ts';
import { dismissedStore } from '../../../session/dismissed-menu.ts';
import { closeDock, closeTool, restoreDock } from '../../../session/dock.ts';
import { isBelow } from '../../../session/dock-state.ts';
import { leaveView } from '../../../session/inside.ts';
import { drawingStore } from '../../../session/partition-drawing.ts';
import { preferences } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { select } from '../../../session/view.ts';
import { closeDetails } from '../parts/details.ts';
import { changeToMap } from './detour-picture.ts';
import { toggleRules } from './layers.ts';
import { move, playOrPause, setBlank } from './moves.ts';
import { hasNotesWindow, openNotes } from './notes.ts';
import type { TEXT } from './text.ts';
import { isLive, toggleDetour } from './what-if.ts';

interface Tool {
  readonly id: keyof typeof TEXT.labels;
  readonly key: string;
  /** Stands in the place of its name. */
  readonly icon?: IconName;
  run(session: Session): void;
}

export const leave = (session: Session): void => session.view.setState({ presenting: false });
const take = (session: Session, tool: Wall['tool']): void =>
  wallStore(session).setState((now) => ({ tool: now.tool === tool ? undefined : tool, spot: undefined }));

export function toggleTerminal(session: Session): void {
  if (isBelow(session.view.getState().dock, 'terminal')) closeTool(session, 'terminal');
  else {
    select(session, null);
    runAction(session, 'tab-terminal');
  }
}

// Without a click before it, or in a frame that may not, the browser refuses: then it is as large as the window.
const fillScreen = (): void => void document.documentElement.requestFullscreen?.().catch(() => undefined);

/** Only Chromium has it. */
interface KeyboardLock {
  lock?(keys: readonly string[]): Promise<void>;
  unlock?(): void;
}

function showRules(session: Session): void {
  toggleRules(session);
  void beginDetour(session).then(() => changeToMap(session));
}

const showStops = (session: Session): void =>
  session.view.setState({ dialog: lessonStore(session).getState().lesson ? 'stops' : 'lessons' });

/** What a teacher has at hand, in the order of the bar. */
export const TOOLS: readonly Tool[] = [
  { id: 'previous', key: 'PageUp', icon: 'arrowLeft', run: (session) => move(session, 'previous') },
  { id: 'next', key: 'PageDown', icon: 'arrowRight', run: (session) => move(session, 'next') },
  { id: 'stops', key: 'G', run: showStops },
  { id: 'whatIf', key: 'W', run: toggleDetour },
  { id: 'spotlight', key: 'S', run: (session) => take(session, 'spotlight') },
  { id: 'pen', key: 'D', run: (session) => take(session, 'pen') },
  { id: 'terminal', key: 'T', run: toggleTerminal },
  { id: 'break', key: 'K', run: (session) => runAction(session, 'break') },
  { id: 'blank', key: 'B', run: (session) => move(session, 'blank') },
  { id: 'lessons', key: 'L', run: (session) => session.view.setState({ dialog: 'lessons' }) },
  { id: 'notes', key: 'N', run: openNotes },
  { id: 'class', key: 'C', run: (session) => runAction(session, 'class') },
  { id: 'link', key: 'U', icon: 'copy', run: (session) => runAction(session, 'copy-link') },
  { id: 'fullScreen', key: 'F', icon: 'fit', run: fillScreen },
  { id: 'leave', key: 'Esc', icon: 'close', run: leave },
];

/** What Escape puts away before it leaves the presentation. */
function topmost(session: Session): (() => void) | undefined {
  const { selection, dialog, contextMenu, connecting, address, sheet, dock } = session.view.getState();
  if (wallStore(session).getState().isBlank) return () => setBlank(session, false);
  if (wallStore(session).getState().tool !== undefined) return () => take(session, undefined);
  const clear = (): void => runAction(session, 'clear-selection');
  if (dialog ?? contextMenu ?? connecting ?? drawingStore(session).getState().form) return clear;
  const { detailsOpen } = preferences.getState();
  // Once its menu has been used, a selection is nothing that the room would see close.
  const isOffered = selection !== null && (detailsOpen || selection !== dismissedStore(session).getState().selection);
  if (isOffered || sheet === 'inspector' || sheet === 'health') return () => closeDetails(session);
  if (dock.maximised) return () => restoreDock(session);
  if (dock.isOpen) return () => closeDock(session);
  const state = lessonStore(session).getState();
  if (isInCloseUp(session)) return () => leaveView(session);
  if (state.isHeld) return () => void endDetour(session);
  return address === (viewOf(state) ?? address) ? undefined : () => showOwnView(session);
}

/** A close-up has no other way back to the map than Escape. */
export const isInCloseUp = (session: Session): boolean =>
  isLive(lessonStore(session).getState()) && isInside(session.view.getState().address) && !showsPicture(session);

/** Full screen as long as it is shown. Without a keyboard lock the browser leaves it on Escape, and always for a new window. */
export function fullScreen(session: Session): () => void {
  const onChange = (): void => {
    if (document.fullscreenElement === null && !hasNotesWindow(session)) (topmost(session) ?? leave)(session);
  };
  const { keyboard } = navigator as { keyboard?: KeyboardLock };
  fillScreen();
  keyboard?.lock?.(['Escape']).catch(() => undefined);
  document.addEventListener('fullscreenchange', onChange);
  return () => {
    document.removeEventListener('fullscreenchange', onChange);
    keyboard?.unlock?.();
    if (document.fullscreenElement !== null) void document.exitFullscreen();
  };
}

/** These choose a tab of the dock, move an edge, and scroll. */
const DOCK_KEYS = /^(Arrow|Home$|End$)/;

/** A button or a box keeps the focus after a click. Space and the arrows are its own only if the teacher `hasTabbed` there. */
function meaningOf(
  session: Session,
  event: KeyboardEvent,
  hasTabbed: boolean,
): ((session: Session) => void) | undefined {
  const { key } = event;
  const place = event.composedPath()[0] ?? null;
  const { dialog, contextMenu } = session.view.getState();
  if (wallStore(session).getState().isBlank) return key === 'Shift' ? undefined : () => setBlank(session, false);
  if (dialog ?? contextMenu) return undefined;
  if (place instanceof Element && place.closest('[role=menu]')) return undefined;
  if (key === 'Escape') return event.repeat ? () => {} : (topmost(session) ?? leave);
  const isAtEmptyPrompt = place instanceof HTMLInputElement && place.matches('[data-prompt]') && place.value === '';
  // The further lines of a command may be indented.
  const takesText = ['more', 'line'].includes(terminalsStore(session).getState().shown?.waitsFor ?? '');
  if (key === ' ' && isAtEmptyPrompt && !takesText) return playOrPause;
  const to = MOVE_KEYS[key];
  if (to && isAtEmptyPrompt && ['End', 'ArrowLeft', 'ArrowRight'].includes(key)) return () => move(session, to, event);
  // Many clickers have a button that starts a slide show with it, and would reload the page.
  if (key === 'F5') return fillScreen;
  // A clicker works also while the keyboard is in the terminal.
  const isControl = place instanceof HTMLInputElement && ['range', 'radio'].includes(place.type);
  if (isControl ? key.startsWith('Arrow') : isWriting(place) && !key.startsWith('Page')) return undefined;
  if (hasTabbed && key.startsWith('Arrow') && place instanceof Element && place.matches('[data-part]:focus-visible'))
    return undefined;
  if (hasTabbed && DOCK_KEYS.test(key) && place instanceof Element && place.closest('[data-dock], [role=separator]'))
    return undefined;
  if (key === ' ') return hasTabbed && isPressable(place) ? undefined : playOrPause;
  if (key.toUpperCase() === 'R') return showRules;
  if (key.toUpperCase() === 'V' && lessonStore(session).getState().lesson) return toggleDetour;
  return to === undefined ? TOOLS.find((tool) => tool.key === key.toUpperCase())?.run : () => move(session, to, event);
}

/** Takes the keys that mean something else here than on the page; what comes back ends this. */
export function listenToPresenterKeys(session: Session): () => void {
  let hasTabbed = false;
  const onPointerDown = (): void => {
    hasTabbed = false;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    hasTabbed ||= event.key === 'Tab';
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const run = meaningOf(session, event, hasTabbed);
    if (run === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    run(session);
  };
  const listening = new AbortController();
  document.addEventListener('keydown', onKeyDown, { capture: true, signal: listening.signal });
  document.addEventListener('pointerdown', onPointerDown, { capture: true, signal: listening.signal });
  return () => listening.abort();
}
