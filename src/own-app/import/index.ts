/** The import of a repository. The page loads it on first use, as a part. */
import type { ImportCalls } from '../../model/import/protocol.ts';
import type { LiveRun } from '../../runs/history/live-run.ts';
import { planRequested } from './plan.ts';
import { runImport } from './run.ts';

export default function importCalls({ history, endStory }: LiveRun): ImportCalls {
  return {
    planImport: (request) => planRequested(history.cluster, request),
    runImport({ plan, isBrief }) {
      endStory();
      const result = runImport(history, plan, isBrief);
      history.cluster.publish();
      return result;
    },
  };
}
