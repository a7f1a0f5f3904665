import type { SimulatedCluster } from '../../engine/cluster.ts';
import { filled } from '../../model/steps/steps.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { ExamMarks, ExamResult } from '../format/exam.ts';
import { breachOf, withFindingsOf } from './invariants.ts';
import { lostConditionsOf, relapseOf } from './lasting.ts';

/** What was applied just before the end gets this long to take effect. */
const GRACE_MS = 60_000;
/** A check has to hold at two moments this far apart, because a pod that keeps crashing is ready now and then. */
const AGAIN_MS = 7_000;

/** Marks the exam of a stop in a copy of the cluster. `start` is the cluster as it was when the stop began. */
export const markExam = (cluster: SimulatedCluster, stopData: StopData, start = cluster): ExamMarks =>
  judgeExam(cluster, stopData, start).marks;

/** The same, with the reasons why work that looks right has lost its points. */
export function judgeExam(
  cluster: SimulatedCluster,
  { stop, names, files }: StopData,
  start: SimulatedCluster,
): ExamResult {
  const tasks = filled(stop.exam?.tasks ?? [], names);
  const watch = new Watch(withFindingsOf(cluster), start);
  watch.cluster.advance(GRACE_MS);
  const first = tasks.map(({ checks }) => checks.map(({ until }) => watch.holds(until)));
  watch.cluster.advance(AGAIN_MS);
  const marks = tasks.map((task, i) => {
    const met = breachOf(watch, task) ? [] : task.checks.filter(({ until }, k) => first[i]?.[k] && watch.holds(until));
    const held = met.flatMap(({ until }) => until);
    const lost = lostConditionsOf(watch, { exercise: task, files: filled(files, names) }, held);
    return task.checks.map((check) => met.includes(check) && ![check.until].flat().some((one) => lost.includes(one)));
  });
  return { marks, failures: tasks.map((task) => breachOf(watch, task) ?? relapseOf(watch, task) ?? null) };
}
