import { isIdea, isInside } from '../../../../model/view-addresses.ts';
import { runAction } from '../../../features/actions/actions.ts';
import { isPressable, isWriting } from '../../../features/actions/shortcuts.ts';
import { lessonStore } from '../../../features/lesson/store.ts';
import { MOVE_KEYS } from '../../../features/teach/notes-line.ts';
import { type Wall, wallStore } from '../../../features/teach/wall.ts';
import type { IconName } from '../../../kit/icons.tsx';
import { leaveView } from '../../../session/inside.ts';
import { drawingStore } from '../../../session/partition-drawing.ts';
import { preferences } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { openView, showTab } from '../../../session/view.ts';
import { move, playOrPause, setBlank } from './moves.ts';
import { hasNotesWindow, openNotes } from './notes.ts';
import { slideNow } from './slide.ts';
import type { TEXT } from './text.ts';

interface Tool {
  readonly id: keyof typeof TEXT.labels;
  readonly key: string;
  /** Stands in the place of its name. */
  readonly icon?: IconName;
  run(session: Session): void;
}

const leave = (session: Session): void => session.view.setState({ presenting: false });
const take = (session: Session, tool: Wall['tool']): void =>
  wallStore(session).setState((now) => ({ tool: now.tool === tool ? undefined : tool, spot: undefined }));

/** The output of the last command goes with the terminal, so that the picture is back. */
function closeDock(session: Session): void {
  preferences.setState({ dockOpen: false });
  const { pages, place, page, id } = slideNow(session);
  const picture = pages.indexOf('picture', place);
  if (page === 'output' && picture >= 0) wallStore(session).setState({ turned: { slide: id, pages: picture } });
}

// Without a click before it, or in a frame that may not, the browser refuses: then it is as large as the window.
const fillScreen = (): void => void document.documentElement.requestFullscreen?.().catch(() => undefined);

const VIEWS = ['machines', 'apps', 'idea/cluster'];
const switchView = (session: Session): void =>
  openView(session, VIEWS[VIEWS.indexOf(session.view.getState().address) + 1] ?? 'machines');

const showStops = (session: Session): void =>
  session.view.setState({ dialog: lessonStore(session).getState().lesson ? 'stops' : 'lessons' });

/** What a teacher has at hand, in the order of the bar. */
export const TOOLS: readonly Tool[] = [
  { id: 'previous', key: 'PageUp', icon: 'arrowLeft', run: (session) => move(session, 'previous') },
  { id: 'next', key: 'PageDown', icon: 'arrowRight', run: (session) => move(session, 'next') },
  { id: 'stops', key: 'G', run: showStops },
  { id: 'view', key: 'V', run: switchView },
  { id: 'spotlight', key: 'S', run: (session) => take(session, 'spotlight') },
  { id: 'pen', key: 'D', run: (session) => take(session, 'pen') },
  {
    id: 'terminal',
    key: 'T',
    run: (session) => (preferences.getState().dockOpen ? closeDock(session) : showTab(session, 'terminal')),
  },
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
  const { selection, dialog, contextMenu } = session.view.getState();
  if (wallStore(session).getState().isBlank) return () => setBlank(session, false);
  if (wallStore(session).getState().tool !== undefined) return () => take(session, undefined);
  if (selection ?? dialog ?? contextMenu ?? drawingStore(session).getState().form)
    return () => runAction(session, 'clear-selection');
  const { address } = session.view.getState();
  if (isInside(address) && !isIdea(address)) return () => leaveView(session);
  return preferences.getState().dockOpen ? () => closeDock(session) : undefined;
}

/** Full screen as long as it is shown. The browser keeps Escape there for itself, and also leaves it for a new window. */
export function fullScreen(session: Session): () => void {
  const onChange = (): void => {
    if (document.fullscreenElement === null && !hasNotesWindow(session)) (topmost(session) ?? leave)(session);
  };
  fillScreen();
  document.addEventListener('fullscreenchange', onChange);
  return () => {
    document.removeEventListener('fullscreenchange', onChange);
    if (document.fullscreenElement !== null) void document.exitFullscreen();
  };
}

function meaningOf(session: Session, event: KeyboardEvent): ((session: Session) => void) | undefined {
  const { key } = event;
  const place = event.composedPath()[0] ?? null;
  const { dialog, contextMenu } = session.view.getState();
  if (wallStore(session).getState().isBlank) return key === 'Shift' ? undefined : () => setBlank(session, false);
  if (dialog ?? contextMenu) return undefined;
  if (key === 'Escape') return topmost(session) ?? leave;
  // Many clickers have a button that starts a slide show with it, and would reload the page.
  if (key === 'F5') return fillScreen;
  // A clicker works also while the keyboard is in the terminal.
  const isControl = place instanceof HTMLInputElement && ['range', 'radio'].includes(place.type);
  if (isControl ? key.startsWith('Arrow') : isWriting(place) && !key.startsWith('Page')) return undefined;
  if (key.startsWith('Arrow') && place instanceof Element && place.matches('[data-part]:focus-visible'))
    return undefined;
  if (key === ' ') return isPressable(place) ? undefined : () => playOrPause(session);
  const to = MOVE_KEYS[key];
  return to === undefined ? TOOLS.find((tool) => tool.key === key.toUpperCase())?.run : () => move(session, to, event);
}

/** Takes the keys that mean something else here than on the page; what comes back ends this. */
export function listenToPresenterKeys(session: Session): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const run = meaningOf(session, event);
    if (run === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    run(session);
  };
  document.addEventListener('keydown', onKeyDown, { capture: true });
  return () => document.removeEventListener('keydown', onKeyDown, { capture: true });
}
