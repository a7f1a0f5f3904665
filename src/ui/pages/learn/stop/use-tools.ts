/** Which of the reader's tools are shown, and what they point at. */
import { useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { isWorkedOn } from '../../../../lessons/format/homework.ts';
import type { Stop, Task } from '../../../../lessons/format/lesson.ts';
import { editedIn } from '../../../../lessons/format/stop-files.ts';
import { isForPicture } from '../../../../lessons/format/tasks.ts';
import { hasControllerCode } from '../../../../model/operators.ts';
import { runInTerminal } from '../../../features/terminal/run.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { TOUCH, useMedia } from '../../../kit/use-media.ts';
import type { LessonState } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { isSourceCode } from '../../../lessons/tasks/step-file-kind.ts';
import { useSession } from '../../../session/context.ts';
import { closeDock, leadDock, restoreDock, showTool } from '../../../session/dock.ts';
import { isShown, soleTool, type Tool } from '../../../session/dock-state.ts';
import { useView } from '../../../session/selectors.ts';
import type { Held } from './Frame.tsx';

/** The editor shows one of the stop's files, or a challenge's objects. */
export type EditorTab = 'yaml' | `file/${string}`;

/** While the dock is closed, the picture is all there is. A solved challenge has its cause in the place of Steps. */
export type Tab = 'picture' | Exclude<Tool, 'editor'> | 'cause' | EditorTab;

export interface ToolChoice {
  /** The editor stands below the task and the other tools below the picture. Otherwise all stand below the task. */
  readonly isSplit: boolean;
  /** On a phone they take turns with the picture, and their tabs are at the bottom of the screen. */
  readonly isDocked: boolean;
  /** The number of the open task, or -1. */
  readonly task: number;
  /** The tools that the stop has. */
  readonly offered: readonly Tool[];
  /** What the reader has turned to last, apart from an editor that has a place of its own. */
  readonly tab: Tab;
  readonly editorTabs: readonly EditorTab[];
  /** What the editor holds, in sight or not. */
  readonly edited: EditorTab | undefined;
  /** The reader has run a command in this stop, or is past its first task. */
  readonly hasBegun: boolean;
  /** The file that is in sight. */
  readonly file: string | undefined;
  /** The number of the open task, if the terminal should have the keyboard for it. */
  readonly turn: number | undefined;
  /** Where the open task is done, if that is out of sight. */
  readonly wanted: Tab | undefined;
  /** The picture has its turn because of a command, whose output stands below it. */
  readonly showsResult: boolean;
  readonly mark: string | undefined;
  setTab(tab: Tab): void;
  setMark(mark: string): void;
  /** On a phone, gives the picture its turn. */
  showResult(): void;
  /** Shows the terminal, and runs a command there. */
  run(line: string): void;
  /** The same, but the command waits at the prompt. */
  offer(line: string): void;
}

export const fileOf = (tab: Tab | undefined): string | undefined =>
  tab?.startsWith('file/') ? tab.slice(5) : undefined;

/** Where a task is done, judging by its solution; undefined if any tab will do. Homework has no solutions. */
function tabFor(stop: Stop, { solution }: Task): Tab | undefined {
  const files = editedIn(stop);
  const written = solution.flatMap((step) =>
    typeof step === 'object' && 'write' in step ? Object.keys(step.write) : [],
  );
  const lines = solution.flatMap((step) => (typeof step === 'string' ? step.split(/; */) : []));
  const typed = lines.filter((line) => !line.startsWith('sleep ') && line !== stop.request);
  const changes = (name: string, line: string): boolean =>
    /^(sed -i|kubectl apply -f) /.test(line) && line.endsWith(name);
  const file =
    written.find((name) => files.includes(name)) ??
    files.find((name) => typed[0] !== undefined && changes(name, typed[0]));
  return file !== undefined ? `file/${file}` : typed.length > 0 ? 'terminal' : undefined;
}

const isTyped = (stop: Stop, task: Task): boolean => tabFor(stop, task) === 'terminal' && !isForPicture(stop, task);

export function workIn(stop: Stop): Held {
  if (stop.outage) return 'outage';
  if (!isWorkedOn(stop)) return 'words';
  if (stop.goal !== undefined) return 'goal';
  if (stop.edit !== undefined) return 'file';
  // Homework has no solutions to judge by.
  return stop.tasks?.some((task) => task.solution.length === 0 || isTyped(stop, task)) ? 'terminal' : 'tasks';
}

/** A controller's code has to be seen together with its log, and an app's code together with its build and its page. */
export const needsMoreRoom = ({ lesson }: LessonState, stop: Stop): boolean =>
  editedIn(stop).some(isSourceCode) ||
  (stop.edit !== undefined && Object.values(lesson?.files ?? {}).some(hasControllerCode));

/** Here the column and the picture stand one above the other, as in frame.module.css. */
export const STACKED = '(max-width: 899px) and (min-height: 480px), (max-width: 599px)';

/** From this size on there is room for a terminal below the picture. */
const SPLIT = '(min-width: 900px) and (min-height: 560px)';

interface Chosen {
  readonly index: number;
  readonly task: number;
  readonly edited: EditorTab | undefined;
  readonly mark?: string;
  readonly showsResult?: boolean;
  readonly hasOpenedTool?: boolean;
}

const isEditorTab = (tab: Tab | undefined): tab is EditorTab => tab === 'yaml' || fileOf(tab) !== undefined;

const toolOf = (tab: Exclude<Tab, 'picture'>): Tool => (isEditorTab(tab) ? 'editor' : tab === 'cause' ? 'steps' : tab);

const editorTabsOf = (stop: Stop): EditorTab[] => [
  ...editedIn(stop).map((name) => `file/${name}` as const),
  ...(stop.goal ? (['yaml'] as const) : []),
];

/** The steps would give away what a challenge or homework asks for. */
function toolsOf(stop: Stop, isHomework: boolean, isMet: boolean): Tool[] {
  const { goal } = stop;
  const hasSteps = goal ? isMet && (goal.cause ?? goal.wrongFixes) !== undefined : !isHomework;
  const editor = editorTabsOf(stop).length > 0 ? (['editor'] as const) : [];
  return ['terminal', ...editor, 'browser', ...(hasSteps ? (['steps'] as const) : []), 'events', 'rules'];
}

/** The page gets a pane of its own, so that it does not take the terminal's place. */
const opensPage = ({ tasks = [] }: Stop): boolean =>
  tasks.some(({ solution }) => solution.some((step) => typeof step === 'string' && step.startsWith('open http')));

const CHANGES = /^(sleep|kubectl (apply|create|delete|label|run|scale|set|taint)) /;

/** Its commands print no more than a confirmation. */
const onlyChanges = (task: Task | undefined): boolean =>
  task?.solution.every((step) => typeof step !== 'string' || CHANGES.test(step)) === true;

/** Whether the reader has run a command since the stop's tools appeared. */
function useHasTyped(isAtWork: boolean): boolean {
  const typedAt = useStore(terminalsStore(useSession()), (state) => state.typedAt);
  const [before, setBefore] = useState(typedAt);
  if (!isAtWork && before !== typedAt) setBefore(typedAt);
  return isAtWork && typedAt !== before;
}

/** Leads the dock. Each task opens its tool, but does not hide the terminal while the reader may be reading what the last task printed. */
export function useTools(stop: Stop, index: number, isHomework: boolean, isAtWork: boolean): ToolChoice {
  const session = useSession();
  const dock = useView((view) => view.dock);
  const isCrowded = useLesson((state) => needsMoreRoom(state, stop));
  // Homework lists all tasks at once, which would leave the terminal a few short lines.
  const isSplit = useMedia(SPLIT) && (isCrowded || (isHomework && isWorkedOn(stop)));
  const isDocked = useMedia(STACKED) && workIn(stop) !== 'words';
  // On a touch screen the keyboard would cover the task.
  const hasKeys = !useMedia(TOUCH);
  const task = useLesson((state) => (state.preparing === undefined ? openTaskOf(state) : 0));
  const isMet = useLesson(({ phase }) => phase === 'reached');
  const hasTyped = useHasTyped(isAtWork);
  const offered = toolsOf(stop, isHomework, isMet);
  const editorTabs = editorTabsOf(stop);
  const hasFiles = editedIn(stop).length > 0;
  const open = stop.tasks?.[task];
  const wanted = open && tabFor(stop, open);
  const first: Chosen = { index, task, edited: isEditorTab(wanted) ? wanted : editorTabs[0] };
  const [chosen, choose] = useState(first);
  const change = (changes: Partial<Chosen>): void => choose((before) => ({ ...before, ...changes }));
  if (chosen.index !== index) choose(first);
  else if (chosen.task !== task) change({ task, mark: undefined });
  else if (isDocked && dock.isOpen && (chosen.showsResult || !chosen.hasOpenedTool))
    change({ showsResult: false, hasOpenedTool: true });
  const setTab = (tab: Tab): void => {
    change({ showsResult: false, ...(isEditorTab(tab) && { edited: tab }) });
    if (tab === 'picture') closeDock(session);
    else showTool(session, toolOf(tab), false);
  };
  const setUp = useEffectEvent(() => {
    const tool = !isSplit && hasFiles && wanted !== 'terminal' ? 'editor' : 'terminal';
    const maySplit = !isDocked && !isSplit;
    leadDock(session, {
      tool,
      isOpen: !isDocked,
      isEditorBeside: isSplit && hasFiles,
      others: isSplit && opensPage(stop) ? ['browser'] : [],
      kept: maySplit ? offered : [],
    });
    change({ hasOpenedTool: false });
  });
  const lacksTool = dock.panes.some((tool) => !offered.includes(tool));
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these needs another arrangement.
  useLayoutEffect(() => setUp(), [index, isSplit, isDocked, hasFiles]);
  useLayoutEffect(() => (lacksTool ? setUp() : undefined), [lacksTool]);
  const turnTo = useEffectEvent((before: number) => {
    restoreDock(session);
    const isReading = soleTool(dock) === 'terminal' && !isSplit && !onlyChanges(stop.tasks?.[before]);
    if (wanted && dock.isOpen && !isDocked && !isReading) setTab(wanted);
  });
  const last = useRef({ index, task });
  useLayoutEffect(() => {
    if (last.current.index === index && last.current.task !== task) turnTo(last.current.task);
    last.current = { index, task };
  }, [index, task]);
  // What the last task asked to look for stays marked until another task has a mark of its own.
  const marking = stop.tasks?.slice(0, task < 0 ? undefined : task + 1).findLast(({ mark }) => mark !== undefined);
  const tool = dock.panes.find((one) => one === dock.latest) ?? dock.panes[0] ?? 'terminal';
  const ofTool = tool === 'editor' ? (chosen.edited ?? 'terminal') : tool === 'steps' && stop.goal ? 'cause' : tool;
  const shown = dock.isOpen ? ofTool : 'picture';
  const shownFile = isShown(dock, 'editor') ? fileOf(chosen.edited) : undefined;
  // Some tasks can be done both in the picture and in a tool.
  const place = isDocked && open && isForPicture(stop, open) && !(shownFile && shown === wanted) ? 'picture' : wanted;
  const isInSight = isDocked ? place === shown : fileOf(place) === undefined || fileOf(place) === shownFile;
  const isTyping = open ? isTyped(stop, open) : stop.goal !== undefined && !isMet;
  return {
    isSplit,
    isDocked,
    task,
    offered,
    tab: shown,
    editorTabs,
    edited: chosen.edited,
    hasBegun: hasTyped || task > 0,
    file: shownFile,
    // A phone has room for one button beside the hint. A request takes that place once the reader has found the tabs.
    wanted: isInSight || (isDocked && stop.request && chosen.hasOpenedTool) ? undefined : place,
    showsResult: isDocked && chosen.showsResult === true,
    turn: isTyping && hasKeys && isShown(dock, 'terminal') ? task : undefined,
    mark: chosen.mark ?? marking?.mark ?? stop.mark,
    setTab,
    showResult() {
      if (isDocked) closeDock(session);
      change({ showsResult: isDocked });
    },
    run(line) {
      setTab('terminal');
      void runInTerminal(session, line);
    },
    offer(line) {
      setTab('terminal');
      terminalsStore(session).setState({ offered: line });
    },
    setMark: (mark) => change({ mark }),
  };
}
