import type { News } from '../../../classroom/wire.ts';
import { type LeaderPosition, SAMPLE_MS } from '../../../model/protocol/lead.ts';
import { ClassActs } from '../../features/share/class-acts.ts';
import { answerStore } from '../../session/narration/answer.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { sceneNow, type TeachersScreen } from './scene.ts';

/** While only time moves, so many of its samples travel together. */
const SAMPLES = 5;

function toldNow(session: Session): LeaderPosition['told'] {
  const { story: present, told, kept } = session.story.getState();
  if (present === undefined || told === undefined) return undefined;
  const { beat, isShown, burstFrom } = told;
  const leadsToAnswer = Boolean(answerStore(session).getState().readers);
  const { since, telling, keeps } = present;
  const earlier = kept?.map((one) => ({ since: one.since, keeps: one.keeps }));
  return { leadsToAnswer, since, telling, keeps, earlier, beat, isShown, burstFrom };
}

/** Tells what is new on this page's stage, beginning with all there is; what comes back ends that. */
export function feedStage(session: Session, tell: (news: News<TeachersScreen>) => void): () => void {
  const forClass = new ClassActs(session);
  let said = { look: '', frameWallMs: -1 };
  let times: number[] = [];
  let state: 'looking' | 'asking' | 'ended' = 'looking';

  const sample = async (): Promise<void> => {
    // What stands there while a run is loaded, as after a reload, is nothing to follow.
    if (session.mirror.run <= 0 || session.past.getState().loading !== undefined) return;
    const { frameNow, frameWallMs, countdown } = session.playback.getState();
    const told = toldNow(session);
    const scene = sceneNow(session);
    const isAnswered = answerStore(session).getState().answer !== undefined;
    const look = JSON.stringify([told, countdown, isAnswered, scene, session.mirror.epoch]);
    if (look === said.look && frameWallMs === said.frameWallMs) return;
    times = [...times, frameNow].slice(-SAMPLES);
    if (state !== 'looking' || (look === said.look && times.length < SAMPLES)) return;
    const lead = { times: times.splice(0), told, countdown, isAnswered };
    said = { look, frameWallMs };
    state = 'asking';
    const acts = await forClass.next().catch((error: Error) => {
      // Nothing is sent that has not been looked through. The next sample tries again.
      said = { look: '', frameWallMs: -1 };
      say(session, error.message);
    });
    if (state !== 'asking') return;
    state = 'looking';
    // An engine that has stopped has none, and neither has a teacher who withholds them.
    if (acts === undefined) return;
    tell({ acts, lead, scene });
  };

  const timer = setInterval(sample, SAMPLE_MS);
  return () => {
    state = 'ended';
    clearInterval(timer);
    forClass.close();
  };
}
