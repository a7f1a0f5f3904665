import type { Selection } from '../../../model/state/selection.ts';
import { FIRST_VIEW } from '../../../model/view-addresses.ts';
import { SINGLE_FILE_SITE } from '../../../single-file/scope.ts';
import { SITE, SITE_ADDRESSES } from '../../../words/site-pages.ts';
import { chooseFiles } from '../../kit/files.ts';
import type { MenuItem } from '../../kit/Menu.tsx';
import { siteHas } from '../../kit/site-parts.ts';
import { STORY_TEXT } from '../../kit/story-text.ts';
import { toggleClock } from '../../session/clock.ts';
import { showTool, toggleDock } from '../../session/dock.ts';
import { guideOf, hasLesson } from '../../session/guide.ts';
import { preferences, THEMES } from '../../session/preferences.ts';
import { say } from '../../session/said.ts';
import { isInPast, returnToNewest, stepBack } from '../../session/seek.ts';
import type { Session } from '../../session/session.ts';
import { stepOut } from '../../session/step-out.ts';
import { hasNextBeat, hasPreviousBeat, nextBeat, previousBeat } from '../../session/story.ts';
import { openBreak, openView } from '../../session/view.ts';
import { openRun, saveRun } from '../runs/runs.ts';
import { copyLink } from '../share/link.ts';
import { openTerminal } from '../terminal/type-ahead.ts';
import { type Action, connected } from './action.ts';
import { CLUSTER_ACTIONS } from './cluster-actions.ts';
import { LABELS } from './labels.ts';
import { LESSON_ACTIONS } from './lesson-actions.ts';

export type { Action } from './action.ts';

/** Virtual milliseconds per real one, as the menu offers them to those who want no story. */
export const SPEEDS = [0.001, 0.01, 0.1, 0.5, 1, 2, 5, 10, 60, 300, 1000] as const;

const always = (): boolean => true;
const isInDetour = ({ view }: Session): boolean => view.getState().ledBy === 'detour';

const TIME: readonly Action[] = [
  {
    id: 'play-pause',
    label: LABELS['play-pause'],
    keys: [' '],
    enabled: connected,
    run: toggleClock,
  },
  {
    id: 'step',
    label: LABELS.step,
    keys: ['ArrowRight', '.', 'PageDown'],
    enabled: connected,
    run: (session) => {
      const turn = guideOf(session)?.turn;
      if (turn) return turn('next');
      const told = session.story.getState();
      // What still moves is done at once.
      if (hasNextBeat(told) || told.told?.isShown === false) nextBeat(session);
      else if (session.playback.getState().speed === 'story') say(session, STORY_TEXT.allTold);
      else session.source.step();
    },
  },
  {
    id: 'step-back',
    label: LABELS['step-back'],
    keys: ['ArrowLeft', ',', 'PageUp'],
    enabled: connected,
    run: (session) => {
      const turn = guideOf(session)?.turn;
      if (turn) return turn('previous');
      if (hasPreviousBeat(session.story.getState())) return previousBeat(session);
      session.source.pause();
      stepBack(session);
    },
  },
  {
    id: 'undo',
    label: LABELS.undo,
    keys: ['Ctrl+z'],
    enabled: (session) => connected(session) && (!hasLesson(session) || isInDetour(session)),
    run: (session) => session.source.undo?.(),
  },
  {
    id: 'to-newest',
    label: LABELS['to-newest'],
    keys: ['0'],
    enabled: (session) => connected(session) && isInPast(session),
    run: returnToNewest,
  },
  {
    id: 'step-selected',
    label: LABELS['step-selected'],
    keys: ['Shift+>', 'Shift+.'],
    enabled: (session, target) => connected(session) && target?.type === 'component',
    run: (session, target) => {
      if (target?.type === 'component') session.source.step(target.address);
    },
  },
  {
    id: 'run-until-idle',
    label: LABELS['run-until-idle'],
    keys: ['End'],
    enabled: (session) => connected(session) && (!session.mirror.settled || hasNextBeat(session.story.getState())),
    run: (session) => session.source.runUntilIdle(),
  },
  {
    id: 'slower',
    label: LABELS.slower,
    keys: ['['],
    enabled: connected,
    run: (session) => changeSpeed(session, -1),
  },
  {
    id: 'faster',
    label: LABELS.faster,
    keys: [']'],
    enabled: connected,
    run: (session) => changeSpeed(session, 1),
  },
  {
    id: 'story',
    label: LABELS.story,
    keys: ['s'],
    enabled: connected,
    run: (session) => session.source.speed('story'),
  },
];

