import { type CSSProperties, lazy, type ReactNode, type RefObject, useEffect, useId, useState } from 'react';
import { useStore } from 'zustand';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import { editedIn } from '../../../../lessons/format/stop-files.ts';
import { errorIn } from '../../../../model/text/common-mistakes.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { PaneFrame, ToolBody } from '../../../features/dock/Pane.tsx';
import { type DockTab, TabRow } from '../../../features/dock/TabRow.tsx';
import { ICONS, ToolsContext, tabOf } from '../../../features/dock/tools.ts';
import { USUAL_TOOLS } from '../../../features/dock/usual-tools.tsx';
import { plain } from '../../../features/terminal/paint.ts';
import { TerminalCoach } from '../../../features/terminal/TerminalCoach.tsx';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { useChangingLines } from '../../../features/terminal/use-changing-lines.ts';
import { Button } from '../../../kit/Button.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { focusPrompt } from '../../../kit/prompt.ts';
import { Tabs } from '../../../kit/Tabs.tsx';
import { Cause } from '../../../lessons/player/Cause.tsx';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { draftsStore } from '../../../lessons/tasks/drafts.ts';
import { TEXT as TASKS } from '../../../lessons/tasks/text.ts';
import { latestStore, mark, useIsRunning } from '../../../lessons/tasks/use-marking.ts';
import { call } from '../../../session/calls.ts';
import { useSession } from '../../../session/context.ts';
import { isPast } from '../../../session/playback.ts';
import { usePlayback } from '../../../session/selectors.ts';
import { Describe } from './Describe.tsx';
import { TEXT } from './text.ts';
import styles from './tools.module.css';
import { fileOf, type Tab, type ToolChoice } from './use-tools.ts';

export const Terminal = lazy(() =>
  import('../../../features/terminal/Terminal.tsx').then(({ Terminal }) => ({ default: Terminal })),
);
const Manifests = lazy(() => import('./Manifests.tsx'));
const ManifestEditor = lazy(() =>
  import('../../../lessons/tasks/ManifestEditor.tsx').then(({ ManifestEditor }) => ({ default: ManifestEditor })),
);

const WAIT_SECONDS = 30;
/** The other panels are as tall as this many lines of the terminal. */
const PANEL_LINES = 11;
const MOST_SHOWN = 2_000;

interface ToolsProps {
  readonly stop: Stop;
  readonly tools: ToolChoice;
  /** Starts the stop anew, and a challenge with another variation. Homework offers that in its header, and asks first. */
  readonly onAgain: (() => void) | undefined;
}

const tabsOf = (files: readonly string[]): DockTab<Tab>[] =>
  files.map((name) => ({ id: `file/${name}`, label: name, icon: ICONS.editor }));

const named = (id: 'picture' | 'yaml' | 'cause'): DockTab<Tab> => ({ id, label: TEXT.panels[id] });

/** The dock's tools beside the terminal and the stop's own files. */
const OTHER_TOOLS = ['browser', 'steps', 'events', 'rules'] as const;

interface StopPaneProps {
  readonly label: string;
  readonly tabs: readonly DockTab<Tab>[];
  readonly selected: Tab;
  onSelect(tab: Tab): void;
  readonly extra?: ReactNode;
  /** On a phone the tabs are at the foot of the screen, where a thumb reaches them. */
  readonly areBelow?: boolean;
  readonly children: ReactNode;
}

/** A pane of the dock, whose tabs the stop decides. */
function StopPane(props: StopPaneProps): ReactNode {
  const { extra, areBelow, children, ...row } = props;
  const panelId = useId();
  if (areBelow) return <Tabs<Tab> {...props} />;
  const name = row.tabs.find(({ id }) => id === row.selected)?.label;
  return (
    <PaneFrame start={<TabRow {...row} panelId={panelId} />} end={extra} hasSlot={false}>
      <div id={panelId} role="tabpanel" aria-label={name} className={styles.body}>
        {children}
      </div>
    </PaneFrame>
  );
}

/** The stop's files by themselves, where the terminal has a place of its own. */
export function Files({ stop, tools: { file, setTab, mark: marked } }: Omit<ToolsProps, 'onAgain'>) {
  if (file === undefined) return null;
  return (
    <div className={`${styles.tools} ${styles.inColumn}`}>
      <StopPane label={TASKS.file.label} tabs={tabsOf(editedIn(stop))} selected={`file/${file}`} onSelect={setTab}>
        <Boundary>
          <ManifestEditor name={file} mark={marked} />
        </Boundary>
      </StopPane>
    </div>
  );
}

