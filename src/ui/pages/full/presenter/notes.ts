import type { Question } from '../../../../lessons/format/lesson.ts';
import { beatText } from '../../../../words/index.ts';
import { store, stored } from '../../../kit/stored.ts';
import { STORY_TEXT } from '../../../kit/story-text.ts';
import { verdictOf } from '../../../lessons/player/Asking.tsx';
import { comingBeat } from '../../../lessons/player/runner.ts';
import { wordsOfStep } from '../../../lessons/player/step-words.ts';
import { lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { type FromNotes, type Notes, openNotesLine, type ToNotes } from '../../../lessons/teach/notes-line.ts';
import { letterOf } from '../../../lessons/teach/Poll.tsx';
import { roomStore } from '../../../lessons/teach/room.ts';
import { countsOf, questionNow } from '../../../lessons/teach/scene.ts';
import { NOTES, ROOM } from '../../../lessons/teach/text.ts';
import { wallStore } from '../../../lessons/teach/wall.ts';
import { perSession } from '../../../session/per-session.ts';
import { say } from '../../../session/said.ts';
import type { Session } from '../../../session/session.ts';
import { goToStop, move, setBlank } from './moves.ts';
import { shownStop } from './shown-stop.ts';
import { copyWall } from './wall-copy.ts';
import { isLive } from './what-if.ts';

/** The window finds this tab again after a reload. */
const KEY = 'orrery.stage';
const STAGE = stored('sessionStorage', KEY) ?? Date.now().toString(36);
interface NotesWindow {
  opened: Window | null;
}

const notesWindowOf = perSession((): NotesWindow => ({ opened: null }));

export const hasNotesWindow = (session: Session): boolean => notesWindowOf(session).opened?.closed === false;

/** Opens the teacher's second window, or brings it to the front. */
export function openNotes(session: Session): void {
  const notesWindow = notesWindowOf(session);
  store('sessionStorage', KEY, STAGE);
  if (!hasNotesWindow(session))
    notesWindow.opened = open(`class.html#notes=${STAGE}`, `notes-${STAGE}`, 'popup,width=1280,height=800');
  if (notesWindow.opened === null) say(session, NOTES.blocked);
  else notesWindow.opened.focus();
}

/** Keeps that window informed while there is one, and does what it asks for; what comes back ends this. */
export function serveNotes(session: Session): () => void {
  let ends: (() => void)[] = [];
  const hush = (): void => {
    for (const end of ends.splice(0)) end();
  };
  const tell = (): void => line.say({ type: 'notes', notes: notesNow(session) });
  const line = openNotesLine<FromNotes, ToNotes>(STAGE, (message) => {
    // On a single screen the notes may cover the stage, which is to go on all the same.
    session.source.visible(!wallStore(session).getState().isBlank);
    if (message.type === 'move') move(session, message.move);
    else if (message.type === 'stop') {
      setBlank(session, false);
      void goToStop(session, message.index);
    } else hush();
    if (message.type !== 'hello') return;
    ends = [lessonStore(session), session.story, wallStore(session), roomStore(session)].map((one) =>
      one.subscribe(tell),
    );
    ends.push(copyWall((wall) => line.say({ type: 'wall', wall })));
    tell();
  });
  return () => {
    hush();
    line.close();
  };
}

function notesNow(session: Session): Notes {
  const lesson = lessonStore(session).getState();
  const stop = stopOf(lesson);
  const question = questionNow(session);
  const right = stop?.question?.answers.findIndex((answer) => answer.right);
  const minutesUpTo = (end?: number): number =>
    lesson.lesson?.stops.slice(0, end).reduce((sum, { minutes = 0 }) => sum + minutes, 0) ?? 0;
  const { name, state, students } = roomStore(session).getState();
  return {
    title: lesson.lesson?.title,
    isBlank: wallStore(session).getState().isBlank,
    isDetour: lesson.isHeld,
    stops: lesson.lesson?.stops.map((one) => one.name) ?? [],
    index: lesson.index,
    plan:
      stop?.minutes === undefined
        ? undefined
        : [minutesUpTo(lesson.index), minutesUpTo(lesson.index + 1), minutesUpTo()],
    text: [stop?.notes?.replaceAll('`', ''), ...mistakesIn(stop?.question)].filter(Boolean).join('\n\n') || undefined,
    coming: comingNow(session)?.replaceAll('`', ''),
    question: question && { ...question, right, counts: countsOf(session, question) },
    room: name && (state === 'live' ? ROOM.following(students) : ROOM.states[state]),
  };
}

/** What lies behind each wrong answer, by its letter. */
const mistakesIn = (question: Question | undefined): string[] =>
  question?.answers.flatMap(({ right }, i) => {
    const [, , why] = verdictOf(question, i);
    return right || !why ? [] : `${letterOf(i)} · ${why}`;
  }) ?? [];

function comingNow(session: Session): string | undefined {
  const state = lessonStore(session).getState();
  if (isLive(state)) {
    const { story: present, told } = session.story.getState();
    const beat = told && present?.beats[told.beat + 1];
    return beat ? beatText(beat.fact).lead : STORY_TEXT.allTold;
  }
  const { pages, place } = shownStop(session);
  if (pages[place + 1] === 'question') return stopOf(state)?.question?.ask;
  const { stepwise, choices, name, say: result = name } = stopOf(state) ?? {};
  if (stepwise && state.phase === 'before') return NOTES.firstStep(result ?? '');
  const step = stepwise && state.phase === 'playing' && comingBeat(session);
  if (step) return wordsOfStep(step, { isPlain: choices?.cards === 'own', saysWait: false })[0];
  if (state.phase !== 'reached') return result;
  const stop = stopOf(state, state.index + 1);
  return stop && [stop.name, stop.question?.ask ?? stop.intro ?? stop.say].filter(Boolean).join(' · ');
}