const VIEW: readonly Action[] = [
  {
    id: 'clear-selection',
    label: LABELS['clear-selection'],
    keys: ['Escape'],
    enabled: always,
    run: stepOut,
  },
  {
    id: 'switch-view',
    label: LABELS['switch-view'],
    keys: ['v'],
    enabled: always,
    run: (session) => {
      const { address, map = FIRST_VIEW } = session.view.getState();
      openView(session, address === 'apps' ? map : 'apps');
    },
  },
  {
    id: 'search',
    label: LABELS.search,
    keys: ['Ctrl+k', '/'],
    enabled: always,
    run: (session) => session.view.setState({ dialog: 'search' }),
  },
  {
    id: 'toggle-guide',
    label: LABELS['toggle-guide'],
    keys: ['g'],
    enabled: hasLesson,
    run: toggleGuide,
  },
  {
    id: 'toggle-lanes',
    label: LABELS['toggle-lanes'],
    keys: ['l'],
    enabled: always,
    run: () => preferences.setState((state) => ({ lanesOpen: !state.lanesOpen })),
  },
  {
    id: 'toggle-dock',
    label: LABELS['toggle-dock'],
    keys: ['d'],
    enabled: always,
    run: toggleDock,
  },
  {
    id: 'tab-yaml',
    label: LABELS['tab-yaml'],
    keys: ['y'],
    enabled: always,
    run: (session) => {
      session.view.setState({ toWrite: true });
      showTool(session, 'editor');
    },
  },
  {
    id: 'tab-terminal',
    label: LABELS['tab-terminal'],
    keys: ['`'],
    enabled: always,
    run: openTerminal,
  },
  {
    id: 'tab-events',
    label: LABELS['tab-events'],
    keys: ['e'],
    enabled: always,
    run: (session) => showTool(session, 'events'),
  },
  {
    id: 'tab-messages',
    label: LABELS['tab-messages'],
    keys: ['m'],
    enabled: always,
    run: (session) => showTool(session, 'messages'),
  },
  {
    id: 'tab-rules',
    label: LABELS['tab-rules'],
    keys: ['r'],
    enabled: always,
    run: (session) => showTool(session, 'rules'),
  },
  {
    id: 'toggle-periodic',
    label: LABELS['toggle-periodic'],
    keys: ['h'],
    enabled: always,
    run: () => preferences.setState((state) => ({ showPeriodic: !state.showPeriodic })),
  },
  {
    id: 'next-theme',
    label: LABELS['next-theme'],
    keys: ['t'],
    enabled: always,
    run: () =>
      preferences.setState(({ theme }) => ({ theme: THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] ?? 'system' })),
  },
  {
    id: 'present',
    label: LABELS.present,
    keys: ['p'],
    enabled: always,
    run: (session) => session.view.setState((state) => ({ presenting: !state.presenting })),
  },
  {
    id: 'break',
    label: LABELS.break,
    keys: ['b'],
    enabled: connected,
    run: (session) => openBreak(session, null),
  },
  {
    id: 'drill',
    label: LABELS.drill,
    enabled: connected,
    run: (session) => session.view.setState({ dialog: 'drill' }),
  },
  {
    id: 'new-cluster',
    label: LABELS['new-cluster'],
    keys: ['n'],
    enabled: (session) => session.source.isConnected(),
    run: (session) => session.view.setState({ dialog: 'new-cluster' }),
  },
  {
    id: 'large-cluster',
    label: LABELS['large-cluster'],
    enabled: (session) => session.source.isConnected(),
    run: (session) => session.view.setState({ dialog: 'large-cluster' }),
  },
  {
    id: 'save-run',
    label: LABELS['save-run'],
    enabled: (session) => session.source.isConnected(),
    run: (session) => void saveRun(session),
  },
  {
    id: 'download-yaml',
    label: LABELS['download-yaml'],
    enabled: (session) => session.source.isConnected(),
    run: (session) => void import('../runs/download-yaml.ts').then(({ downloadYaml }) => downloadYaml(session)),
  },
  {
    id: 'import',
    label: LABELS.import,
    enabled: connected,
    run: (session) =>
      chooseFiles({ webkitdirectory: true }, async (files) =>
        (await import('../editor/files.ts')).openFiles(session, files),
      ),
  },
  {
    id: 'clusters',
    label: LABELS.clusters,
    enabled: connected,
    run: (session) => session.view.setState({ dialog: 'clusters' }),
  },
  {
    id: 'open-run',
    label: LABELS['open-run'],
    enabled: (session) => session.source.isConnected(),
    run: openRun,
  },
  {
    id: 'copy-link',
    label: LABELS['copy-link'],
    enabled: (session) => session.source.isConnected(),
    run: (session) => void copyLink(session),
  },
  {
    id: 'copy-embed',
    label: LABELS['copy-embed'],
    // An embed is loaded from a server.
    enabled: (session) => session.source.isConnected() && siteHas('embed'),
    run: (session) => session.view.setState({ dialog: 'embed' }),
  },
  {
    id: 'export',
    label: LABELS.export,
    enabled: (session) => session.source.isConnected(),
    run: (session) => session.view.setState({ dialog: 'export' }),
  },
  {
    id: 'history',
    label: LABELS.history,
    keys: ['i'],
    enabled: (session) => session.source.isConnected(),
    run: (session) => session.view.setState({ dialog: 'history' }),
  },
  {
    id: 'objects',
    label: LABELS.objects,
    keys: ['o'],
    enabled: always,
    run: (session) => session.view.setState({ selection: null, sheet: 'inspector' }),
  },
  {
    id: 'bridge',
    label: LABELS.bridge,
    enabled: connected,
    run: (session) => session.view.setState({ dialog: 'bridge' }),
  },
  {
    id: 'class',
    label: LABELS.class,
    enabled: connected,
    run: (session) => session.view.setState({ dialog: 'class' }),
  },
  {
    id: 'keys',
    label: LABELS.keys,
    keys: ['?'],
    enabled: always,
    run: (session) => session.view.setState({ dialog: 'keys' }),
  },
  {
    id: 'manual',
    label: LABELS.manual,
    enabled: () => siteHas('manual'),
    run: () => void open(SITE_ADDRESSES.manual),
  },
  {
    id: 'offline',
    label: SITE.keepOffline,
    // The single file is its own offline copy.
    enabled: () => !SINGLE_FILE_SITE,
    run: () => void import('../../kit/offline/whole-copy.tsx').then(({ askForWholeCopy }) => askForWholeCopy()),
  },
  {
    id: 'report',
    label: LABELS.report,
    enabled: always,
    run: (session) => session.view.setState({ dialog: 'report' }),
  },
];

