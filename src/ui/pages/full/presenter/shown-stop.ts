/** What stands on the wall at a moment of a lesson or a run. A stop has pages, which the clicker turns. */

import type { Stop } from '../../../../lessons/format/lesson.ts';
import { editedIn, filesAt } from '../../../../lessons/format/stop-files.ts';
import { isPrediction } from '../../../../lessons/format/stop-kinds.ts';
import { filled } from '../../../../model/steps/steps.ts';
import { plain } from '../../../features/terminal/paint.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { type LessonState, lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { countsOf, questionNow } from '../../../lessons/teach/scene.ts';
import { wallStore } from '../../../lessons/teach/wall.ts';
import type { Session } from '../../../session/session.ts';
import { allRowsOf, changeIn, inPages, isBrief, onlyConfirms, type Row, rowsOf, typedLines } from './output.ts';

/** What takes the room below the sentence. A question has a page of its own, so nothing beside it gives its answer away. */
export type Page = 'picture' | 'bullets' | 'example' | 'question' | 'output' | 'answer';

export interface ShownStop {
  readonly id: string;
  /** Absent outside of a lesson, and during a detour. */
  readonly stop?: Stop;
  readonly pages: readonly Page[];
  readonly place: number;
  readonly page: Page;
  /** The stop is playing, and has nothing but its output to show. */
  readonly hasNothingToTell: boolean;
  /** Of the commands. */
  readonly rows: readonly Row[];
  /** Of the stop's example, or of the file that it is about. */
  readonly example: readonly Row[];
}

export function shownStop(session: Session): ShownStop {
  const state = lessonStore(session).getState();
  const { index, phase, visits } = state;
  const stop = visits[index] && !state.isHeld ? stopOf(state) : undefined;
  const task = stop?.tasks?.at(Math.max(-1, openTaskOf(state) - 1));
  const mark = (phase === 'reached' ? stop?.question?.evidence?.mark : undefined) ?? task?.mark ?? stop?.mark;
  const { shown } = terminalsStore(session).getState();
  const own = stop?.tasks || stop?.goal || stop?.touch ? ownCommandOf(session, state) : undefined;
  const printed = stop && phase !== 'before' ? visits[index]?.stopRun?.printed : undefined;
  const typed = own && inPages(allRowsOf(typedLines(own.command, plain(shown?.text ?? ''), shown?.summary), mark));
  // That picture says "Forbidden" itself, in larger type.
  const isDrawn = (text: string): boolean => /^idea\/access/.test(stop?.view ?? '') && text.includes('(Forbidden)');
  const rows = typed?.[0] ?? rowsOf(printed?.filter(({ text }) => !isDrawn(text)) ?? [], mark);
  const id = [session.mirror.run, index, phase, isAsking(state), own?.at].join();
  const example = rowsOf(
    exampleOf(state, stop).map((text) => ({ text })),
    mark ?? '\n',
  );
  const pages = pagesOf(session, { stop, rows, example }, typed?.length ?? 0);
  const { turned } = wallStore(session).getState();
  const place = Math.min(turned?.shown === id ? turned.pages : 0, pages.length - 1);
  const hasNothingToTell = phase === 'playing' && own === undefined && onlyPrints({ stop, rows });
  return {
    id,
    stop,
    hasNothingToTell,
    pages,
    place,
    page: pages[place] ?? 'picture',
    rows: typed?.[place] ?? rows,
    example,
  };
}

function exampleOf({ lesson, visits, index }: LessonState, stop: Stop | undefined): string[] {
  const [name = ''] = stop ? editedIn(stop) : [];
  const file = lesson && filled(filesAt(lesson, index)[name], visits[index]?.names ?? {});
  return (
    [stop?.example, file]
      .find((text) => text?.trim().includes('\n'))
      ?.trimEnd()
      .split('\n') ?? []
  );
}

/** The last command in a stop that asks for one, if nothing else has been done since. What has prepared a stop is not theirs. */
function ownCommandOf({ mirror }: Session, lesson: LessonState): { command: string; at: number } | undefined {
  const { at = 0, fact } = mirror.marks.findLast((mark) => mark.at <= mirror.now) ?? {};
  const visit = lesson.visits[lesson.index];
  if (fact?.say !== 'command' || fact.command.includes("<<'END_OF_FILE")) return undefined;
  const isOfLesson = visit && (at <= (visit.stopRun?.since ?? visit.at) || lesson.phase === 'playing');
  return isOfLesson ? undefined : { command: fact.command, at };
}

/** `typedPages` is the number of pages that the teacher's own command needs, if there is one. */
function pagesOf(session: Session, current: Pick<ShownStop, 'stop' | 'rows' | 'example'>, typedPages: number): Page[] {
  const { stop, rows } = current;
  const state = lessonStore(session).getState();
  const isOwn = typedPages > 0;
  if (stop === undefined) return ['picture'];
  // An open terminal shows the output itself.
  const isLong = !isBrief(rows) && !(isOwn && session.view.getState().dock.isOpen);
  const output = Array<Page>(Math.max(1, typedPages)).fill('output');
  if (isOwn && !stop.tasks) {
    const own: Page[] = isLong && !onlyConfirms(rows) ? [...output, 'picture'] : ['picture'];
    return isAsking(state) && questionNow(session) ? [...own, 'question'] : own;
  }
  if (state.phase === 'playing') return [onlyPrints(current) ? 'output' : 'picture'];
  const example: Page[] = current.example.length > 0 ? ['example'] : [];
  const opening: Page[] = stop.bullets ? ['bullets', ...example] : example.length > 0 ? example : ['picture'];
  if (isAsking(state)) return (stop.intro ?? stop.bullets) ? [...opening, 'question'] : ['question'];
  if (state.phase === 'before' && stop.tasks)
    return isLong ? output : isOwn || openTaskOf(state) > 0 ? ['picture'] : ['picture', ...example];
  const question = questionNow(session);
  if (state.phase === 'before' || !(question ?? stop.do ?? stop.until ?? stop.tasks)) return opening;
  if (question && !isPrediction(stop)) return ['answer'];
  const result: Page[] = onlyPrints(current) ? ['output'] : isLong ? ['picture', 'output'] : ['picture'];
  return question && countsOf(session, question).some(Boolean) ? [...result, 'answer'] : result;
}

/** Whether a stop's commands change nothing, so that their output is all there is to see. */
function onlyPrints({ stop, rows }: Pick<ShownStop, 'stop' | 'rows'>): boolean {
  const isOnlyTyped = !stop?.until && stop?.do?.every((step) => typeof step === 'string') === true;
  return isOnlyTyped && changeIn(rows).length === 0 && rows.some(({ kind }) => kind === 'output');
}

/** Says whether the stop had a page in that direction. */
export function turnPage(session: Session, by: 1 | -1): boolean {
  const { id, pages, place } = shownStop(session);
  if (pages[place + by] === undefined) return false;
  wallStore(session).setState({ turned: { shown: id, pages: place + by } });
  return true;
}
