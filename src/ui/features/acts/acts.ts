import { phrase } from '../../../words/spoken.ts';
import { cluster, isConnected } from '../../session/cluster.ts';
import { mirror } from '../../session/mirror.ts';
import { playback } from '../../session/playback.ts';
import { preferences, THEMES } from '../../session/preferences.ts';
import { say } from '../../session/said.ts';
import { isInPast, returnToNewest, stepBack } from '../../session/seek.ts';
import { hasNextBeat, hasPreviousBeat, nextBeat, previousBeat, story } from '../../session/story.ts';
import { type DockTab, openBreak, type Selection, view } from '../../session/view.ts';
import { drawing, endDrawing } from '../faults/drawing.ts';
import { type Act, connected } from './act.ts';
import { LESSON_ACTS, turnLesson } from './lesson-acts.ts';
import { copyLink, openRun, saveRun } from './runs.ts';
import { TEXT } from './text.ts';
import { FAULT_ACTS, OBJECT_ACTS } from './thing-acts.ts';

export type { Act } from './act.ts';

/** Virtual milliseconds per real one, as the menu offers them to those who want no story. */
export const SPEEDS = [0.001, 0.01, 0.1, 0.5, 1, 2, 5, 10, 60, 300, 1000] as const;

const always = (): boolean => true;

const TIME: readonly Act[] = [
  {
    id: 'play-pause',
    label: phrase('Play or pause'),
    keys: [' '],
    group: 'time',
    enabled: connected,
    run: () => (playback.getState().playing ? cluster().pause() : cluster().play()),
  },
  {
    id: 'step',
    label: phrase('Go on: the next beat of the story'),
    keys: ['ArrowRight', '.', 'PageDown'],
    group: 'time',
    enabled: connected,
    run: () => {
      if (turnLesson('next')) return;
      const told = story.getState();
      // What still moves is done at once.
      if (hasNextBeat(told) || told.told?.isShown === false) nextBeat();
      else if (playback.getState().speed === 'story') say(TEXT.allTold);
      else cluster().step();
    },
  },
  {
    id: 'step-back',
    label: phrase('Back a beat'),
    keys: ['ArrowLeft', ',', 'PageUp'],
    group: 'time',
    enabled: connected,
    run: () => {
      if (turnLesson('previous')) return;
      if (hasPreviousBeat(story.getState())) return previousBeat();
      cluster().pause();
      stepBack();
    },
  },
  {
    id: 'to-newest',
    label: phrase('Return to the newest moment'),
    keys: ['0'],
    group: 'time',
    enabled: () => connected() && isInPast(),
    run: returnToNewest,
  },
  {
    id: 'step-selected',
    label: phrase('Step to the next message of the selected component'),
    keys: ['Shift+>', 'Shift+.'],
    group: 'time',
    enabled: (target) => connected() && target?.type === 'component',
    run: (target) => {
      if (target?.type === 'component') cluster().step(target.address);
    },
  },
  {
    id: 'run-until-idle',
    label: phrase('Run until nothing is on its way'),
    keys: ['End'],
    group: 'time',
    enabled: () => connected() && (!mirror.settled || hasNextBeat(story.getState())),
    run: () => cluster().runUntilIdle(),
  },
  { id: 'slower', label: phrase('Slower'), keys: ['['], group: 'time', enabled: connected, run: () => changeSpeed(-1) },
  { id: 'faster', label: phrase('Faster'), keys: [']'], group: 'time', enabled: connected, run: () => changeSpeed(1) },
  {
    id: 'story',
    label: phrase('Tell the story'),
    keys: ['s'],
    group: 'time',
    enabled: connected,
    run: () => cluster().speed('story'),
  },
];

