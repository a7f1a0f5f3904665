/** The engine's side of a drill. The page loads it on first use, as a part. */

import { actOf } from '../../model/drill/changes.ts';
import type { DrillCalls } from '../../model/drill/protocol.ts';
import type { LiveRun } from '../../runs/history/live-run.ts';
import { actorOf, Copy, settle } from './copy.ts';
import { exposureOf } from './exposure.ts';
import { play } from './play.ts';
import { changesFor } from './remedies.ts';
import { surveyOf } from './survey.ts';
import { shortfallsAmong } from './workloads.ts';

export default ({ history }: LiveRun): DrillCalls => ({
  survey: (settings) => surveyOf(actorOf(history), settings),
  exposure: () => exposureOf(history.cluster),
  play: ({ survey, failure }) => play(new Copy(history.cluster), survey, failure),
  propose: ({ survey, rows }) => changesFor(history.cluster, survey, rows),
  retry({ survey, failure, changes }) {
    const copy = new Copy(history.cluster);
    const healthy = survey.workloads.filter((key) => !survey.unready.some(({ workload }) => workload === key));
    for (const change of changes) copy.act(actOf(change));
    settle(copy, () => healthy);
    return copy.isRefused || shortfallsAmong(copy.cluster, healthy).length > 0 ? null : play(copy, survey, failure);
  },
});
