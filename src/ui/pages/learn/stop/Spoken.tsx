import { useStore } from 'zustand';
import type { Task } from '../../../../lessons/format/lesson.ts';
import type { TaskMark } from '../../../../lessons/format/tasks.ts';
import { verdictOf } from '../../../lessons/player/Asking.tsx';
import { sentencesOn } from '../../../lessons/player/contradictions.ts';
import { onwardLabel } from '../../../lessons/player/Onward.tsx';
import { type OffScript, useOffScript } from '../../../lessons/player/off-script.ts';
import { TEXT as OFF_SCRIPT } from '../../../lessons/player/off-script-text.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { wordsOfStep } from '../../../lessons/player/step-words.ts';
import { viewOf } from '../../../lessons/player/stop-view.ts';
import { evidenceOf, type LessonState, stopOf } from '../../../lessons/player/store.ts';
import { marksOf, openTaskOf } from '../../../lessons/player/task-stops.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { draftsStore } from '../../../lessons/tasks/drafts.ts';
import { TEXT as TASKS } from '../../../lessons/tasks/text.ts';
import { latestStore } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import { unsolvedIn } from '../progress/solved.ts';
import { adviceOn } from './advice.ts';
import { TEXT } from './text.ts';
import { isYourTurn, requestOf } from './YourTurn.tsx';

/** The sentence of the beat that the lesson tells just now. */
export function beatSentence(state: LessonState): string {
  const { beat } = state;
  if (beat === undefined) return LESSON.watch;
  return wordsOfStep(beat, { isPlain: viewOf(state) === 'idea/cluster', saysWait: true }).join(' ');
}

/** All that a lesson says and asks, with the keys that lead on: enough to finish it without the picture. */
export function Spoken({ isOver }: { readonly isOver: boolean }) {
  const session = useSession();
  const latest = useStore(latestStore(session));
  const drafts = useStore(draftsStore(session));
  const isUnderWay = useLesson(openTaskOf) === latest.underWay;
  const advise: Advise = (task, mark) =>
    adviceOn(task, mark, latest, drafts, isUnderWay, session.mirror.keysOfKind('Pod')).text;
  const offScript = useOffScript();
  const text = useLesson((state) =>
    isOver
      ? TEXT.end.title(state.lesson?.title ?? '')
      : truePiecesOf(state, advise, offScript).filter(Boolean).join(' '),
  );
  return (
    <p className="visually-hidden" role="status">
      {text.replaceAll('`', '')}
    </p>
  );
}

type Advise = (task: Task, mark: TaskMark | undefined) => string | undefined;

/** What contradicts the lesson is said first. */
function truePiecesOf(state: LessonState, advise: Advise, offScript: OffScript): ReturnType<typeof piecesOf> {
  const passage = state.phase === 'reached' ? 'ending' : 'opening';
  if (passage === 'ending' && offScript.isPending) return [];
  const instead = sentencesOn(offScript[passage]);
  return [instead, instead && OFF_SCRIPT.planned[passage], ...piecesOf(state, advise)];
}

function piecesOf(state: LessonState, advise: Advise): readonly (string | undefined | false)[] {
  const { lesson, index, phase, visits, answers, moves = 0 } = state;
  const stop = stopOf(state);
  if (stop === undefined || visits[index] === undefined || state.preparing !== undefined) return [];
  if (phase === 'playing') return [beatSentence(state)];
  const { name, intro, question, control, goal, say } = stop;
  if (stop.tasks !== undefined && !isAsking(state)) {
    const marks = marksOf(state);
    const open = marks.findIndex(({ isDone }) => !isDone);
    const task = stop.tasks[open];
    const count = TASKS.count(marks.filter(({ isDone }) => isDone).length, stop.tasks.length);
    if (phase === 'reached' && unsolvedIn(state).includes(index)) return [TASKS.skipped];
    if (phase === 'reached') return [`${count}.`, ...(question ? verdictOf(question, answers[index]) : []), say];
    return [`${count}.`, task && (advise(task, marks[open]) ?? task.text), task?.example];
  }
  const label = isAsking(state) ? undefined : onwardLabel(state);
  const press = label && LESSON.spoken.press(label);
  const opening = [
    LESSON.place(index + 1, lesson?.stops.length ?? 0, name).replace(/[^?]$/, '$&.'),
    intro,
    stop.docker,
    control && LESSON.spoken.control(control.label),
    goal?.text,
  ];
  if (isYourTurn(state)) return [...(question ? [] : opening), requestOf(stop)];
  if (phase === 'before') {
    const keys = question?.answers.map(({ text }, i) => LESSON.spoken.answer(i + 1, text)) ?? [];
    return [...opening, question?.ask, ...keys, question && LESSON.spoken.dontKnow, press];
  }
  if (goal) return [LESSON.goal[state.sawSolution ? 'copied' : 'met'](moves), say];
  const wasOpened = control !== undefined || (intro !== undefined && visits[index].stopRun !== undefined);
  return [
    ...(question ? verdictOf(question, answers[index]) : wasOpened ? [] : opening),
    evidenceOf(state)?.text,
    say,
    press,
  ];
}
