/** Puts the tasks, the goal or the exam of a stop to the test with wrong fixes, and words what passes as doubts. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { unlessStuck } from '../../model/steps/setback.ts';
import { filled, type Step } from '../../model/steps/steps.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import type { Doubt, StopData } from '../format/calls.ts';
import type { Exam, Goal, Task } from '../format/lesson.ts';
import { filesOfSteps } from '../format/named-files.ts';
import { enter } from '../play/stops.ts';
import {
  changingSteps,
  copyAfter,
  MINUTE_MS,
  passedExam,
  passedGoal,
  passedTasks,
  type Setting,
  withoutWaits,
} from './attempts.ts';
import { otherResultIn } from './differences.ts';
import { harmOf, isPutToTest } from './other-order.ts';
import { commandsOf } from './subjects.ts';
import { inFlowStyle, withCondition, withVariables } from './suggestions.ts';
import { type Exercise, type PassedFix, passedFixesOf, SPARE_MS, type Tally } from './wrong-fixes.ts';

export type Found = Omit<Doubt, 'stop'>;

export interface TestedStop extends StopData {
  /** The variables in this stop and then in the earlier ones, whose objects it may work on. */
  readonly soFar: readonly string[];
  readonly tally: Tally;
}

/** Lines of YAML that rule the fixes out. `field` is where conditions on the result go, unless they are given otherwise. */
export function additionsFor(fixes: readonly PassedFix[], { names, soFar }: TestedStop, field?: string): string[] {
  const lineOf = (name: string, conditions: readonly Condition[]): string[] => {
    const merged = withVariables(conditions, names, soFar).reduce(withCondition, []);
    const value = name === 'always' ? [{ holds: merged, broken: '…' }] : merged;
    return merged.length > 0 ? [`${name}: ${inFlowStyle(value)}`] : [];
  };
  const atEnd = fixes.flatMap(({ until }) => until);
  const throughout = fixes.flatMap(({ always }) => always ?? []);
  return [...(field ? lineOf(field, atEnd) : []), ...lineOf('always', throughout)];
}

const doubtsOf = (fixes: readonly PassedFix[], at: Pick<Found, 'path' | 'about' | 'additions' | 'tighter'>): Found[] =>
  fixes.length > 0 ? [{ kind: 'wrong-fix', ...at, passedBy: fixes.map(({ work }) => work) }] : [];

export const exerciseOf = (task: Task, setting: Setting): Exercise => ({
  ...setting,
  task,
  passed: (steps, patienceMs) =>
    steps === task.solution
      ? passedTasks([{ ...task, lasts: false }], steps, { ...setting, patienceMs })
      : passedTasks([task], steps, { ...setting, patienceMs, isHasty: true }),
});

export const tighterOf = ({ until }: Task, added: readonly Condition[], { names, soFar }: TestedStop): string =>
  inFlowStyle(withVariables(added, names, soFar).reduce(withCondition, [until].flat()));

export function wrongFixesOfTask(tested: TestedStop, index: number, setting: Setting): Found[] {
  const given = tested.stop.tasks?.[index] as Task;
  const task = filled(given, tested.names);
  const fixes = passedFixesOf(exerciseOf(task, setting), tested.tally);
  const added = fixes.flatMap(({ until }) => until);
  return doubtsOf(fixes, {
    path: `tasks[${index}].until`,
    about: task.text,
    tighter: added.length > 0 ? tighterOf(given, added, tested) : undefined,
    additions: additionsFor(fixes, tested),
  });
}

/** The solution, after writing the lesson's files that it names and the laptop lacks. */
function withFiles(solution: readonly Step[], { files, names }: StopData, cluster: SimulatedCluster): readonly Step[] {
  const missing = filesOfSteps(files, solution).filter((name) => cluster.laptopFile(name) === undefined);
  const write = Object.fromEntries(missing.map((name) => [name, filled(files[name] ?? '', names)]));
  return missing.length > 0 ? [{ write }, ...solution] : solution;
}

