import { Lookahead } from '../../engine/cluster.ts';
import { part } from '../../engine/kernel/parts.ts';
import type { DrillCallOf } from '../../model/drill/protocol.ts';
import {
  type LessonCall,
  type LessonCalls,
  LessonError,
  type LessonReply,
  type TeachingCalls,
} from '../../model/lessons/calls.ts';
import type { planRequested } from '../../own-app/import/plan.ts';
import type { runImport } from '../../own-app/import/run.ts';
import type { History } from '../history.ts';
import type { Player } from '../player.ts';
import type { checksOf } from '../teaching/checks.ts';
import type { tryApply } from './task-calls.ts';

type OwnCalls = Pick<LessonCalls, 'pass' | 'sendUsers' | 'story' | 'drill' | 'planImport' | 'runImport'>;
export type PlayingCalls = Omit<LessonCalls, keyof TeachingCalls | keyof OwnCalls>;

/** The story of chaos has no end. */
const MOST_BEATS = 200;

/** Does what the page's runner asks for. Whatever a lesson gets wrong is an answer, and the cluster lives on. */
export function serveLesson(asked: LessonCall, history: History, player: Player): LessonReply {
  try {
    const { call } = asked;
    const own: Partial<LessonCalls> = callsOf(history, player);
    const answer =
      call === 'actions' || call === 'draft' || call === 'grade' || call === 'review'
        ? part('teaching')[call]
        : (own[call] ?? part('lessons').callsOf(history, player)[call as keyof PlayingCalls]);
    return { result: answer?.(asked.with as never) };
  } catch (error) {
    return {
      setback: error instanceof LessonError ? error.setback : { why: 'refused', path: '', what: String(error) },
    };
  }
}

/** Free play makes these calls too. */
function callsOf(history: History, player: Player): OwnCalls {
  return {
    drill: (asked) => part('drill')(asked, history),
    planImport: (request) => part('import').planRequested(history.cluster, request),
    runImport({ plan, isBrief }) {
      player.story.end(history);
      const result = part('import').runImport(history, plan, isBrief);
      history.cluster.publish();
      return result;
    },
    pass(to) {
      if (to > history.cluster.now) history.advanceTo(to);
      player.story.keepUp(history.cluster.now);
      history.cluster.publish();
      return null;
    },
    sendUsers(users) {
      player.story.end(history);
      history.input({ act: 'ask', users }, () => {});
      return null;
    },
    story({ since, telling, until = Number.POSITIVE_INFINITY }) {
      const ahead = history.ahead(since);
      const look = new Lookahead(ahead.copy, telling, Math.min(until, ahead.until));
      look.goOn(() => look.beats.length >= MOST_BEATS);
      return { beats: look.beats, endsAt: look.endsAt };
    },
  };
}

declare module '../../engine/kernel/parts.ts' {
  interface Parts {
    lessons: { callsOf(history: History, player: Player): PlayingCalls; tryApply: typeof tryApply };
    teaching: TeachingCalls & { checksOf: typeof checksOf };
    drill: (asked: DrillCallOf, history: History) => unknown;
    import: { planRequested: typeof planRequested; runImport: typeof runImport };
  }
}
