/**
 * Marks a student's work. The cluster, its preparation and all conditions come from the teacher's lesson. Only the
 * answers, and what the page would have let the student do, come from the file.
 */

import { type Act, createCluster, nearestTick, type SimulatedCluster } from '../../engine/cluster.ts';
import { stringsIn } from '../../model/api/unvalidated.ts';
import { writeFileAct } from '../../model/laptop.ts';
import { unlessStuck } from '../../model/steps/setback.ts';
import { filled, type Names } from '../../model/steps/steps.ts';
import { type Allowance, USUAL_LIMIT, WorkLimitError, withinLimit } from '../../model/work.ts';
import { History } from '../../runs/history/history.ts';
import { runOf } from '../../runs/saving/run-of.ts';
import { type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Check, Grade, GradeQuestion, StopData } from '../format/calls.ts';
import { clusterOf } from '../format/cluster.ts';
import {
  choiceAt,
  type HandIn,
  isWorkedOn,
  itemsOf,
  type StopWork,
  type StudentInput,
  TOUCHES,
} from '../format/homework.ts';
import type { Lesson, Stop } from '../format/lesson.ts';
import { solutionsOf, studentFilesOf } from '../format/named-files.ts';
import { editedIn, filesAt } from '../format/stop-files.ts';
import type { TaskMark } from '../format/tasks.ts';
import { variablesOf } from '../format/variation.ts';
import { withoutSolutions } from '../homework/homework.ts';
import { streakOf } from '../mark/goals.ts';
import { exercisesOf, followInvariants, withFindingsOf } from '../mark/invariants.ts';
import { tickTasks } from '../mark/tasks.ts';
import { enter, play } from '../play/stops.ts';
import { checksOf } from './checks.ts';

/** About three hours of an ordinary cluster. A file that asks for more is marked as far as that. */
const MOST_MS = 3 * 3_600_000;
const MOST_MESSAGES = 600_000;
const MOST_INPUTS = 5_000;
const MOST_VERSIONS = 20;
/** A student may move on while the last command is still taking effect. */
const GRACE_MS = 60_000;
const CLOSE_LOOK_MS = 250;
const DONE_LOOK_MS = 60_000;

/** Right after an input things change quickly, and a condition may hold only for a moment. */
function lookEveryMs(sinceInputMs: number): number {
  if (sinceInputMs < 10_000) return 400;
  return sinceInputMs < 60_000 ? 2_000 : 10_000;
}

/**
 * A task counts if it is done in any version of the work. Only marking has a limit on its work: a run that is shown is
 * whole, because a student goes on from its end.
 */
export function gradeOf(question: GradeQuestion, allowance: Allowance = { limit: USUAL_LIMIT }): Grade {
  const { lesson, work, withRun } = question;
  const items = itemsOf(lesson);
  let grade = replayOf(question, allowance);
  if (withRun) return grade;
  const versions = (work.versions ?? []).slice(-MOST_VERSIONS).toReversed();
  // The page looks more often than a replay does, so it may have ticked off what held only for a moment.
  const tries = [
    ...versions.map((stops) => ({ stops, isClose: false })),
    ...[work.stops, ...versions].map((stops) => ({ stops, isClose: true })),
  ];
  for (const { stops, isClose } of tries) {
    const open = items
      .filter(({ kind, stop }, i) => kind !== 'question' && !grade.done[i] && stops[stop]?.inputs?.length)
      .flatMap(({ stop, label }) => (!isClose || work.ticks?.[label] === true ? stop : []));
    if (open.length === 0) continue;
    const shortened = { ...work, stops: stops.slice(0, Math.max(...open) + 1) };
    const before = replayOf({ lesson, work: shortened }, allowance, isClose ? open : []);
    const done = items.map(({ kind }, i) => grade.done[i] === true || (kind !== 'question' && before.done[i] === true));
    grade = { ...grade, done, checks: grade.checks.map((checks, i) => (done[i] ? undefined : checks)) };
    if (before.end?.why === 'too-much') break;
  }
  return grade;
}

function replayOf(
  { lesson, work, withRun }: GradeQuestion,
  allowance: Allowance,
  closeStops: readonly number[] = [],
): Grade {
  const seed = lesson.cluster?.seed ?? (lesson.vary === undefined ? 1 : work.seed);
  const options = { ...clusterOf(lesson), seed };
  const cluster = createCluster(options, work.names);
  let crashed: string | undefined;
  const onCrash = ({ address }: { readonly address: string }): void => {
    crashed ??= address;
  };
  const history = withRun ? new History(cluster, () => 0, onCrash) : undefined;
  const replay = new Replay(history ?? stepHostOf(cluster.outlive(onCrash)), closeStops);
  const play = (): Grade['end'] => replay.lesson(lesson, work, variablesOf(lesson, seed));
  let end: Grade['end'];
  try {
    end = withRun ? play() : withinLimit(allowance, play);
  } catch (error) {
    if (!(error instanceof WorkLimitError)) throw error;
    end = { stop: replay.index, why: 'too-much' };
  }
  const { visits, ignored } = replay;
  const done = itemsOf(lesson).map(({ kind, stop, mark }) => {
    if (kind === 'question')
      return lesson.stops[stop]?.question?.answers[choiceAt(work, stop).answer ?? -1]?.right === true;
    return replay.markers[stop]?.marks[mark]?.isDone === true;
  });
  const checks = itemsOf(lesson).map(({ stop, mark }) => replay.markers[stop]?.checks[mark]);
  const unknown = end ? [] : namesNotMade(replay.host.cluster, work);
  return { done, checks, ignored, unknown, crashed, end, visits, run: history && runOf(history, options) };
}