/** Every action there is; the order is that of menus. */
export const ACTIONS: readonly Action[] = [...TIME, ...VIEW, ...LESSON_ACTIONS, ...CLUSTER_ACTIONS];

const BY_ID = new Map(ACTIONS.map((action) => [action.id, action]));

export function actionById(id: string): Action {
  const found = BY_ID.get(id);
  if (found === undefined) throw new Error(`There is no action ${id}.`);
  return found;
}

/** Runs an action on the target, or on what is selected; does nothing when it is not possible now. */
export function runAction(
  session: Session,
  id: string,
  target: Selection | null = session.view.getState().selection,
): void {
  const found = actionById(id);
  if (found.enabled(session, target)) found.run(session, target);
}

export const actionItems = (session: Session, ids: readonly string[]): MenuItem[] =>
  ids.map(actionById).map(({ id, label, keys, enabled, run }) => ({
    id,
    label,
    keyHint: keys?.[0],
    disabled: !enabled(session, null),
    run: () => run(session, null),
  }));

function changeSpeed(session: Session, by: -1 | 1): void {
  const { speed } = session.playback.getState();
  // A beat moves at about 1/40: from there one goes up or down.
  const current = speed === 'story' ? 0.025 : speed;
  const next =
    by > 0 ? SPEEDS.find((candidate) => candidate > current) : SPEEDS.findLast((candidate) => candidate < current);
  if (next !== undefined) session.source.speed(next);
}

function toggleGuide(session: Session): void {
  preferences.setState((state) => ({ leftOpen: !state.leftOpen }));
  session.view.setState((state) => ({ sheet: state.sheet === 'guide' ? null : 'guide' }));
}