/** The terminal and the other panels, and the files unless they have a place of their own. */
export function Tools({ stop, tools, onAgain }: ToolsProps) {
  const session = useSession();
  const { tab, setTab, element, mark: marked, isSplit, isDocked, turn } = tools;
  const { goal } = stop;
  const files = isSplit ? [] : editedIn(stop);
  // Beside the tabs of several files, a phone has room for one icon.
  const isCrowded = isDocked && files.length > 1;
  const lines = useLastLines(element);
  useInSightWhileGrowing(element);
  const hasBegun = useHasTyped() || tools.task > 0;
  const file = fileOf(tab);
  const isMet = useLesson(({ phase }) => phase === 'reached');
  const old = useLesson(({ visits, index }) => visits[index]?.printed);
  const isEarlier = usePlayback(isPast);
  const [isLarge, setIsLarge] = useState(false);
  useChangingLines(() => {
    if (!isDocked || tab === 'picture') return;
    // This closes the keyboard.
    if (element.current?.contains(document.activeElement)) (document.activeElement as HTMLElement).blur();
    tools.showResult();
  });
  const wait = (ms: number): Promise<unknown> =>
    goal ? call(session, 'run', 'pass', session.playback.getState().frameNow + ms) : mark(session, ms);
  const hasCause = isMet && (goal?.cause ?? goal?.wrongFixes) !== undefined;
  // The steps would give away what a challenge or homework asks for. A phone has room only for a tool that was asked for.
  const others = OTHER_TOOLS.filter((tool) =>
    tool === 'steps' && (goal || onAgain === undefined) ? false : !isDocked || tool === tab,
  );
  const tabs: DockTab<Tab>[] = [
    ...(isDocked ? [named('picture')] : []),
    ...tabsOf(files),
    { ...tabOf('terminal'), shrinks: undefined },
    ...(goal ? [{ ...named('yaml'), icon: ICONS.editor }] : []),
    ...(hasCause ? [named('cause')] : []),
    ...others.map((tool) => ({ ...tabOf(tool), shrinks: 'first' as const })),
  ];
  const choose = (id: Tab): void => {
    setTab(id);
    // On a phone the keyboard would cover the task.
    if (id === 'terminal' && !isDocked) requestAnimationFrame(focusPrompt);
  };
  const other = others.find((tool) => tool === tab);
  return (
    <div
      ref={element}
      className={`${styles.tools} ${isSplit ? styles.console : isDocked ? styles.docked : styles.inColumn}`}
      style={{ '--lines': tab === 'terminal' ? lines : PANEL_LINES } as CSSProperties}
      data-large={isLarge}
      data-tab={tab}
      data-met={isMet}
      data-begun={hasBegun}
      data-dark={isDocked && tab === 'terminal' ? '' : undefined}
    >
      <StopPane
        label={TEXT.panels.label}
        tabs={tabs}
        selected={tab}
        onSelect={choose}
        areBelow={isDocked}
        extra={
          <>
            {!(isCrowded && file) && !(isDocked && hasCause) && (
              <Button
                small
                look="plain"
                icon={isCrowded ? 'clock' : undefined}
                aria-label={TASKS.wait(WAIT_SECONDS)}
                title={TASKS.waitHelp(WAIT_SECONDS)}
                disabled={isEarlier}
                onClick={() => void wait(WAIT_SECONDS * 1000)}
              >
                {isCrowded ? undefined : TASKS.wait(WAIT_SECONDS)}
              </Button>
            )}
            {onAgain && !(isCrowded && !file) && (
              <Button small look="plain" icon="history" label={goal ? TEXT.again : TASKS.again} onClick={onAgain} />
            )}
            {!isDocked && (
              <Button
                small
                look="plain"
                icon={isLarge ? 'restore' : 'maximise'}
                label={isLarge ? TASKS.smaller : TASKS.larger}
                onClick={() => setIsLarge(!isLarge)}
              />
            )}
          </>
        }
      >
        {/* The editor keeps its history and the terminal its size while another tab is shown. */}
        <div className={styles.panels}>
          {files.length > 0 && (
            <div className={styles.editing} data-shown={file !== undefined}>
              <Boundary>
                <ManifestEditor name={file ?? files[0]} mark={marked} />
              </Boundary>
              {tab !== 'picture' && <LastOutput onOpen={() => setTab('terminal')} />}
            </div>
          )}
          <div data-shown={tab === 'terminal'} data-dark="">
            <Boundary>
              <Terminal
                below={stop.tasks?.[tools.task] === undefined && <TerminalCoach isInLesson />}
                takesFocus={false}
                turn={turn}
                old={old}
                marked={marked?.replace(/[^\w :-]/g, '\\$&')}
              />
            </Boundary>
          </div>
          {(tab === 'yaml' || tab === 'cause') && (
            <div className={styles[tab]}>
              <Boundary resetKey={tab}>
                {tab === 'yaml' && <Manifests mark={marked} onOpenTerminal={() => setTab('terminal')} />}
                {tab === 'cause' && goal && <Cause goal={goal} />}
              </Boundary>
            </div>
          )}
          {other && (
            <ToolsContext value={USUAL_TOOLS}>
              <ToolBody tool={other} />
            </ToolsContext>
          )}
        </div>
        {tools.showsResult && <Result onOpen={() => setTab('terminal')} />}
      </StopPane>
      <Describe tools={tools} isChallenge={goal !== undefined} />
    </div>
  );
}

