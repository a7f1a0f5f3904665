/** Answers the page's queries about the run, and passes on those about its cluster. */
import type { ClusterOptions } from '../engine/cluster.ts';
import type { Query, QueryAnswers } from '../model/channel/query.ts';
import type { Run } from '../model/runs/run.ts';
import { withBranches } from '../runs/saving/branches.ts';
import { resumePointOf } from '../runs/saving/resume-point.ts';
import { actsOf, runOf, runUpToHere, wholeRunOf } from '../runs/saving/run-of.ts';
import { answerOf } from './answers.ts';
import { answerCall } from './calls.ts';
import type { ShownRun } from './frames/shown-run.ts';
import type { FreePlay } from './free-play.ts';
import type { Player } from './playback/player.ts';

/** What queries need of the host. */
interface Queried {
  readonly shown: ShownRun;
  readonly player: Player;
  readonly freePlay: FreePlay;
  readonly options: ClusterOptions;
}

export function answerQuery(query: Query, host: Queried): QueryAnswers[keyof QueryAnswers] {
  const { shown, player } = host;
  const { history, number } = shown;
  if (history === undefined) return null;
  if (query.ask === 'acts') return actsOf(query, `${number}/${history.branch}`, history);
  if (query.ask === 'runUpToHere') return runUpToHere(history, query.sight);
  if (query.ask === 'resumePoint') return resumePointOf(history, query.record) ?? null;
  if (query.ask === 'call') return shown.wholly(() => answerCall(query, history, player));
  if (query.ask === 'outputOfRead' && host.freePlay.undosIn(history, query.id, query.text) > 0) return null;
  const run = (isQuick?: boolean, sight?: object): Run => (isQuick ? runOf : wholeRunOf)(history, host.options, sight);
  if (query.ask === 'ownRun') {
    const hasOnlySetUp = history.branches.every(({ inputs }) => inputs.length <= history.setUpInputs);
    return { run: withBranches(run(query.isQuick, query.sight), history), number, hasOnlySetUp };
  }
  const { line, place } = player.story;
  return answerOf(query, player.results.answering(history, query), run, line.beats[place]?.heldBack) ?? null;
}
