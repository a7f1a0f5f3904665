/** What playing a lesson needs of the engine. The page loads it on first use, as a part. */

import { part } from '../engine/kernel/parts.ts';
// This module declares the part `terminal`.
import type {} from '../engine/os/shell/builtins.ts';
import { filled } from '../model/steps/steps.ts';
import type { History } from '../runs/history/history.ts';
import type { LiveRun } from '../runs/history/live-run.ts';
import { stepHostOf } from '../runs/steps/performer.ts';
import { Watch } from '../runs/steps/watch.ts';
import type { LessonCalls, StopData, StopRun } from './format/calls.ts';
import type { Stop } from './format/lesson.ts';
import { judgeExam } from './mark/exams.ts';
import { outputOfSymptom, outputsOfCause } from './mark/goals.ts';
import { compare } from './play/comparison.ts';
import { latest } from './play/latest.ts';
import { applyFix, follow, outageOf, trigger } from './play/outages.ts';
import { begun, enter, performerOf, rehearse } from './play/stops.ts';
import { targetsOf } from './play/targets.ts';
import { reportOn, reportOnGoal, solve, startAt, startOfAttempt } from './play/task-calls.ts';
import { attempt } from './play/trial.ts';

const keptRehearsal = latest<StopRun>();

/** The last rehearsal counts for as long as the run stays where it was. */
function rehearsed(history: History, stopData: StopData): StopRun {
  const key = [history.branch, history.script.inputs.length, history.cluster.position, stopData];
  return keptRehearsal(history, key, () => rehearse(history, stopData));
}

/** Whether the stop types commands, or asks the reader to. */
const hasCommands = (stop: Stop): boolean =>
  (stop.tasks ?? stop.goal ?? stop.exam ?? stop.outage) !== undefined ||
  [...(stop.prepare ?? []), ...(stop.do ?? [])].some((step) => typeof step === 'string');

export default function lessonCalls({ history, tellsStories, beginStory, endStory }: LiveRun): LessonCalls {
  return {
    loadTerminal() {
      part('terminal');
      return null;
    },
    enter(stopData) {
      // The reader should not wait for the terminal in the middle of a stop.
      if (hasCommands(stopData.stop)) part('terminal');
      // What was told last is not what this stop is about.
      if (stopData.stop.prepare ?? stopData.stop.do) endStory();
      const entry = enter(history, stopData);
      history.cluster.publish();
      return entry;
    },
    tryEnter: (stopData) => enter(stepHostOf(history.cluster.fork()), stopData),
    rehearse(stopData) {
      rehearsed(history, stopData);
      return null;
    },
    begin(stopData) {
      // Only if a stop ends in a copy are its acts begun in the cluster itself.
      const stopRun = rehearsed(history, stopData);
      begun(history, stopData);
      if (stopData.stop.do !== undefined || (stopRun.end > stopRun.since && tellsStories)) beginStory();
      history.cluster.publish();
      return stopRun;
    },
    act({ stopData, isStill }) {
      performerOf(history, stopData).together(filled(stopData.stop.do ?? [], stopData.names), 'do');
      beginStory(isStill);
      history.cluster.publish();
      return null;
    },
    compare: (question) => compare(history, question),
    mark: (question) => reportOn(history, question),
    solve(question) {
      solve(history, question);
      endStory();
      return null;
    },
    streak: ({ stopData, since }) => reportOnGoal(history, stopData, since),
    targets: ({ stopData, since }) => targetsOf(startAt(history, since), stopData),
    symptom: (stopData) => outputOfSymptom(history.cluster, stopData),
    cause: ({ stopData, since }) => outputsOfCause(startAt(history, since), stopData),
    attempt: ({ stopData, value, isKept }) => attempt(history.cluster, stopData, value, isKept ? history : undefined),
    fix({ stopData, index }) {
      applyFix(history, stopData, index);
      endStory();
      history.cluster.publish();
      return null;
    },
    outage: ({ stopData, run }) =>
      run === undefined
        ? trigger(history, stopData)
        : follow(new Watch(history.cluster, startAt(history, run.since)), outageOf(stopData), run),
    holding({ conditions, since }) {
      const watch = new Watch(history.cluster, startAt(history, since));
      return conditions.map((one) => watch.holds(one));
    },
    markExam: ({ stopData, since }) => judgeExam(history.cluster, stopData, startOfAttempt(history, stopData, since)),
  };
}
