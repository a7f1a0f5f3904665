/** Which of the reader's tools are shown, and what they point at. */
import { type RefObject, useEffect, useRef, useState } from 'react';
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
import { useSession } from '../../../session/context.ts';
import type { Tool } from '../../../session/dock-state.ts';
import type { Held } from './Frame.tsx';

/** The picture is a tab only on a phone. */
export type Tab = 'picture' | Exclude<Tool, 'editor'> | 'yaml' | 'cause' | `file/${string}`;

export interface ToolChoice {
  /** The files stand below the task and the other tabs below the picture. Otherwise all are one row of tabs below the task. */
  readonly isSplit: boolean;
  /** On a phone they take turns with the picture, and their tabs are at the bottom of the screen. */
  readonly isDocked: boolean;
  /** The number of the open task, or -1. */
  readonly task: number;
  /** The selected tab of the row that has the terminal. */
  readonly tab: Tab;
  /** The file that is in sight. */
  readonly file: string | undefined;
  /** The number of the open task, if the terminal should have the keyboard for it. */
  readonly turn: number | undefined;
  /** Where the open task is done, if that is out of sight. */
  readonly wanted: Tab | undefined;
  /** The picture has its turn because of a command, whose output stands below it. */
  readonly showsResult: boolean;
  readonly mark: string | undefined;
  readonly element: RefObject<HTMLDivElement | null>;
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

/** A controller's code has to be seen together with its log. */
const needsMoreRoom = ({ lesson }: LessonState, { edit }: Stop): boolean =>
  edit !== undefined && Object.values(lesson?.files ?? {}).some(hasControllerCode);

/** Here the column and the picture stand one above the other, as in frame.module.css. */
export const STACKED = '(max-width: 899px) and (min-height: 480px), (max-width: 599px)';

/** From this size on there is room for a terminal below the picture. */
const SPLIT = '(min-width: 900px) and (min-height: 560px)';

interface Chosen {
  readonly index: number;
  readonly task: number;
  /** The tab that was chosen last, the last of the files, and the last of the others. */
  readonly tab: Tab;
  readonly file: string | undefined;
  readonly panel: Tab;
  readonly mark?: string;
  /** Why the picture is in front of that tab, where the two take turns. */
  readonly picture?: 'chosen' | 'result';
  readonly hasOpenedTool?: boolean;
}

const withTab = (chosen: Chosen, tab: Tab | undefined): Chosen =>
  tab === undefined ? chosen : { ...chosen, tab, ...(fileOf(tab) ? { file: fileOf(tab) } : { panel: tab }) };

const opened = (chosen: Chosen, tab: Tab): Chosen =>
  tab === 'picture'
    ? { ...chosen, picture: 'chosen' }
    : withTab({ ...chosen, picture: undefined, hasOpenedTool: true }, tab);

const CHANGES = /^(sleep|kubectl (apply|create|delete|label|run|scale|set|taint)) /;

/** Its commands print no more than a confirmation. */
const onlyChanges = (task: Task | undefined): boolean =>
  task?.solution.every((step) => typeof step !== 'string' || CHANGES.test(step)) === true;

/** Each task opens its tab, but does not hide the terminal while the reader may be reading what the last task printed. */
export function useTools(stop: Stop, index: number, isHomework: boolean): ToolChoice {
  const session = useSession();
  const element = useRef<HTMLDivElement>(null);
  const isCrowded = useLesson((state) => needsMoreRoom(state, stop));
  // Homework lists all tasks at once, which would leave the terminal a few short lines.
  const isSplit = useMedia(SPLIT) && (isCrowded || (isHomework && isWorkedOn(stop)));
  const isDocked = useMedia(STACKED) && workIn(stop) !== 'words';
  // On a touch screen the keyboard would cover the task.
  const hasKeys = !useMedia(TOUCH);
  const task = useLesson((state) => (state.preparing === undefined ? openTaskOf(state) : 0));
  const isMet = useLesson(({ phase }) => phase === 'reached');
  const open = stop.tasks?.[task];
  const wanted = open && tabFor(stop, open);
  const [file] = editedIn(stop);
  const tab = file === undefined ? 'terminal' : (`file/${file}` as const);
  const first = withTab({ index, task, tab, file, panel: 'terminal', picture: 'chosen' }, wanted);
  const [chosen, choose] = useState(first);
  if (chosen.index !== index || (chosen.panel === 'cause' && !isMet)) choose(first);
  else if (chosen.task !== task) {
    const isReading = chosen.tab === 'terminal' && !isSplit && !onlyChanges(stop.tasks?.[chosen.task]);
    choose(withTab({ ...chosen, task, mark: undefined }, isReading || isDocked ? undefined : wanted));
  }
  // A command or a button may ask the dock for a tool. Which tab has the terminal is for the tasks to say.
  useEffect(
    () =>
      session.view.subscribe(({ dock }, before) => {
        const { latest } = dock;
        if (dock !== before.dock && dock.takesKeyboard && latest !== 'terminal' && latest !== 'editor')
          choose((now) => opened(now, latest));
      }),
    [session],
  );
  // What the last task asked to look for stays marked until another task has a mark of its own.
  const marking = stop.tasks?.slice(0, task < 0 ? undefined : task + 1).findLast(({ mark }) => mark !== undefined);
  const shown = isDocked && chosen.picture ? 'picture' : isSplit ? chosen.panel : chosen.tab;
  const shownFile = isSplit ? chosen.file : fileOf(shown);
  // Some tasks can be done both in the picture and in a tool.
  const place = isDocked && open && isForPicture(stop, open) && !(shownFile && shown === wanted) ? 'picture' : wanted;
  const isInSight = isDocked ? place === shown : fileOf(place) === undefined || fileOf(place) === shownFile;
  const isTyping = open ? isTyped(stop, open) : stop.goal !== undefined && !isMet;
  return {
    element,
    isSplit,
    isDocked,
    task,
    tab: shown,
    file: shownFile,
    // A phone has room for one button beside the hint. A request takes that place once the reader has found the tabs.
    wanted: isInSight || (isDocked && stop.request && chosen.hasOpenedTool) ? undefined : place,
    showsResult: isDocked && chosen.picture === 'result',
    turn: isTyping && hasKeys && shown !== 'picture' ? task : undefined,
    mark: chosen.mark ?? marking?.mark ?? stop.mark,
    setTab: (other) => choose((before) => opened(before, other)),
    showResult: () => choose((before) => ({ ...before, picture: 'result' })),
    run(line) {
      choose((before) => opened(before, 'terminal'));
      element.current?.scrollIntoView({ block: 'nearest' });
      void runInTerminal(session, line);
    },
    offer(offered) {
      choose((before) => opened(before, 'terminal'));
      terminalsStore(session).setState({ offered });
    },
    setMark: (mark) => choose((before) => ({ ...before, mark })),
  };
}
