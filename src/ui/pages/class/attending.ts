import { isKey, newSecret } from '../../../classroom/seal.ts';
import { Student, type StudentState } from '../../../classroom/student.ts';
import { askToContact } from '../../kit/hosts/consent.tsx';
import { createImmerStore } from '../../kit/immer-store.ts';
import { socketOf } from '../../kit/offer.ts';
import { store, stored } from '../../kit/stored.ts';
import { brokerProblem } from '../../lessons/teach/class-link.ts';
import type { TeachersScreen } from '../../lessons/teach/scene.ts';
import { STUDENT } from '../../lessons/teach/text.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { explore, follow } from './following.ts';

interface Attending {
  readonly state: StudentState;
  /** What is wrong with the link. */
  readonly refusal?: string;
  /** By question. */
  readonly answers: Readonly<Record<string, number>>;
}

export const attendingStore = perSession(() => createImmerStore<Attending>({ state: 'calling', answers: {} }));

/** Who reloads the page is still one student, with one answer. */
const SEAT = 'orrery.seat';
const votesKey = (room: string): string => `orrery.votes ${room}`;
const ASK_AGAIN_MS = 3_000;
interface Attendance {
  student?: Student<TeachersScreen>;
  room?: string;
}

const attendanceOf = perSession((): Attendance => ({}));

/** Joins the class of a link. */
export async function attend(session: Session, link: URLSearchParams): Promise<void> {
  if (link.has('early')) {
    // The short address knows no class yet.
    attendingStore(session).setState({ state: 'waiting' });
    setTimeout(() => location.replace('classroom'), ASK_AGAIN_MS);
    return;
  }
  const room = link.get('room');
  const broker = link.get('broker') ?? socketOf('classroom');
  const refusal = isKey(room)
    ? (brokerProblem(broker) ?? (await askToContact(new URL(broker), 'broker')))
    : STUDENT.badLink;
  attendingStore(session).setState({ refusal });
  if (room === null || refusal !== undefined) return;
  const id = stored('sessionStorage', SEAT) ?? newSecret().slice(0, 16);
  store('sessionStorage', SEAT, id);
  attendanceOf(session).student = new Student({
    broker,
    room,
    id,
    onNews: (news) => follow(session, news),
    onState: (state) => attendingStore(session).setState({ state }),
  });
  attendanceOf(session).room = room;
  // The teacher's page may have been reloaded too, so the newest vote is also sent again.
  const votes: Record<string, number> = JSON.parse(stored('sessionStorage', votesKey(room)) ?? '{}');
  for (const [question, answer] of Object.entries(votes)) vote(session, question, answer);
  // Whoever acts, or asks for something that only the whole page has, has begun to explore.
  session.playback.subscribe(({ led }, before) => led === undefined && before.led !== undefined && explore(session));
  session.view.subscribe(
    ({ dialog, dock }, before) =>
      (dialog !== null || (dock !== before.dock && dock.isArranged && dock.isOpen)) && explore(session),
  );
}

/** Answers a question, or changes the answer. */
export function vote(session: Session, question: string, answer: number): void {
  attendingStore(session).setState(({ answers }) => ({ answers: { ...answers, [question]: answer } }));
  const { student, room = '' } = attendanceOf(session);
  student?.vote({ question, answer });
  store('sessionStorage', votesKey(room), JSON.stringify(attendingStore(session).getState().answers));
}
