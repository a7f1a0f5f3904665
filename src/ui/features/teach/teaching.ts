import { isKey, newSecret } from '../../../classroom/seal.ts';
import { Teacher } from '../../../classroom/teacher.ts';
import { socketOf } from '../../kit/offer.ts';
import { store, stored } from '../../kit/stored.ts';
import { say } from '../../session/said.ts';
import { feedStage } from './feed.ts';
import { room, TEACHING } from './room.ts';
import { questionNow, type Scene } from './scene.ts';
import { ROOM } from './text.ts';
import { wall } from './wall.ts';

/** It stays in the browser, so that one link serves a whole course. */
const SECRET = 'orrery.class-secret';
const COUNT_EVERY_MS = 250;

let stop: (() => void) | undefined;

/** Lets a class follow this page through that broker; an empty address is that of the page's own server. */
export function startClass(broker: string): void {
  stop?.();
  const kept = stored('localStorage', SECRET);
  const secret = isKey(kept) ? kept : newSecret();
  store('localStorage', SECRET, secret);
  store('sessionStorage', TEACHING, broker);
  const teacher = new Teacher<Scene>(broker || socketOf('classroom'), secret);
  room.setState({ name: teacher.room, broker, state: 'calling' });
  const timer = setInterval(() => count(teacher), COUNT_EVERY_MS);
  const endFeed = feedStage((news) => {
    count(teacher);
    teacher.tell(news);
  });
  stop = () => {
    clearInterval(timer);
    endFeed();
    teacher.end();
  };
}

/** Tells the students that it is over. */
export function endClass(): void {
  stop?.();
  stop = undefined;
  store('sessionStorage', TEACHING);
  room.setState({ name: undefined, students: 0 });
}

function count({ state, seats, hasSeenForgery }: Teacher<Scene>): void {
  const before = room.getState();
  const students = seats.count();
  if (state !== 'live' && before.state === 'live') say(ROOM.states[state]);
  if (state === 'replaced') store('sessionStorage', TEACHING);
  if (state !== before.state || students !== before.students || hasSeenForgery !== before.hasSeenForgery)
    room.setState({ state, students, hasSeenForgery });
  const question = questionNow();
  if (question === undefined || question.right !== undefined) return;
  const { votes } = wall.getState();
  const tally = seats.tally(question.id, question.answers.length);
  if (tally.join() !== votes[question.id]?.join()) wall.setState({ votes: { ...votes, [question.id]: tally } });
}
