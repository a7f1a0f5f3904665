/** Which of the tools below the task is shown, and what it points at. */
import { type RefObject, useRef, useState } from 'react';
import type { Stop, Task } from '../../../../model/lessons/lesson.ts';
import { editedIn } from '../../../../model/lessons/tasks.ts';
import { openTaskOf } from '../../../features/lesson/task-steps.ts';
import { useLesson } from '../../../features/lesson/use-lesson.ts';
import { runInTerminal } from '../../../features/terminal/run.ts';
import { useSession } from '../../../session/context.ts';

export type Tab = 'terminal' | 'events' | 'yaml' | 'cause' | `file/${string}`;

export interface ToolChoice {
  readonly tab: Tab;
  /** The file that the open task is about, if the reader is looking elsewhere. */
  readonly wantedFile: string | undefined;
  readonly mark: string | undefined;
  readonly element: RefObject<HTMLDivElement | null>;
  setTab(tab: Tab): void;
  setMark(mark: string): void;
  /** Shows the terminal, and runs a command there. */
  run(line: string): void;
}

export const fileOf = (tab: Tab | undefined): string | undefined =>
  tab?.startsWith('file/') ? tab.slice(5) : undefined;

/** Where a task is done, judging by its solution; undefined if any tab will do. Homework has no solutions. */
export function tabFor(stop: Stop, { solution }: Task): Tab | undefined {
  const files = editedIn(stop);
  const written = solution.flatMap((step) =>
    typeof step === 'object' && 'write' in step ? Object.keys(step.write) : [],
  );
  const lines = solution.flatMap((step) => (typeof step === 'string' ? step.split(/; */) : []));
  const typed = lines.filter((line) => !line.startsWith('sleep ') && line !== stop.request);
  const changes = (name: string, line: string): boolean =>
    /^(sed -i|kubectl apply -f) /.test(line) && line.endsWith(name);
  const file = files.find((name) => written.includes(name) || (typed[0] !== undefined && changes(name, typed[0])));
  return file !== undefined ? `file/${file}` : typed.length > 0 ? 'terminal' : undefined;
}

interface Chosen {
  readonly index: number;
  readonly task: number;
  readonly tab: Tab;
  readonly mark?: string;
}

/** Each task opens its tab, but never hides the terminal, where the reader may be reading what the last task printed. */
export function useTools(stop: Stop, index: number): ToolChoice {
  const session = useSession();
  const element = useRef<HTMLDivElement>(null);
  const task = useLesson((state) => (state.preparing === undefined ? openTaskOf(state) : 0));
  const isMet = useLesson(({ phase }) => phase === 'reached');
  const open = stop.tasks?.[task];
  const wanted = open && tabFor(stop, open);
  const [file] = editedIn(stop);
  const first: Chosen = { index, task, tab: wanted ?? (file === undefined ? 'terminal' : `file/${file}`) };
  const [chosen, choose] = useState(first);
  if (chosen.index !== index || (chosen.tab === 'cause' && !isMet)) choose(first);
  else if (chosen.task !== task)
    choose({ index, task, tab: chosen.tab === 'terminal' ? chosen.tab : (wanted ?? chosen.tab) });
  // What the last task asked to look for stays marked until another task has a mark of its own.
  const marking = stop.tasks?.slice(0, task < 0 ? undefined : task + 1).findLast(({ mark }) => mark !== undefined);
  return {
    element,
    tab: chosen.tab,
    wantedFile: wanted === chosen.tab ? undefined : fileOf(wanted),
    mark: chosen.mark ?? marking?.mark ?? stop.mark,
    setTab: (tab) => choose((before) => ({ ...before, tab })),
    run(line) {
      choose((before) => ({ ...before, tab: 'terminal' }));
      element.current?.scrollIntoView({ block: 'nearest' });
      void runInTerminal(session, line);
    },
    setMark: (mark) => choose((before) => ({ ...before, mark })),
  };
}
