/** What a stop puts into the dock: its tools, the tabs of its files, and its own buttons. */
import { createContext, lazy, type ReactNode, use, useEffect } from 'react';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import { PaneInTurns } from '../../../features/dock/Dock.tsx';
import { type DockOptions, DockOptionsContext, ICONS, type Tools, ToolsContext } from '../../../features/dock/tools.ts';
import { USUAL_TOOLS } from '../../../features/dock/usual-tools.tsx';
import { TerminalCoach } from '../../../features/terminal/TerminalCoach.tsx';
import { followEngine } from '../../../features/terminal/terminals.ts';
import { useChangingLines } from '../../../features/terminal/use-changing-lines.ts';
import { Button } from '../../../kit/Button.tsx';
import { Cause } from '../../../lessons/player/Cause.tsx';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { TEXT as TASKS } from '../../../lessons/tasks/text.ts';
import { mark } from '../../../lessons/tasks/use-marking.ts';
import { call } from '../../../session/calls.ts';
import { useSession } from '../../../session/context.ts';
import { isShown } from '../../../session/dock-state.ts';
import { isPast } from '../../../session/playback.ts';
import { usePlayback, useView } from '../../../session/selectors.ts';
import { Describe } from './Describe.tsx';
import { LastOutput, Result } from './Output.tsx';
import { StopTerminal } from './StopTerminal.tsx';
import { TEXT } from './text.ts';
import styles from './tools.module.css';
import { type EditorTab, fileOf, type ToolChoice } from './use-tools.ts';

const Manifests = lazy(() => import('./Manifests.tsx'));
const StepFiles = lazy(async () => ({ default: (await import('../../../lessons/tasks/StepFiles.tsx')).StepFiles }));

const WAIT_SECONDS = 30;

interface Work {
  readonly stop: Stop;
  readonly tools: ToolChoice;
  /** Starts the stop anew, and a challenge with another variation. Homework offers that in its header, and asks first. */
  readonly onAgain: (() => void) | undefined;
}

const WorkContext = createContext<Work | undefined>(undefined);

function useWork(): Work {
  const work = use(WorkContext);
  if (work === undefined) throw new Error('A tool of a stop is outside StopTools.');
  return work;
}

/** Supplies the dock that is somewhere among the children. */
export function StopTools({ children, ...work }: Work & { readonly children: ReactNode }): ReactNode {
  const { stop, tools } = work;
  const { offered, editorTabs, edited, isDocked } = tools;
  const all: Tools = { ...USUAL_TOOLS, terminal: Terminal, editor: Editor, ...(stop.goal && { steps: TheCause }) };
  const tabs = editorTabs.map((id) => ({ id, label: fileOf(id) ?? TEXT.panels.yaml, icon: ICONS.editor }));
  const onSelect = (id: string): void => tools.setTab(id as EditorTab);
  const options: DockOptions = {
    // A phone has room only for what the task needs. The other tools are in the menu that splits the dock.
    tabbed: [
      'terminal',
      'editor',
      ...(isDocked ? [] : (['browser'] as const)),
      ...(stop.goal ? (['steps'] as const) : []),
    ],
    files: edited && { tabs, selected: edited, onSelect },
    labels: stop.goal && { steps: TEXT.panels.cause },
    mounted: ['terminal', ...(fileOf(edited) === undefined || tools.isSplit ? [] : (['editor'] as const))],
    actions: <Actions />,
  };
  return (
    <WorkContext value={work}>
      <ToolsContext value={Object.fromEntries(offered.map((tool) => [tool, all[tool]]))}>
        <DockOptionsContext value={options}>{children}</DockOptionsContext>
      </ToolsContext>
    </WorkContext>
  );
}

/** On a phone it is the dock, which gives the picture its turn when a command changes the cluster. Elsewhere it only listens. */
export function AtWork(): ReactNode {
  const session = useSession();
  const { stop, tools } = useWork();
  // The tasks read what is printed, also while the dock is closed.
  useEffect(() => followEngine(session), [session]);
  useChangingLines(() => {
    if (!tools.isDocked || tools.tab === 'picture') return;
    // This closes the keyboard.
    document.querySelector<HTMLElement>('[data-dock] :focus')?.blur();
    tools.showResult();
  });
  return (
    <>
      {tools.isDocked && (
        <PaneInTurns picture={TEXT.panels.picture}>
          {tools.showsResult && <Result onOpen={() => tools.setTab('terminal')} />}
        </PaneInTurns>
      )}
      <Describe tools={tools} isChallenge={stop.goal !== undefined} />
    </>
  );
}

function Terminal(): ReactNode {
  const { stop, tools } = useWork();
  const old = useLesson(({ visits, index }) => visits[index]?.printed);
  return (
    <StopTerminal
      below={stop.tasks?.[tools.task] === undefined && <TerminalCoach isInLesson />}
      turn={tools.turn}
      old={old}
      marked={tools.mark?.replace(/[^\w :-]/g, '\\$&')}
    />
  );
}

function Editor(): ReactNode {
  const { edited, mark: marked, setTab } = useWork().tools;
  const isAlone = useView(({ dock }) => isShown(dock, 'editor') && !isShown(dock, 'terminal'));
  const openTerminal = (): void => setTab('terminal');
  if (edited === 'yaml') return <Manifests mark={marked} onOpenTerminal={openTerminal} />;
  return (
    <div className={styles.editing}>
      <StepFiles name={fileOf(edited)} mark={marked} />
      {isAlone && <LastOutput onOpen={openTerminal} />}
    </div>
  );
}

function TheCause(): ReactNode {
  const { goal } = useWork().stop;
  return <div className={styles.cause}>{goal && <Cause goal={goal} />}</div>;
}

function Actions(): ReactNode {
  const session = useSession();
  const { stop, tools, onAgain } = useWork();
  const { goal } = stop;
  const { isDocked, file } = tools;
  const isEarlier = usePlayback(isPast);
  // Beside the tabs of several files, a phone has room for one icon.
  const isCrowded = isDocked && tools.editorTabs.length > 1;
  const hasCause = goal !== undefined && tools.offered.includes('steps');
  const wait = (ms: number): Promise<unknown> =>
    goal ? call(session, 'run', 'pass', session.playback.getState().frameNow + ms) : mark(session, ms);
  return (
    <div className={styles.actions}>
      {!(isCrowded && file) && !(isDocked && hasCause) && (
        <Button
          look="plain"
          icon="clock"
          aria-label={TASKS.wait(WAIT_SECONDS)}
          title={TASKS.waitHelp(WAIT_SECONDS)}
          disabled={isEarlier}
          data-is-crowded={tools.editorTabs.length > 1}
          onClick={() => void wait(WAIT_SECONDS * 1000)}
        >
          <span>{TASKS.wait(WAIT_SECONDS)}</span>
        </Button>
      )}
      {onAgain && !(isCrowded && !file) && (
        <Button look="plain" icon="history" label={goal ? TEXT.again : TASKS.again} onClick={onAgain} />
      )}
    </div>
  );
}
