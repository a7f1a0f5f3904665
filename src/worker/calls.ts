/** Answers the calls of src/model/channel/calls.ts. */
import { Lookahead, lastTypedWriteAt } from '../engine/cluster.ts';
import { part } from '../engine/kernel/parts.ts';
import type {} from '../lessons/format/calls.ts';
import type { CallMessage, CallReply, RunCalls, Services } from '../model/channel/calls.ts';
import { SetbackError } from '../model/steps/setback.ts';
import type { History } from '../runs/history/history.ts';
import type { LiveRun } from '../runs/history/live-run.ts';
import type { Player } from './playback/player.ts';

/** The story of chaos has no end. */
const MOST_BEATS = 200;

/** Whatever goes wrong is an answer, and the cluster lives on. */
export function answerCall({ service, name, given }: CallMessage, history: History, player: Player): CallReply {
  try {
    const calls = service === 'run' ? runCalls(history, player) : part(service)(liveRun(history, player));
    return { result: Reflect.get(calls, name)(given) };
  } catch (error) {
    return {
      setback: error instanceof SetbackError ? error.setback : { why: 'refused', path: '', what: String(error) },
    };
  }
}

const liveRun = (history: History, player: Player): LiveRun => ({
  history,
  tellsStories: player.story.isTold,
  beginStory: (isStill) => player.begin(history, isStill),
  endStory: () => player.story.end(history),
});

function runCalls(history: History, player: Player): RunCalls {
  return {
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
    lastTypedWriteAt: () => lastTypedWriteAt(history.cluster.kernel) ?? null,
    story({ since, telling, until = Number.POSITIVE_INFINITY }) {
      const ahead = history.ahead(since);
      const look = new Lookahead(ahead.copy, telling, Math.min(until, ahead.until));
      look.goOn(() => look.beats.length >= MOST_BEATS);
      return { beats: look.beats, endsAt: look.endsAt };
    },
  };
}

type ServiceParts = { [Name in Exclude<keyof Services, 'run'>]: (run: LiveRun) => Services[Name] };

declare module '../engine/kernel/parts.ts' {
  interface Parts extends ServiceParts {}
}