/** The prompt is at the lower edge, which a long output would push out of the column. */
function useInSightWhileGrowing(tools: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = tools.current;
    if (element === null) return;
    let height = element.offsetHeight;
    const observer = new ResizeObserver(() => {
      if (element.offsetHeight > height) element.scrollIntoView({ block: 'nearest' });
      height = element.offsetHeight;
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [tools]);
}

/** How many lines the reader's commands have taken, once they have ended. The terminal grows to show them until the reader turns to something else. */
function useLastLines(tools: RefObject<HTMLElement | null>): number {
  const terminals = terminalsStore(useSession());
  const [lines, setLines] = useState(0);
  useEffect(() => {
    let earlier = terminals.getState().typedAt;
    return terminals.subscribe(({ shown, typedAt }) => {
      if (typedAt === earlier || typedAt?.terminal !== shown?.id || shown?.waitsFor !== 'command') return;
      const printed = shown.text.slice(Math.max(0, (typedAt?.end ?? 0) - shown.from));
      if (!printed.includes('\n')) return;
      earlier = typedAt;
      setLines((before) => Math.max(0, before - 1) + printed.split('\n').length);
    });
  }, [terminals]);
  useEffect(() => {
    const shrink = ({ target }: Event): void => void (tools.current?.contains(target as Node) || setLines(0));
    addEventListener('click', shrink, true);
    return () => removeEventListener('click', shrink, true);
  }, [tools]);
  return lines;
}

/** Whether the reader has run a command since the tools appeared. */
function useHasTyped(): boolean {
  const typedAt = useStore(terminalsStore(useSession()), (state) => state.typedAt);
  const [first] = useState(typedAt);
  return typedAt !== first;
}

const isWarning = (line: string): number => Number(line.startsWith('Warning:'));

/** kubectl warns first, and a long warning would leave no room for what the command has done. */
const withWarningsLast = (output: string): string =>
  output
    .split('\n')
    .toSorted((a, b) => isWarning(a) - isWarning(b))
    .join('\n');

/** Below the picture, what the command that it shows has printed. */
function Result({ onOpen }: { onOpen(): void }) {
  const output = useStore(terminalsStore(useSession()), ({ shown, typedAt }) => {
    const printed =
      shown && typedAt?.terminal === shown.id ? shown.text.slice(Math.max(0, typedAt.end - shown.from)) : '';
    // The first line is the command itself, and the last one the prompt.
    return plain(printed.slice(0, MOST_SHOWN))
      .replace(/^.*\n?|\$ $/g, '')
      .trim();
  });
  return (
    <button
      type="button"
      className={styles.last}
      data-dark=""
      data-warns={output.includes('Warning:')}
      onClick={onOpen}
    >
      <samp>{withWarningsLast(translatedOutput(output)) || '…'}</samp>
    </button>
  );
}

/** Below the editor, the answer to Apply or to a request. An error stands with the task instead. */
function LastOutput({ onOpen }: { onOpen(): void }) {
  const { line, output = '' } = useStore(latestStore(useSession()));
  const isOutdated = useStore(draftsStore(useSession()), (drafts) =>
    Object.values(drafts).some((one) => one?.isUnapplied && one.editedAfter === line),
  );
  const isRunning = useIsRunning();
  if (output === '' || isOutdated || isRunning || errorIn(output) !== undefined) return null;
  return (
    <button
      type="button"
      className={styles.last}
      title={line}
      data-warns={output.includes('Warning:')}
      onClick={onOpen}
    >
      <samp>{translatedOutput(output)}</samp>
    </button>
  );
}
