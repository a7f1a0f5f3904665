import { type Camera, camera } from '../../session/camera.ts';
import { type Direction, direction } from '../../session/direction.ts';
import { mirror } from '../../session/mirror.ts';
import { preferences } from '../../session/preferences.ts';
import { type Selection, view } from '../../session/view.ts';
import { type LessonState, lessonStore, sentenceOf, stopOf } from '../lesson/store.ts';
import { terminals } from '../terminal/terminals.ts';
import { wall } from './wall.ts';

export interface Asked {
  readonly id: string;
  readonly ask: string;
  readonly answers: readonly string[];
  /** Both only once it has been revealed: nobody is to follow the crowd. */
  readonly right?: number;
  readonly counts?: readonly number[];
}

/** What a stage shows besides its run. */
export interface Scene {
  readonly title?: string;
  readonly direction: Direction;
  readonly selection: Selection | null;
  readonly question?: Asked;
  /** A lesson of one stop, with nothing but its control: every screen tries it out with its own engine. */
  readonly experiment?: Pick<LessonState, 'lesson' | 'visits' | 'phase' | 'value'>;
  readonly camera?: Camera;
  readonly spot?: string;
  readonly isBlank: boolean;
  /** Which one is open. */
  readonly terminal?: string;
}

/** Runs are counted anew in every page. */
const PAGE = Date.now().toString(36);

/** Hands and votes for each answer. */
export function countsOf({ id, answers }: Asked): number[] {
  const { hands, votes } = wall.getState();
  return answers.map((_, i) => (hands[id]?.[i] ?? 0) + (votes[id]?.[i] ?? 0));
}

/** The question of the present stop; while the cluster answers it, or the teacher types, the stage has all the room. */
export function questionNow(): Asked | undefined {
  const state = lessonStore.getState();
  const question = state.visits[state.index] && stopOf(state)?.question;
  const isCrowded = view.getState().presenting && preferences.getState().dockOpen;
  if (question === undefined || state.phase === 'playing' || isCrowded) return undefined;
  const asked = {
    id: `${PAGE} ${mirror.run} ${state.index}`,
    ask: question.ask,
    answers: question.answers.map(({ text }) => text),
  };
  if (state.phase === 'before') return asked;
  // The teacher has gone on to something of their own.
  if (isUndirected()) return undefined;
  return { ...asked, right: question.answers.findIndex(({ right }) => right), counts: countsOf(asked) };
}

/** Whether the stage tells something that the teacher did between the stops. */
const isUndirected = (): boolean => Object.keys(direction.getState()).length === 0;

/** The control of the present stop, unless the teacher works on the cluster itself. */
export function experimentNow(): Scene['experiment'] {
  const { lesson, visits, index, phase, value } = lessonStore.getState();
  const { name = '', control } = lesson?.stops[index] ?? {};
  const visit = visits[index];
  if (!lesson || !control || !visit || phase === 'playing' || isUndirected() || preferences.getState().dockOpen)
    return undefined;
  return {
    lesson: { ...lesson, stops: [{ name, control }] },
    visits: [{ at: visit.at, names: visit.names }],
    phase,
    value,
  };
}

/** What this page's stage shows just now. */
export function sceneNow(): Scene {
  const state = lessonStore.getState();
  const lead = isUndirected() ? undefined : sentenceOf(state)?.replaceAll('`', '');
  const { isBlank, spot } = wall.getState();
  const { selection, dockTab } = view.getState();
  return {
    title: state.lesson?.title,
    direction: { ...direction.getState(), ...(lead !== undefined && { says: { lead } }) },
    selection,
    question: questionNow(),
    experiment: experimentNow(),
    camera: camera.getState().shown,
    spot,
    isBlank,
    terminal: preferences.getState().dockOpen && dockTab === 'terminal' ? terminals.getState().current : undefined,
  };
}
