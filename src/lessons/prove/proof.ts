import type { SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { type Setback, SetbackError } from '../../model/steps/setback.ts';
import { filled, type Names } from '../../model/steps/steps.ts';
import { withoutCost } from '../../model/work.ts';
import { freshCluster } from '../../runs/steps/fresh-cluster.ts';
import { type StepHost, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Entry, StopData, StopRun } from '../format/calls.ts';
import { clusterOf } from '../format/cluster.ts';
import { type Control, type Lesson, type Stop, startOf } from '../format/lesson.ts';
import { filesAt } from '../format/stop-files.ts';
import { variablesOf } from '../format/variation.ts';
import { flawsOfTasks } from '../mark/tasks.ts';
import { enter, play, stopRunOf } from '../play/stops.ts';
import { attempt } from '../play/trial.ts';
import { flawsOfExam } from './exam-proof.ts';
import type { Flaw } from './flaw.ts';
import { flawsOfGoal } from './goal-proof.ts';
import { flawsOfOutage } from './outage-proof.ts';
import { checkSentences } from './sentence-proof.ts';

/** Hears what came of each stop, and of each value of a control. */
export type Listener = (stop: Stop, stopRun: StopRun, value?: number) => void;

/** Looks at a lesson while it is played, and changes nothing. Its work does not count as the lesson's. */
export interface Observer {
  /** After each message, and whenever time stands still. */
  onTime?(): void;
  /** A stop has been entered. */
  onStop?(index: number, stopData: StopData, entry: Entry): StopObserver;
}

export interface StopObserver {
  /** Between two tasks. */
  onNextTask?(): void;
  /** What came of the stop's actions, or of a value of its control. */
  onRun?(stopRun: StopRun, value?: number): void;
  onEnd?(): void;
}

const KEPT_FRESH = 12;

/** Plays a lesson without a page, and says what is wrong: a stop that never comes, an answer that is not as it says. */
export const flawsOf = (lesson: Lesson, seed?: number, hear?: Listener): Flaw[] =>
  flawsInPlay(lesson, clusterFor(lesson, seed), hear ? [listening(hear)] : []);

export const listening = (hear: Listener): Observer => ({
  onStop: (_, { stop }) => ({ onRun: (stopRun, value) => hear(stop, stopRun, value) }),
});

/** The cluster in which a lesson begins. */
export function clusterFor(lesson: Lesson, seed = lesson.cluster?.seed ?? 1): SimulatedCluster {
  loadAllParts();
  return freshCluster({ ...clusterOf(lesson), seed }, KEPT_FRESH);
}

/** As `flawsOf`, in a cluster from `clusterFor`. What observers find means something only if there are no flaws. */
export function flawsInPlay(lesson: Lesson, cluster: SimulatedCluster, observers: readonly Observer[]): Flaw[] {
  const host = observedHostOf(cluster, observers);
  const flaws: Flaw[] = [];
  let names: Names = variablesOf(lesson, cluster.options.seed ?? 1);
  for (const [i, stop] of lesson.stops.entries()) {
    const files = filesAt(lesson, i);
    const here = ([path, what]: Flaw): Flaw => [`stops[${i}].${path}`, what];
    try {
      const entry = enter(host, { stop, files, names });
      names = entry.names;
      const stopData = { stop, files, names };
      const observer = allAt(observers, i, stopData, entry);
      const ofSentences = checkSentences(cluster, stopData);
      flaws.push(...ofStop(host, stopData, observer).map(here));
      flaws.push(...ofSentences().map(here));
      observer.onEnd();
    } catch (error) {
      if (error instanceof SetbackError) return [...flaws, here(ofSetback(error.setback))];
      throw error;
    }
  }
  return flaws;
}

function observedHostOf(cluster: SimulatedCluster, observers: readonly Observer[]): StepHost {
  const host = stepHostOf(cluster);
  if (!observers.some(({ onTime }) => onTime)) return host;
  const tell = (): void => tellEach(observers, (one) => one.onTime?.());
  return {
    ...host,
    advanceTo(target, stop) {
      host.advanceTo(target, (message) => {
        tell();
        return stop?.(message) ?? false;
      });
      tell();
    },
  };
}

/** Tells the observers that a stop has been entered, and returns one that speaks for them all. */
function allAt(
  observers: readonly Observer[],
  index: number,
  stopData: StopData,
  entry: Entry,
): Required<StopObserver> {
  const all = withoutCost(() => observers.flatMap((one) => one.onStop?.(index, stopData, entry) ?? []));
  return {
    onNextTask: () => tellEach(all, (one) => one.onNextTask?.()),
    onRun: (stopRun, value) => tellEach(all, (one) => one.onRun?.(stopRun, value)),
    onEnd: () => tellEach(all, (one) => one.onEnd?.()),
  };
}

const tellEach = <One>(all: readonly One[], tell: (one: One) => void): void => withoutCost(() => all.forEach(tell));

function ofStop(host: StepHost, stopData: StopData, { onNextTask, onRun }: Required<StopObserver>): Flaw[] {
  const { stop } = stopData;
  const { control, goal } = stop;
  if (stop.tasks !== undefined) {
    const watch = new Watch(host.cluster);
    const flaws = flawsOfTasks(host, stopData, onNextTask);
    return flaws.length > 0 ? flaws : ofAnswers(stop, stopRunOf(watch, filled(stop, stopData.names)));
  }
  if (stop.exam !== undefined) return flawsOfExam(host, stopData);
  if (stop.outage !== undefined) return flawsOfOutage(host, stopData, onRun);
  if (goal !== undefined) return flawsOfGoal(host, stopData);
  return (control === undefined ? [undefined] : valuesOf(control)).flatMap((value) => {
    const stopRun = value === undefined ? play(host, stopData) : attempt(host.cluster, stopData, value);
    onRun(stopRun, value);
    return value === control?.asked ? ofAnswers(stop, stopRun) : [];
  });
}

function valuesOf(control: Control): number[] {
  const { slider, choices = [], asked = startOf(control) } = control;
  return slider === undefined ? [...choices.keys()] : [...new Set([slider.from, asked, slider.to])];
}

const ofAnswers = ({ question }: Stop, { happened }: StopRun): Flaw[] =>
  (question?.answers ?? []).flatMap(({ text, right = false }, i): Flaw[] => {
    if (happened[i] === right) return [];
    const what = right ? `The right answer "${text}" does not happen.` : `The wrong answer "${text}" happens.`;
    return [[`question.answers[${i}].happens`, `${what} Change its "happens", or which answer is right.`]];
  });

export function ofSetback({ why, path, what, found, instead }: Setback): Flaw {
  if (why === 'refused') return [path, `The cluster refuses this: ${[what, instead].filter(Boolean).join(' ')}`];
  if (why === 'not-found')
    return [path, `Nothing in the cluster matches ${what}. Create it earlier, or change the condition.`];
  if (found === undefined)
    return [path, `This command never ends: ${what}. End it with "timeout", or use one that ends.`];
  return [
    path,
    `${what} does not happen within 15 simulated minutes: the count ends at ${found}. ${instead ?? 'Change the condition, or the actions before it.'}`,
  ];
}
