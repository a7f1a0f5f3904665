import { hasPicture } from '../../../lessons/format/stop-kinds.ts';
import type { Selection } from '../../../model/state/selection.ts';
import type { Said } from '../../../scene/health/what-is-said.ts';
import { terminalsStore } from '../../features/terminal/terminals.ts';
import type { Camera } from '../../session/camera.ts';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import type { Direction } from '../../session/direction.ts';
import { isBelow } from '../../session/dock-state.ts';
import type { Session } from '../../session/session.ts';
import type { View } from '../../session/view.ts';
import { saidLast } from '../../stage/Diagram.tsx';
import { isAsking } from '../player/standing.ts';
import { type LessonState, lessonStore, sentenceOf, stopOf } from '../player/store.ts';
import { wallStore } from './wall.ts';

export interface Asked {
  readonly id: string;
  readonly ask: string;
  readonly answers: readonly string[];
  /** Both only once it has been revealed: nobody is to follow the crowd. */
  readonly right?: number;
  readonly counts?: readonly number[];
}

/** What a stage shows besides its run. */
export interface TeachersScreen {
  readonly title?: string;
  /** The teacher has left the lesson to try something out. */
  readonly isDetour?: boolean;
  readonly direction: Direction;
  /** Where no lesson speaks: whether the teacher's sentence is a step, the picture's own, or what follows a story. */
  readonly says?: 'step' | 'picture' | 'outcome';
  readonly selection: Selection | null;
  readonly question?: Asked;
  /** They take the picture's place. */
  readonly bullets?: { readonly heading: string; readonly lines: readonly string[] };
  /** A lesson of one stop, with nothing but its control: every screen tries it out with its own engine. */
  readonly experiment?: Pick<LessonState, 'lesson' | 'visits' | 'phase' | 'value'>;
  /** The address of the view, and what is folded or unfolded in it. */
  readonly view?: Pick<View, 'address' | 'choices'>;
  readonly camera?: Camera;
  readonly spot?: string;
  readonly isBlank: boolean;
  /** Which one is open. */
  readonly terminal?: string;
}

/** Runs are counted anew in every page. */
const PAGE = Date.now().toString(36);

/** Hands and votes for each answer. */
export function countsOf(session: Session, { id, answers }: Asked): number[] {
  const { hands, votes } = wallStore(session).getState();
  return answers.map((_, i) => (hands[id]?.[i] ?? 0) + (votes[id]?.[i] ?? 0));
}

/** The question of the present stop, unless the cluster is answering it. */
export function questionNow(session: Session): Asked | undefined {
  const state = lessonStore(session).getState();
  const question = state.isHeld ? undefined : state.visits[state.index] && stopOf(state)?.question;
  if (question === undefined || state.phase === 'playing' || (state.phase === 'before' && !isAsking(state)))
    return undefined;
  const asked = {
    id: `${PAGE} ${session.mirror.run} ${state.index}`,
    ask: question.ask,
    answers: question.answers.map(({ text }) => text),
  };
  if (state.phase === 'before') return asked;
  return { ...asked, right: question.answers.findIndex(({ right }) => right), counts: countsOf(session, asked) };
}

/** The control of the present stop, unless the teacher works on the cluster itself. */
export function experimentNow(session: Session): TeachersScreen['experiment'] {
  const { lesson, visits, index, phase, value, isHeld } = lessonStore(session).getState();
  const { name = '', control } = lesson?.stops[index] ?? {};
  const visit = visits[index];
  if (!lesson || !control || !visit || phase === 'playing' || isHeld) return undefined;
  return {
    lesson: { ...lesson, stops: [{ name, control }] },
    visits: [{ at: visit.at, names: visit.names }],
    phase,
    value,
  };
}

function kindOf(said: Said | undefined): TeachersScreen['says'] {
  if (said === undefined || said.voice === 'written') return undefined;
  if (said.voice === 'picture') return 'picture';
  return 'beat' in said || said.voice === 'none' ? 'step' : 'outcome';
}

/** What this page's stage shows just now. */
export function sceneNow(session: Session): TeachersScreen {
  const state = lessonStore(session).getState();
  const lead = state.isHeld ? undefined : sentenceOf(state)?.replaceAll('`', '');
  const stop = state.isHeld ? undefined : stopOf(state);
  const isFree = state.isHeld || state.lesson === undefined;
  const { isBlank, spot } = wallStore(session).getState();
  const { selection, dock, address, choices } = session.view.getState();
  return {
    title: state.lesson?.title,
    isDetour: state.isHeld,
    direction: { ...session.direction.getState(), ...(lead !== undefined && { says: { lead } }) },
    says: isFree && !diagnosisStore(session).getState().isSecret ? kindOf(saidLast(session).said) : undefined,
    selection,
    question: questionNow(session),
    bullets: stop?.bullets && !hasPicture(stop) ? { heading: stop.name, lines: stop.bullets } : undefined,
    experiment: experimentNow(session),
    view: { address, choices },
    camera: session.camera.getState().shown,
    spot,
    isBlank,
    terminal: isBelow(dock, 'terminal') ? terminalsStore(session).getState().current : undefined,
  };
}
