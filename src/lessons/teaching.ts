/** What teachers need of the engine. The page loads it on first use, as a part. */
import { filled } from '../model/steps/steps.ts';
import type { LiveRun } from '../runs/history/live-run.ts';
import { Watch } from '../runs/steps/watch.ts';
import { actionsOf } from './draft/actions-of-run.ts';
import { goOnDrafting } from './draft/draft.ts';
import type { TeachingCalls } from './format/calls.ts';
import { checksOf } from './grade/checks.ts';
import { gradeOf } from './grade/grade.ts';
import { startAt } from './play/task-calls.ts';
import { reviewOf } from './review/review.ts';

export default function teachingCalls({ history }: LiveRun): TeachingCalls {
  return {
    actions: actionsOf,
    draft: goOnDrafting,
    grade: gradeOf,
    review: reviewOf,
    checks({ stopData: { stop, names }, since, index, marks }) {
      const until = filled(stop.tasks?.[index]?.until ?? [], names);
      return checksOf(new Watch(history.cluster, startAt(history, since)), until, marks[index]?.failure);
    },
  };
}
