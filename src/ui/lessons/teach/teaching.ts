import { isKey, newSecret } from '../../../classroom/seal.ts';
import { Teacher } from '../../../classroom/teacher.ts';
import { socketOf } from '../../kit/offer.ts';
import { store, stored } from '../../kit/stored.ts';
import { reportSaving } from '../../kit/unsaved.ts';
import { perSession } from '../../session/per-session.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { sharing } from '../../session/sharing.ts';
import { feedStage } from './feed.ts';
import { roomStore, TEACHING } from './room.ts';
import { questionNow, type TeachersScreen } from './scene.ts';
import { ROOM } from './text.ts';
import { wallStore } from './wall.ts';

/** It stays in the browser, so that one link serves a whole course. */
const SECRET = 'orrery.class-secret';
const COUNT_EVERY_MS = 250;

interface Teaching {
  stop?: () => void;
}

const teachingOf = perSession((): Teaching => ({}));

/** Lets a class follow this page through that broker; an empty address is that of the page's own server. */
export function startClass(session: Session, broker: string): void {
  const teaching = teachingOf(session);
  teaching.stop?.();
  const kept = stored('localStorage', SECRET);
  const secret = isKey(kept) ? kept : newSecret();
  reportSaving('class', store('localStorage', SECRET, secret));
  store('sessionStorage', TEACHING, broker);
  const teacher = new Teacher<TeachersScreen>(broker || socketOf('classroom'), secret);
  roomStore(session).setState({ name: teacher.room, broker, state: 'calling' });
  const timer = setInterval(() => count(session, teacher), COUNT_EVERY_MS);
  const endFeed = feedStage(session, (news) => {
    count(session, teacher);
    teacher.tell(news);
  });
  sharing(session).isLive = true;
  teaching.stop = () => {
    sharing(session).isLive = false;
    clearInterval(timer);
    endFeed();
    teacher.end();
  };
}

/** Tells the students that it is over. */
export function endClass(session: Session): void {
  const teaching = teachingOf(session);
  teaching.stop?.();
  teaching.stop = undefined;
  store('sessionStorage', TEACHING);
  roomStore(session).setState({ name: undefined, students: 0 });
}

function count(session: Session, { state, seats, hasSeenForgery }: Teacher<TeachersScreen>): void {
  const before = roomStore(session).getState();
  const students = seats.count();
  if (state !== 'live' && before.state === 'live') say(session, ROOM.states[state]);
  if (state === 'replaced') store('sessionStorage', TEACHING);
  if (state !== before.state || students !== before.students || hasSeenForgery !== before.hasSeenForgery)
    roomStore(session).setState({ state, students, hasSeenForgery });
  const question = questionNow(session);
  if (question === undefined || question.right !== undefined) return;
  const { votes } = wallStore(session).getState();
  const tally = seats.tally(question.id, question.answers.length);
  if (tally.join() !== votes[question.id]?.join())
    wallStore(session).setState({ votes: { ...votes, [question.id]: tally } });
}
