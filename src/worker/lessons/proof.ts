import { createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadTerminal } from '../../engine/terminal.ts';
import { LessonError, type StopData, type StopRun } from '../../model/lessons/calls.ts';
import {
  type Control,
  filled,
  type Goal,
  type Lesson,
  type Names,
  type Stop,
  startOf,
} from '../../model/lessons/lesson.ts';
import { groundOf, type LessonHost, PATIENCE_MS, Performer } from './performer.ts';
import { enter, play, streakOf } from './stops.ts';
import { attempt } from './trial.ts';

/** A broken cluster has to stay broken for so long when nobody helps. */
const LEFT_ALONE_MS = 60_000;

/** Hears what came of each stop, and of each value of a control. */
export type Listener = (stop: Stop, stopRun: StopRun, value?: number) => void;

/** Lessons that begin alike begin with copies of one cluster. */
const fresh = new Map<string, SimulatedCluster>();
const KEPT_FRESH = 12;

/** Plays a lesson without a page, and says what is wrong: a stop that never comes, an answer that is not as it says. */
export function flawsOf(lesson: Lesson, seed = lesson.cluster?.seed ?? 1, hear: Listener = () => {}): string[] {
  loadTerminal();
  const options = { ...lesson.cluster, seed };
  const first = fresh.get(JSON.stringify(options)) ?? createCluster(options);
  if (fresh.size >= KEPT_FRESH) fresh.clear();
  fresh.set(JSON.stringify(options), first);
  const lessonHost = groundOf(first.fork());
  const { files = {} } = lesson;
  const flaws: string[] = [];
  let names: Names = {};
  for (const stop of lesson.stops) {
    try {
      names = enter(lessonHost, { stop, files, names }).names;
      flaws.push(...ofStop(lessonHost, { stop, files, names }, hear).map((flaw) => `${stop.name}: ${flaw}`));
    } catch (error) {
      if (error instanceof LessonError) return [...flaws, `${stop.name}: ${error.message}`];
      throw error;
    }
  }
  return flaws;
}

function ofStop(lessonHost: LessonHost, stopData: StopData, hear: Listener): string[] {
  const { stop } = stopData;
  const { control, goal } = stop;
  if (goal !== undefined) return ofGoal(lessonHost, stopData, goal);
  return (control === undefined ? [undefined] : valuesOf(control)).flatMap((value) => {
    const stopRun = value === undefined ? play(lessonHost, stopData) : attempt(lessonHost.cluster, stopData, value);
    hear(stop, stopRun, value);
    return value === control?.asked ? ofAnswers(stop, stopRun) : [];
  });
}

function valuesOf(control: Control): number[] {
  const { slider, choices = [], asked = startOf(control) } = control;
  return slider === undefined ? [...choices.keys()] : [...new Set([slider.from, asked, slider.to])];
}

const ofAnswers = ({ question }: Stop, { happened }: StopRun): string[] =>
  (question?.answers ?? []).flatMap(({ text, right = false }, i) => {
    if (happened[i] === right) return [];
    return right ? `the right answer "${text}" does not happen` : `the wrong answer "${text}" happens`;
  });

function ofGoal(lessonHost: LessonHost, stopData: StopData, goal: Goal): string[] {
  const performer = new Performer(lessonHost, filled(stopData.files, stopData.names));
  const isMetWithin = (ms: number): boolean => {
    for (const end = lessonHost.cluster.now + ms; lessonHost.cluster.now < end; performer.pass(1_000))
      if (streakOf(lessonHost.cluster, stopData).seconds >= goal.seconds) return true;
    return false;
  };
  if (isMetWithin(LEFT_ALONE_MS)) return ['the goal is met without a move'];
  performer.inTurn(filled(goal.solution, stopData.names), 'goal.solution', true);
  return isMetWithin(PATIENCE_MS) ? [] : ['the solution does not meet the goal'];
}
