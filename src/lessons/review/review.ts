/** Plays a lesson as a doubtful, a lazy and a careless student would, and finds what is untrue or unfair in it. */

import { createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { stringsIn } from '../../model/api/unvalidated.ts';
import { type Condition, type Conditions, leavesOf } from '../../model/steps/conditions.ts';
import { SetbackError, unlessStuck } from '../../model/steps/setback.ts';
import { type Files, filled, type Step, variablesIn } from '../../model/steps/steps.ts';
import { asWritten } from '../../model/text/as-written.ts';
import { sh } from '../../model/text/shell-word.ts';
import { type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Doubt, Review, StopData, TeachingCalls, WrongWork } from '../format/calls.ts';
import { clusterOf } from '../format/cluster.ts';
import type { Stop, Task } from '../format/lesson.ts';
import { studentFilesOf } from '../format/named-files.ts';
import { filesAt } from '../format/stop-files.ts';
import { variablesOf } from '../format/variation.ts';
import { streakOf } from '../mark/goals.ts';
import { solveTasks } from '../mark/tasks.ts';
import { once } from '../play/script.ts';
import { enter, play, stopRunOf } from '../play/stops.ts';
import { attempt } from '../play/trial.ts';
import { changingSteps, copyAfter, MINUTE_MS, passedTasks, type Setting, withoutWaits } from './attempts.ts';
import { omissionsIn } from './changed-fields.ts';
import { podChangesIn } from './changed-pods.ts';
import { missingWorkIn, repeatsCount, unnamedWorkIn, withoutEarlierRepairs, workloadsFor } from './earlier-work.ts';
import {
  additionsFor,
  exerciseOf,
  type Found,
  type TestedStop,
  tighterOf,
  wrongFixesOfExam,
  wrongFixesOfGoal,
  wrongFixesOfTask,
  wrongOrderOfTasks,
} from './exercises.ts';
import { disposalsIn, pretencesOf, recreationsFor, removalsFor } from './lazy-work.ts';
import { cordonsFor, deadServicesIn, drainedBy, grantsFor } from './missed-purpose.ts';
import { standInsFor } from './stand-ins.ts';
import { uncheckedRepairsOf } from './stopped-parts.ts';
import { nameOf, singleSteps } from './subjects.ts';
import { inFlowStyle, withVariables } from './suggestions.ts';
import { fileNamedIn, misnamedIn } from './wording.ts';
import { passedFixesOf, type Tally } from './wrong-fixes.ts';
import { slipsIn } from './wrong-work.ts';

interface ReviewedStop extends TestedStop {
  readonly triesFixes: boolean;
  /** For an exam, the cluster before the stop was entered. */
  readonly unprepared?: SimulatedCluster;
  /** In homework, the cluster of a student who has done no task. */
  readonly lazy?: SimulatedCluster;
}

type Question = Parameters<TeachingCalls['review']>[0] & {
  /** Wrong fixes take long to try, so by default only homework gets them. */
  readonly triesFixes?: boolean;
  readonly tally?: Tally;
};

export function reviewOf(question: Question): Review {
  const { lesson, isHomework = false, triesFixes = isHomework, tally = () => {} } = question;
  const seed = lesson.cluster?.seed ?? 1;
  const host = stepHostOf(createCluster({ ...clusterOf(lesson), seed }));
  const doubts: Doubt[] = [];
  let names = variablesOf(lesson, seed);
  /** The cluster of a student who has done no task, from the first stop that has any. */
  let lazy: StepHost | undefined;
  const given = studentFilesOf(lesson);
  const secrets = Object.fromEntries(
    Object.entries(lesson.files ?? {}).filter(([name]) => !Object.hasOwn(given, name)),
  );
  for (const [index, stop] of lesson.stops.entries()) {
    const known = { stop, files: filesAt(lesson, index), names };
    try {
      const unprepared = stop.exam && triesFixes ? host.cluster.fork() : undefined;
      names = enter(host, known).names;
      const skipped = lazy && unlessStuck(() => ofSkipping(lazy as StepHost, known, host.cluster, names));
      const building = lazy ? ofBuildingOn(filled(stop, names), host.cluster, lazy.cluster, skipped === undefined) : [];
      if (skipped === undefined) lazy = isHomework && stop.tasks ? stepHostOf(host.cluster.fork()) : undefined;
      const soFar = variablesIn([lesson.stops.slice(0, index + 1).toReversed(), known.files]);
      const reviewed = { ...known, names, soFar, lazy: lazy?.cluster, triesFixes, tally, unprepared };
      const found = [
        ...ofStop(host, reviewed, isHomework ? secrets : undefined),
        ...(skipped?.length ? skipped : building),
      ];
      for (const one of found)
        if (!doubts.some(({ stop, path, passedBy }) => stop === index && path === one.path && !passedBy))
          doubts.push({ ...one, stop: index });
    } catch (error) {
      if (error instanceof SetbackError) return { doubts, end: { stop: index, setback: error.setback } };
      throw error;
    }
  }
  return { doubts };
}

/** Wrong work is tried only in homework, which has `secrets`: the files that its students do not get. */
function ofStop(host: StepHost, stopData: ReviewedStop, secrets?: Files): Found[] {
  const stop = filled(stopData.stop, stopData.names);
  const { tasks, goal, control, exam, name } = stop;
  if (goal) {
    const broken = host.cluster.fork();
    play(host, { ...stopData, stop: { name, do: goal.solution } });
    const imitated = secrets ? ofGoal(stopData, goal.text, broken, host.cluster) : [];
    return imitated.length === 0 && stopData.triesFixes ? wrongFixesOfGoal(stopData, broken) : imitated;
  }
  if (exam) return stopData.unprepared ? wrongFixesOfExam(stopData, stopData.unprepared, host.cluster) : [];
  if (control)
    return control.asked === undefined ? [] : ofKey(stop, attempt(host.cluster, stopData, control.asked).happened);
  const start = host.cluster.fork();
  const watch = new Watch(host.cluster);
  const found: Found[] = [];
  if (tasks)
    solveTasks(host, watch, tasks, [], (i) => {
      const task = tasks[i] as Task;
      const part = misnamedIn(task, stop.intro)?.join(' ≠ ');
      if (part) return void found.push({ kind: 'misnamed', path: `tasks[${i}].text`, about: task.text, part });
      const file = secrets && fileNamedIn(secrets, task, stop.intro);
      if (file) found.push({ kind: 'unlisted', path: `tasks[${i}].text`, about: task.text, part: file });
      const easy = ofTask(tasks, i, host.cluster, start);
      // A drain that is not needed is reported with the condition that would need it.
      const isTried = easy[0] ? easy[0].kind === 'cordoned' : secrets !== undefined;
      const setting = { cluster: host.cluster, start, earlier: tasks.slice(0, i) };
      const wrong = isTried ? ofWrongWork(stopData, i, secrets ?? {}, host.cluster, start) : [];
      const [doubt] = wrong.length > 0 ? wrong : easy;
      if (doubt) found.push(doubt);
      else if (stopData.triesFixes) found.push(...wrongFixesOfTask(stopData, i, setting));
      if (stopData.triesFixes) found.push(...wrongOrderOfTasks(stopData, i, setting));
    });
  const wrong = ofKey(stop, (tasks ? stopRunOf(watch, stop) : play(host, stopData)).happened);
  return [...found, ...(wrong.length > 0 ? wrong : ofLasting(stop, host.cluster, start))];
}

/** Tries to meet a goal with bare pods, while its workload stays broken. */
function ofGoal(stopData: ReviewedStop, about: string, broken: SimulatedCluster, repaired: SimulatedCluster): Found[] {
  const solved = copyAfter([], repaired, MINUTE_MS);
  for (const { attempts, caughtBy } of standInsFor(about, broken, solved)) {
    const wrong = copyAfter(attempts.flat(), broken, MINUTE_MS);
    const condition = streakOf(wrong, stopData, broken).isMet && caughtBy(solved, wrong);
    if (!condition || !new Watch(solved, broken).holds(condition)) continue;
    const part = inFlowStyle(withVariables([condition].flat(), stopData.names, stopData.soFar)[0]);
    return [{ kind: 'imitated', path: 'goal', about, part }];
  }
  return [];
}

const ofKey = ({ question }: Stop, happened: readonly boolean[]): Found[] =>
  (question?.answers ?? []).flatMap(({ text, right = false }, i): Found[] =>
    happened[i] === right
      ? []
      : [{ kind: right ? 'never-true' : 'also-true', path: `question.answers[${i}].happens`, about: text }],
  );

/** These count what went on during the stop, so more time is bound to change them. */
const isOfTheStop = (condition: Condition): boolean =>
  leavesOf(condition).some(({ seconds, messages, writes }) => (seconds ?? messages ?? writes) !== undefined) ||
  (condition.requests !== undefined && condition.count !== 0);

function ofLasting({ question }: Stop, cluster: SimulatedCluster, start: SimulatedCluster): Found[] {
  const index = question?.answers.findIndex(({ right }) => right) ?? -1;
  const { text = '', happens = [], momentary } = question?.answers[index] ?? {};
  const lasting = [happens].flat().filter((condition) => !isOfTheStop(condition));
  if (momentary || lasting.length === 0) return [];
  const later = cluster.fork();
  later.advanceTo(later.now + MINUTE_MS);
  const unmet = new Watch(later, start).unmet(lasting);
  return unmet
    ? [{ kind: 'passing', path: `question.answers[${index}].happens`, about: text, part: asWritten(unmet) }]
    : [];
}

/** A copy of the cluster in which these steps have got a task done within a minute, if they do. */
const passed = (task: Task, steps: readonly Step[], setting: Setting): SimulatedCluster | undefined =>
  passedTasks([task], withoutWaits(steps), setting);

/** `cluster` has the solutions of the tasks before this one, and `start` has none. */
function ofTask(tasks: readonly Task[], index: number, cluster: SimulatedCluster, start: SimulatedCluster): Found[] {
  const task = tasks[index] as Task;
  const at = { path: `tasks[${index}].until`, about: task.text };
  const steps = singleSteps(task.solution);
  // To wait is the solution of some tasks.
  const isWaiting = steps.every((step) => (typeof step === 'string' ? step.startsWith('sleep') : 'wait' in step));
  if (isWaiting) return [];
  if (passed(task, [], { cluster, start })) return [{ kind: 'idle', ...at }];
  const earlier = tasks.slice(0, index);
  const changing = changingSteps(steps, cluster);
  const needless = steps.find((step, i) => {
    const weaker = drainedBy(step);
    const rest = steps.toSpliced(i, 1, ...(weaker ? [sh`kubectl cordon ${weaker}`] : []));
    return changing.includes(step) && rest.length > 0 && passed(task, rest, { cluster, start, earlier });
  });
  const node = needless && drainedBy(needless);
  if (node) return [{ kind: 'cordoned', ...at, part: node }];
  if (needless !== undefined) return [{ kind: 'partial', ...at, part: nameOf(needless) }];
  const early = task.afterPrevious ? undefined : heldOnlyIn(task, new Watch(start), new Watch(cluster, start), task);
  return early ? [{ kind: 'out-of-order', ...at, part: asWritten(early) }] : [];
}

/** Tries a task with other values than it names, by pretending, by removing what it is about, and with work that misses its purpose. */
function ofWrongWork(
  reviewed: ReviewedStop,
  index: number,
  secrets: Files,
  cluster: SimulatedCluster,
  start: SimulatedCluster,
): Found[] {
  const { stop, names, lazy } = reviewed;
  const given = stop.tasks?.[index] as Task;
  const intro = filled(stop.intro ?? '', names);
  const told = `${intro} ${filled(given.text, names)}`;
  const earlier = filled(stop.tasks?.slice(0, index), names);
  const parts = [given.until].flat();
  const repeated = parts.filter((one) => lazy && repeatsCount(filled(one, names), told, cluster, lazy));
  const withoutCount = ({ count: _, ...rest }: Condition): Condition => rest;
  const written = { ...given, until: parts.map((one) => (repeated.includes(one) ? withoutCount(one) : one)) };
  const task = filled(written, names);
  const solved = unlessStuck(() => solvedCopy(task, cluster, start));
  if (solved === undefined) return [];
  const caught = new Map<string, { work: WrongWork; condition: Conditions }>();
  const workloads = workloadsFor(task, intro, { cluster, start, lazy: lazy ?? start });
  // What an earlier task has set in motion is not this one's result.
  const idle = copyAfter([], cluster);
  let passesDryRun = false;
  const solvedAlone = once(() => (lazy && index === 0 ? solvedCopy(task, lazy, lazy) : undefined));
  for (const { work, attempts, isAfterSolution, isLastResort, testsSuggestion, caughtBy } of [
    ...slipsIn(task, cluster, filled(secrets, names)),
    ...cordonsFor(task, workloads, idle),
    ...pretencesOf(task, idle),
    ...removalsFor(task, workloads, idle, solved),
    ...recreationsFor(task, told, idle),
    ...disposalsIn(idle, solved),
    ...deadServicesIn(solved, cluster),
    ...grantsFor(task),
    ...omissionsIn(task, filled(secrets, names), idle, solved),
    ...standInsFor(told, idle, solved),
    ...podChangesIn(task, idle, solved),
  ]) {
    if (testsSuggestion && caught.size === 0) continue;
    const suggested = isLastResort ? [...caught.values()].flatMap(({ condition }) => condition) : [];
    const asked = [task.until, suggested].flat();
    for (const steps of attempts) {
      const spoiled = isAfterSolution && copyAfter(steps, solved);
      const passes = (one: Task): SimulatedCluster | undefined => {
        if (!spoiled) return passed(one, steps, { cluster, start, earlier });
        return new Watch(spoiled, start).holds(one.until) ? spoiled : undefined;
      };
      const wrong = passes({ ...task, until: asked });
      if (wrong === undefined) continue;
      const condition = withoutEarlierRepairs(caughtBy(solved, wrong), solvedAlone);
      const key = JSON.stringify(condition);
      passesDryRun ||= work.what === 'dry-run';
      if (condition === undefined || caught.has(key) || !new Watch(solved, start).holds(condition)) break;
      // A solution may create again what was deleted before it.
      if (!passes({ ...task, until: [asked, condition].flat() })) caught.set(key, { work, condition });
      break;
    }
  }
  for (const condition of uncheckedRepairsOf(task, idle, solved))
    caught.set(JSON.stringify(condition), {
      work: { what: 'bypassed', right: condition.running ?? '', wrong: '' },
      condition,
    });
  const at = { path: `tasks[${index}].until`, about: task.text };
  if (caught.size === 0 && repeated.length === 0)
    return passesDryRun && !stringsIn(task.solution).some((line) => line.includes('--dry-run'))
      ? [{ kind: 'dry-run', ...at }]
      : [];
  const added = [...caught.values()].flatMap(({ condition }) => condition);
  const tightened = { ...task, until: [...task.until, ...added] };
  const fixes = reviewed.triesFixes
    ? passedFixesOf(exerciseOf(tightened, { cluster, start, earlier }), reviewed.tally)
    : [];
  const tighter = tighterOf(written, [...added, ...fixes.flatMap(({ until }) => until)], reviewed);
  const passedBy = [...caught.values(), ...fixes].map(({ work }) => work);
  const part = repeated[0] && asWritten(repeated[0]);
  return [{ kind: 'wrong-work', ...at, part, passedBy, tighter, additions: additionsFor(fixes, reviewed) }];
}

function solvedCopy(task: Task, cluster: SimulatedCluster, start: SimulatedCluster): SimulatedCluster {
  const copy = cluster.fork();
  solveTasks(stepHostOf(copy), new Watch(copy, start), [task]);
  copy.advanceTo(copy.now + MINUTE_MS);
  return copy;
}

/** The part of a task's condition that holds where earlier work is missing, but would have to be worked for otherwise. */
function heldOnlyIn(task: Task, lazy: Watch, diligent: Watch, ofDiligent: Task): Condition | undefined {
  const others = [ofDiligent.until].flat();
  const own = [task.until].flat();
  // Another condition may demand that the same pods exist, or the command that deals with all there are.
  const isGuarded = ({ pods }: Condition): boolean =>
    (pods === 'all' && own.some(({ ran }) => ran !== undefined)) ||
    (pods !== undefined && own.some((one, i) => one.pods === pods && !lazy.holds(one) && diligent.holds(others[i])));
  return own.find((condition, i) => lazy.holds(condition) && !diligent.holds(others[i]) && !isGuarded(condition));
}

/** Takes a student who does no task through a stop. `diligent` has entered it with all tasks done. */
function ofSkipping(lazy: StepHost, stopData: StopData, diligent: SimulatedCluster, names: StopData['names']): Found[] {
  const own = enter(lazy, stopData).names;
  const { tasks = [], do: acts, intro = '' } = stopData.stop;
  if (acts) unlessStuck(() => play(lazy, { ...stopData, names: own }));
  return tasks.flatMap((task, i): Found[] => {
    const part = heldOnlyIn(filled(task, own), new Watch(lazy.cluster), new Watch(diligent), filled(task, names));
    const at = { path: `tasks[${i}].until`, about: task.text };
    if (part && !task.afterPrevious) return [{ kind: 'skipped', ...at, part: asWritten(part) }];
    const unnamed = unnamedWorkIn(filled(task, names), filled(intro, names), diligent, lazy.cluster);
    return unnamed === undefined ? [] : [{ kind: 'dependent', ...at, part: unnamed }];
  });
}

/** A stop that cannot be done without an earlier one's result. With `isStuck`, it cannot even be prepared in `lazy`. */
function ofBuildingOn(stop: Stop, diligent: SimulatedCluster, lazy: SimulatedCluster, isStuck: boolean): Found[] {
  const { name, tasks = [], goal } = stop;
  const part = missingWorkIn(stop, diligent, lazy);
  if (part === undefined) return [];
  const isLost = (task: Task, i: number): boolean => {
    const steps = tasks.slice(0, i + 1).flatMap(({ solution }) => solution);
    const passesIn = (cluster: SimulatedCluster): boolean => Boolean(passed(task, steps, { cluster, start: cluster }));
    return !passesIn(lazy) && passesIn(diligent);
  };
  return isStuck || goal || tasks.some(isLost) ? [{ kind: 'builds-on', path: 'name', about: name, part }] : [];
}
