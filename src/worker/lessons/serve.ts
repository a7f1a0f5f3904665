import { type LessonCall, type LessonCalls, LessonError, type LessonReply } from '../../model/lessons/calls.ts';
import { type Conditions, filled } from '../../model/lessons/lesson.ts';
import type { History } from '../history.ts';
import type { Player } from '../player.ts';
import { Performer } from './performer.ts';
import { begin, enter, namesOf, streakOf } from './stops.ts';
import { attempt } from './trial.ts';
import { Watch } from './watch.ts';

/** How exactly the moment is looked for at which a condition came true. */
const EXACT_MS = 1_000;

/** Does what the page's runner asks for. Whatever a lesson gets wrong is an answer, and the cluster lives on. */
export function serveLesson(asked: LessonCall, history: History, player: Player): LessonReply {
  try {
    return { result: callsOf(history, player)[asked.call](asked.with as never) };
  } catch (error) {
    return {
      setback: error instanceof LessonError ? error.setback : { why: 'refused', path: '', what: String(error) },
    };
  }
}

function callsOf(history: History, player: Player): LessonCalls {
  return {
    enter(cue) {
      // What was told last is not what this stop is about.
      if (cue.stop.prepare ?? cue.stop.do) player.story.end(history);
      const entry = enter(history, cue);
      history.cluster.publish();
      return entry;
    },
    find: (cue) => namesOf(history.cluster, cue),
    begin(cue) {
      const leg = begin(history, cue);
      if (cue.stop.do !== undefined || (leg.end > leg.since && player.story.isTold)) player.begin(history);
      history.cluster.publish();
      return leg;
    },
    act({ cue, isStill }) {
      new Performer(history, filled(cue.files, cue.names)).together(filled(cue.stop.do ?? [], cue.names), 'do');
      player.begin(history, isStill);
      history.cluster.publish();
      return null;
    },
    pass(to) {
      if (to > history.cluster.now) history.advanceTo(to);
      player.story.keepUp(history.cluster.now);
      history.cluster.publish();
      return null;
    },
    attempt: ({ cue, value }) => attempt(history.cluster, cue, value),
    streak: (cue) => streakOf(history.cluster, cue),
    since: ({ conditions, after }) => holdsSince(history, conditions, after),
  };
}

function holdsSince(history: History, conditions: Conditions, after: number): number | null {
  if (!new Watch(history.cluster).holds(conditions)) return null;
  let [from, to] = [after, history.cluster.now];
  while (to - from > EXACT_MS) {
    const middle = Math.round((from + to) / 2);
    const then = history.playheadAt(middle)?.cluster;
    if (then !== undefined && new Watch(then).holds(conditions)) to = middle;
    else from = middle;
  }
  return to;
}