export function wrongFixesOfGoal(tested: TestedStop, cluster: SimulatedCluster): Found[] {
  const { intro = '', goal } = filled(tested.stop, tested.names);
  const { text, until = [], also = [], solution } = goal as Goal;
  const task = {
    text: `${intro} ${text}`,
    until: [until, also].flat(),
    solution: withFiles(solution, tested, cluster),
  };
  const setting = { cluster, start: cluster };
  const passed: Exercise['passed'] = (steps, patienceMs) =>
    passedGoal(tested, steps, { ...setting, patienceMs, isHasty: steps !== task.solution });
  const fixes = passedFixesOf({ ...setting, task, passed }, tested.tally);
  return doubtsOf(fixes, { path: 'goal', about: text, additions: additionsFor(fixes, tested, 'also') });
}

/** A cluster with only one task's objects is much cheaper. The `whole` exam serves a task that needs more. */
export function wrongFixesOfExam(tested: TestedStop, unprepared: SimulatedCluster, whole: SimulatedCluster): Found[] {
  const exam = tested.stop.exam as Exam;
  return exam.tasks.flatMap((given, i) => {
    const alone = { ...tested, stop: { ...tested.stop, exam: { ...exam, tasks: [given] } } };
    const { title, text, checks, solution } = filled(given, tested.names);
    const exerciseIn = (cluster: SimulatedCluster): Exercise => ({
      cluster,
      start: cluster,
      task: { text, until: checks.flatMap(({ until }) => until), solution: withFiles(solution, tested, cluster) },
      passed: (steps, patienceMs, isIdle) =>
        passedExam(alone, steps, { cluster, start: cluster, patienceMs }, isIdle ? 'some' : 'every'),
    });
    const host = stepHostOf(unprepared.fork());
    const small = unlessStuck(() => enter(host, alone)) && exerciseIn(host.cluster);
    const fixes = passedFixesOf(small?.passed(small.task.solution) ? small : exerciseIn(whole), tested.tally);
    const additions = additionsFor(fixes, tested, 'until');
    return doubtsOf(fixes, { path: `exam.tasks[${i}].checks`, about: title, additions });
  });
}

/** Does the next task before the one at `index`, which is the first that is open in the cluster. */
export function wrongOrderOfTasks(tested: TestedStop, index: number, setting: Setting): Found[] {
  const { cluster } = setting;
  const pair = filled(tested.stop.tasks ?? [], tested.names).slice(index, index + 2);
  if (pair.length < 2) return [];
  const solutions = pair.flatMap(({ solution }) => solution);
  const changing = changingSteps(solutions, cluster);
  const [first, second] = pair.filter(({ solution }) => solution.some((step) => changing.includes(step)));
  if (first === undefined || second === undefined) return [];
  const pause = `sleep ${SPARE_MS / 1000}`;
  const right = [...first.solution, pause, ...second.solution];
  const steps = withoutWaits([...second.solution, pause, ...first.solution]);
  const passed = (some: readonly Step[]): SimulatedCluster | undefined =>
    passedTasks(pair, some, { ...setting, patienceMs: MINUTE_MS, isHasty: true });
  const wrong = passed(steps);
  const always = wrong && harmOf(right, steps, cluster);
  const other = wrong && otherResultIn(cluster, copyAfter(right, cluster), copyAfter([], wrong));
  const differs = wrong !== undefined && Boolean(always ?? other ?? isPutToTest(first.solution, second.solution));
  // Where the second solution does both tasks in their order, whatever follows it is no part of the attempt.
  const isWrong = differs && !(second.afterPrevious && passed(withoutWaits(second.solution)));
  tested.tally('order', isWrong);
  if (!isWrong) return [];
  const work = { what: 'reordered', right: '', wrong: '', commands: commandsOf(steps) } as const;
  const fixes = [{ work, until: other ? [other] : [], always }];
  const additions = [...(second.afterPrevious ? [] : ['afterPrevious: true']), ...additionsFor(fixes, tested, 'until')];
  return doubtsOf(fixes, { path: `tasks[${index + 1}].text`, about: second.text, additions });
}