const VIEW: readonly Act[] = [
  {
    id: 'clear-selection',
    label: phrase('Select nothing'),
    keys: ['Escape'],
    group: 'view',
    enabled: always,
    run: () => {
      const { contextMenu, dialog } = view.getState();
      if (contextMenu !== null) view.setState({ contextMenu: null });
      else if (dialog !== null) view.setState({ dialog: null });
      else if (drawing.getState().form !== undefined) endDrawing();
      else view.setState({ sheet: null, selection: null });
    },
  },
  {
    id: 'toggle-guide',
    label: phrase('Show or hide the guide'),
    keys: ['g'],
    group: 'view',
    enabled: always,
    run: toggleGuide,
  },
  {
    id: 'toggle-lanes',
    label: phrase('Show or hide the lanes of the timeline'),
    keys: ['l'],
    group: 'view',
    enabled: always,
    run: () => preferences.setState((state) => ({ lanesOpen: !state.lanesOpen })),
  },
  {
    id: 'toggle-dock',
    label: phrase('Show or hide the panel below'),
    keys: ['d'],
    group: 'view',
    enabled: always,
    run: toggleDock,
  },
  {
    id: 'tab-yaml',
    label: phrase('Edit and apply YAML'),
    keys: ['y'],
    group: 'view',
    enabled: always,
    run: () => {
      view.setState({ toWrite: true });
      showTab('yaml');
    },
  },
  {
    id: 'tab-terminal',
    label: phrase('Open a terminal'),
    keys: ['`'],
    group: 'view',
    enabled: always,
    run: () => showTab('terminal'),
  },
  {
    id: 'tab-events',
    label: phrase('Show events'),
    keys: ['e'],
    group: 'view',
    enabled: always,
    run: () => showTab('events'),
  },
  {
    id: 'tab-messages',
    label: phrase('Show messages'),
    keys: ['m'],
    group: 'view',
    enabled: always,
    run: () => showTab('messages'),
  },
  {
    id: 'tab-rules',
    label: phrase('Show packet filter rules'),
    keys: ['r'],
    group: 'view',
    enabled: always,
    run: () => showTab('rules'),
  },
  {
    id: 'toggle-periodic',
    label: phrase('Show or hide heartbeats'),
    keys: ['h'],
    group: 'view',
    enabled: always,
    run: () => preferences.setState((state) => ({ showPeriodic: !state.showPeriodic })),
  },
  {
    id: 'next-theme',
    label: phrase('Next theme'),
    keys: ['t'],
    group: 'view',
    enabled: always,
    run: () =>
      preferences.setState(({ theme }) => ({ theme: THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] ?? 'system' })),
  },
  {
    id: 'present',
    label: phrase('Present'),
    keys: ['p'],
    group: 'view',
    enabled: always,
    run: () => view.setState((state) => ({ presenting: !state.presenting })),
  },
  {
    id: 'break',
    label: phrase('Break…'),
    keys: ['b'],
    group: 'fault',
    enabled: connected,
    run: () => openBreak(null),
  },
  {
    id: 'new-cluster',
    label: phrase('New cluster…'),
    keys: ['n'],
    group: 'cluster',
    enabled: isConnected,
    run: () => view.setState({ dialog: 'new-cluster' }),
  },
  {
    id: 'save-run',
    label: phrase('Save this run…'),
    group: 'cluster',
    enabled: isConnected,
    run: () => void saveRun(),
  },
  { id: 'open-run', label: phrase('Open a run…'), group: 'cluster', enabled: isConnected, run: openRun },
  {
    id: 'copy-link',
    label: phrase('Copy a link to this moment'),
    group: 'cluster',
    enabled: isConnected,
    run: () => void copyLink(),
  },
  {
    id: 'copy-embed',
    label: phrase('Copy embed…'),
    group: 'cluster',
    enabled: isConnected,
    run: () => view.setState({ dialog: 'embed' }),
  },
  {
    id: 'history',
    label: phrase('Branches and comparing…'),
    keys: ['i'],
    group: 'cluster',
    enabled: isConnected,
    run: () => view.setState({ dialog: 'history' }),
  },
  {
    id: 'objects',
    label: phrase('All objects'),
    keys: ['o'],
    group: 'view',
    enabled: always,
    run: () => view.setState({ selection: null, sheet: 'inspector' }),
  },
  {
    id: 'bridge',
    label: phrase('Use your own kubectl…'),
    group: 'cluster',
    enabled: connected,
    run: () => view.setState({ dialog: 'bridge' }),
  },
  {
    id: 'class',
    label: phrase('Teach a class…'),
    group: 'view',
    enabled: connected,
    run: () => view.setState({ dialog: 'class' }),
  },
  {
    id: 'keys',
    label: phrase('Keyboard shortcuts'),
    keys: ['?'],
    group: 'view',
    enabled: always,
    run: () => view.setState({ dialog: 'keys' }),
  },
];

/** Every act there is; the order is that of menus. */
export const ACTS: readonly Act[] = [...TIME, ...VIEW, ...OBJECT_ACTS, ...LESSON_ACTS, ...FAULT_ACTS];

const BY_ID = new Map(ACTS.map((act) => [act.id, act]));

export function act(id: string): Act {
  const found = BY_ID.get(id);
  if (found === undefined) throw new Error(`There is no act ${id}.`);
  return found;
}

/** Runs an act on the target, or on what is selected; does nothing when it is not possible now. */
export function runAct(id: string, target: Selection | null = view.getState().selection): void {
  const found = act(id);
  if (found.enabled(target)) found.run(target);
}

/** What can be done with a thing, for its context menu and the inspector. */
export function actsFor(target: Selection, group?: Act['group']): readonly Act[] {
  return ACTS.filter(
    (found) => found.needsTarget === true && (group === undefined || found.group === group) && found.enabled(target),
  );
}

function changeSpeed(by: -1 | 1): void {
  const { speed } = playback.getState();
  // A beat moves at about 1/40: from there one goes up or down.
  const current = speed === 'story' ? 0.025 : speed;
  const next =
    by > 0 ? SPEEDS.find((candidate) => candidate > current) : SPEEDS.findLast((candidate) => candidate < current);
  if (next !== undefined) cluster().speed(next);
}

function toggleGuide(): void {
  preferences.setState((state) => ({ leftOpen: !state.leftOpen }));
  view.setState((state) => ({ sheet: state.sheet === 'guide' ? null : 'guide' }));
}

function toggleDock(): void {
  preferences.setState((state) => ({ dockOpen: !state.dockOpen }));
  view.setState((state) => ({ sheet: state.sheet === 'dock' ? null : 'dock' }));
}

export function showTab(dockTab: DockTab): void {
  preferences.setState({ dockOpen: true });
  view.setState({ dockTab, sheet: 'dock' });
}
