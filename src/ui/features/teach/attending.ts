import { createStore } from 'zustand/vanilla';
import { isKey, newSecret } from '../../../classroom/seal.ts';
import { Student, type StudentState } from '../../../classroom/student.ts';
import { socketOf } from '../../kit/offer.ts';
import { store, stored } from '../../kit/stored.ts';
import { playback } from '../../session/playback.ts';
import { view } from '../../session/view.ts';
import { brokerProblem } from './class-link.ts';
import { explore, follow } from './following.ts';
import type { Scene } from './scene.ts';
import { STUDENT } from './text.ts';

interface Attending {
  readonly state: StudentState;
  /** What is wrong with the link. */
  readonly refusal?: string;
  /** By question. */
  readonly answers: Readonly<Record<string, number>>;
}

export const attending = createStore<Attending>(() => ({ state: 'calling', answers: {} }));

/** Who reloads the page is still one student, with one answer. */
const SEAT = 'orrery.seat';
const ASK_AGAIN_MS = 3_000;
let student: Student<Scene> | undefined;

/** Joins the class of a link. */
export function attend(link: URLSearchParams): void {
  if (link.has('early')) {
    // The short address knows no class yet.
    attending.setState({ state: 'waiting' });
    setTimeout(() => location.replace('classroom'), ASK_AGAIN_MS);
    return;
  }
  const room = link.get('room');
  const broker = link.get('broker') ?? socketOf('classroom');
  const refusal = isKey(room) ? brokerProblem(broker) : STUDENT.badLink;
  attending.setState({ refusal });
  if (room === null || refusal !== undefined) return;
  const id = stored('sessionStorage', SEAT) ?? newSecret().slice(0, 16);
  store('sessionStorage', SEAT, id);
  student = new Student({ broker, room, id, onNews: follow, onState: (state) => attending.setState({ state }) });
  // Whoever acts, or asks for something that only the whole page has, has begun to explore.
  playback.subscribe(({ led }, before) => led === undefined && before.led !== undefined && explore());
  view.subscribe(
    ({ dialog, sheet }, before) => (dialog !== null || (sheet === 'dock' && before.sheet !== sheet)) && explore(),
  );
}

/** Answers a question, or changes the answer. */
export function vote(question: string, answer: number): void {
  attending.setState(({ answers }) => ({ answers: { ...answers, [question]: answer } }));
  student?.vote({ question, answer });
}