/** The generated names in the student's commands that the replay has given to nothing. */
function namesNotMade(cluster: SimulatedCluster, { names, stops }: HandIn): string[] {
  const typed = stringsIn(stops).join('\n');
  const made = new Set<string>();
  for (let choice = cluster.kernel.choices.last; choice; choice = choice.previous) made.add(choice.key);
  return Object.entries(names)
    .flatMap(([key, suffixes]) =>
      made.has(key) ? [] : Object.values(suffixes).map((suffix) => key.replace(/.*\//, '') + suffix),
    )
    .filter((name) => typed.includes(name));
}

class Replay {
  readonly host: StepHost;
  readonly visits: Grade['visits'][number][] = [];
  /** By stop. They keep what was done, wherever the replay ends. */
  readonly markers: Marker[] = [];
  /** Of the present stop. */
  index = 0;
  ignored = 0;
  private inputs = 0;
  private workedMs = 0;
  private messages = 0;
  private hasOpenWork = false;
  /** The stops that are looked at more often than the page does. */
  private readonly closeStops: readonly number[];

  constructor(host: StepHost, closeStops: readonly number[]) {
    this.closeStops = closeStops;
    this.host = host;
  }

  private get isTooLong(): boolean {
    return this.workedMs > MOST_MS || this.messages > MOST_MESSAGES || this.inputs > MOST_INPUTS;
  }

  /** Plays the stops that the student has come to, and says where that has ended early. */
  lesson(lesson: Lesson, work: HandIn, variables: Names): Grade['end'] {
    const { visits } = this;
    const files = studentFilesOf(lesson);
    for (const [index, stop] of lesson.stops.slice(0, work.stops.length).entries()) {
      this.index = index;
      const known = { stop, files: filesAt({ ...lesson, files }, index), names: visits.at(-1)?.names ?? variables };
      const entry = unlessStuck(() => enter(this.host, { ...known, stop: withoutSolutions(stop) }));
      if (entry === undefined) return { stop: index, why: 'stuck' };
      const own = work.stops[index] as StopWork;
      visits.push({ ...entry, ...this.stop({ ...known, names: entry.names }, own, index + 1 < work.stops.length) });
      if (this.isTooLong) return { stop: index, why: 'too-long' };
    }
    return undefined;
  }

  /** `isLeft`: the student went on to the next stop, so its actions count as started, whatever the file says. */
  private stop(stopData: StopData, work: StopWork, isLeft: boolean): Partial<Grade['visits'][number]> {
    const { stop } = stopData;
    if (isWorkedOn(stop)) return { marks: this.work(stopData, work) };
    this.ignored += work.inputs?.length ?? 0;
    if (!(isLeft || work.isPlayed) || (stop.do ?? stop.until) === undefined) return {};
    // As on the page, a stop that would not end in the student's cluster is not begun.
    const isSure = this.inputs === 0 && !this.hasOpenWork;
    if (!isSure && unlessStuck(() => play(stepHostOf(this.host.cluster.fork()), stopData)) === undefined) return {};
    return { stopRun: unlessStuck(() => play(this.host, stopData)) };
  }

  private work(stopData: StopData, { inputs = [], ms = 0 }: StopWork): readonly TaskMark[] {
    const { host } = this;
    const start = host.cluster.fork();
    const marker = new Marker(stopData, start);
    followInvariants(new Watch(host.cluster, start), exercisesOf(stopData));
    this.markers[this.index] = marker;
    const since = host.cluster.now;
    const given = host.cluster.faults.map(({ id }) => id);
    const isClose = this.closeStops.includes(this.index);
    let lastInput = since;
    const passTo = (target: number): void => {
      while (host.cluster.now < target && !this.isTooLong) {
        const { now } = host.cluster;
        const whileOpen = isClose ? CLOSE_LOOK_MS : lookEveryMs(now - lastInput);
        const step = marker.isDone ? DONE_LOOK_MS : whileOpen;
        host.advanceTo(Math.min(target, now + step), () => ++this.messages > MOST_MESSAGES);
        this.workedMs += host.cluster.now - now;
        marker.look(host.cluster, isClose || host.cluster.now >= target);
      }
    };
    for (const input of inputs) {
      const act = 'touch' in input ? touchOf(input.touch, stopData.stop, given) : actOf(input, stopData.stop);
      if (act === undefined) this.ignored++;
      else {
        passTo(nearestTick(since + input.ms));
        if (this.isTooLong) break;
        host.input(act, () => {});
        this.inputs++;
        lastInput = host.cluster.now;
      }
    }
    passTo(nearestTick(since + ms));
    if (!marker.isDone && !this.isTooLong && inputs.length > 0) {
      const copy = withFindingsOf(host.cluster);
      let messages = 0;
      while (copy.now < lastInput + GRACE_MS && !marker.isDone && messages < MOST_MESSAGES / 10) {
        copy.advanceTo(copy.now + 2_000, () => ++messages >= MOST_MESSAGES / 10);
        marker.look(copy, copy.now >= lastInput + GRACE_MS);
      }
    }
    marker.explain(host.cluster);
    this.hasOpenWork ||= !marker.isDone;
    return marker.marks;
  }
}

/** Conditions that are tried in a copy cost a hundred times as much, so between inputs they are tried this seldom. */
const COPY_EVERY_MS = 20_000;

/** The marks of a stop's tasks, or one for its goal. What was done once stays done, as on the page. */
class Marker {
  marks: readonly TaskMark[];
  /** For each mark that is not done in the end. */
  checks: Grade['checks'] = [];
  private readonly stopData: StopData;
  private readonly start: SimulatedCluster;
  private watch?: Watch;
  private goalSeenAt = Number.NEGATIVE_INFINITY;

  constructor(stopData: StopData, start: SimulatedCluster) {
    this.stopData = stopData;
    this.start = start;
    this.marks = (stopData.stop.tasks ?? [stopData.stop.goal]).map(() => ({ isDone: false }));
  }

  get isDone(): boolean {
    return this.marks.every(({ isDone }) => isDone);
  }

  look(cluster: SimulatedCluster, isThorough: boolean): void {
    if (this.isDone) return;
    const { stop, names } = this.stopData;
    if (this.watch?.cluster !== cluster) this.watch = new Watch(cluster, this.start);
    this.watch.retryMs = isThorough ? 0 : COPY_EVERY_MS;
    if (stop.tasks === undefined) this.lookAtGoal(cluster, isThorough);
    else this.marks = tickTasks(this.watch, filled(stop.tasks, names), this.marks);
  }

  /** Says what is missing in the cluster that was looked at last, or in this one. */
  explain(cluster: SimulatedCluster): void {
    if (this.isDone) return;
    const { tasks, goal } = filled(this.stopData.stop, this.stopData.names);
    const watch = this.watch ?? new Watch(cluster, this.start);
    const asked = tasks?.map(({ until }) => until) ?? [[goal?.until ?? [], goal?.also ?? []].flat()];
    this.checks = asked.map((conditions, i): Check[] | undefined =>
      this.marks[i]?.isDone ? undefined : checksOf(watch, conditions, this.marks[i]?.failure),
    );
  }

  /** A goal has to last for seconds, so it is not missed by looking less often. */
  private lookAtGoal(cluster: SimulatedCluster, isThorough: boolean): void {
    const everyMs = this.stopData.stop.goal?.until === undefined ? 2_000 : COPY_EVERY_MS;
    if (!isThorough && cluster.now < this.goalSeenAt + everyMs) return;
    this.goalSeenAt = cluster.now;
    const { isMet, failure } = streakOf(cluster, this.stopData, this.start);
    this.marks = [{ isDone: isMet, ...(failure && { failure }) }];
  }
}

/** The use of a picture's control. The faults that the lesson has `given` are ended that way only if its solution does so. */
function touchOf(act: Act, stop: Stop, given: readonly string[]): Act | undefined {
  if (!stop.touch || !TOUCHES.includes(act?.act)) return undefined;
  if (act.act !== 'heal' || (act.id !== undefined && !given.includes(act.id))) return act;
  // The student's own page has no solutions.
  const steps = solutionsOf(stop);
  return steps.length === 0 || steps.some((step) => typeof step === 'object' && 'heal' in step) ? act : undefined;
}

/** The act for an input, if the page offers it at this stop. */
function actOf(input: Exclude<StudentInput, { touch: Act }>, stop: Stop): Act | undefined {
  const isText = (value: unknown): value is string => typeof value === 'string';
  if ('save' in input)
    return editedIn(stop).includes(input.save) && isText(input.text) ? writeFileAct(input.save, input.text) : undefined;
  const { terminal } = input;
  if (!isText(terminal) || !/^\d{1,3}$/.test(terminal)) return undefined;
  if ('type' in input) return isText(input.type) ? { act: 'type', terminal, text: input.type } : undefined;
  if ('leaveEditor' in input)
    return { act: 'leaveEditor', terminal, ...(isText(input.leaveEditor) && { text: input.leaveEditor }) };
  const { download: text, status, url } = input;
  if (!isText(text) || !Number.isInteger(status)) return undefined;
  return { act: 'download', terminal, status, text, ...(isText(url) && { url }) };
}
