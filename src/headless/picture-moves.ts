/** Finds out how a lesson's tasks are done with the controls of its pictures, by trying them in copies of the cluster. */

import { createCluster, type SimulatedCluster } from '../engine/cluster.ts';
import { loadAllParts } from '../engine/parts.ts';
import { clusterOf } from '../lessons/format/cluster.ts';
import { controlsOf, type Lesson, shownAt, type Task, viewAt } from '../lessons/format/lesson.ts';
import { filesAt } from '../lessons/format/stop-files.ts';
import { besideTask, narrowingAt } from '../lessons/format/stop-picture.ts';
import { isForPicture, type TaskMark } from '../lessons/format/tasks.ts';
import { variablesOf } from '../lessons/format/variation.ts';
import { solveTasks, tickTasks } from '../lessons/mark/tasks.ts';
import { enter, play } from '../lessons/play/stops.ts';
import { SetbackError } from '../model/steps/setback.ts';
import { filled } from '../model/steps/steps.ts';
import { isLessonMap } from '../model/view-addresses.ts';
import { Performer, stepHostOf } from '../runs/steps/performer.ts';
import { Watch } from '../runs/steps/watch.ts';
import type { Box } from '../scene/kit/scene.ts';
import { commandOf, doing, scale } from '../scene/kit/sheet/acts.ts';
import { illustration } from '../scene/kit/staging.ts';
import { loadView } from '../scene/views.ts';
import { answered, type WatchedCluster, watchCluster } from './scene.ts';

/** One use of a control. */
export interface Move {
  /** A pod's name differs from run to run, so its id is `Pod/`, and `nth` says which. */
  readonly id: string;
  readonly nth: number;
  /** What is typed, or the value to which it is dragged, with the place of that among its stops. */
  readonly value?: string;
  readonly stop?: number;
}

export interface StopMoves {
  readonly stop: number;
  /** For each task: its moves, `elsewhere` if it is not meant for the picture, or `unsolved`. */
  readonly tasks: readonly (readonly Move[] | 'elsewhere' | 'unsolved')[];
}

const ROOM = { width: 780, height: 440 };
const BETWEEN_MOVES_MS = 3_000;
/** A reader waits this long for a button that went away when they pressed it. */
const COMES_BACK_MS = 30_000;
/** All tries get the short time before any gets the long one. */
const PATIENCES_MS = [30_000, 420_000];
const MOST_PRESSES = 4;

type Draw = (watched: WatchedCluster, choices: Readonly<Record<string, string>>) => readonly Box[];

export async function movesOf(lesson: Lesson, seed = 1): Promise<StopMoves[]> {
  loadAllParts();
  const host = stepHostOf(createCluster({ ...clusterOf(lesson), seed }));
  const found: StopMoves[] = [];
  let names = variablesOf(lesson, seed);
  for (const [i, stop] of lesson.stops.slice(0, lesson.stops.findLastIndex(({ touch }) => touch) + 1).entries()) {
    const files = filesAt(lesson, i);
    const entry = enter(host, { stop, files, names });
    names = entry.names;
    const tasks = filled(stop.tasks ?? [], names);
    if (stop.touch && stop.tasks) {
      const address = filled(viewAt(lesson, i) ?? '', names);
      const view = await loadView(address);
      const staging = (isLessonMap(address) ? besideTask : illustration)(controlsOf(stop));
      const narrow = narrowingAt(lesson, i, entry);
      const draw: Draw = ({ cluster, state }, choices) => {
        cluster.publish();
        const focus = { staging, choices: { ...stop.choices, ...choices }, only: shownAt(lesson, i), isLive: true };
        return answered(view, { cluster, state: narrow?.(state) ?? state }, focus, ROOM).boxes;
      };
      found.push({ stop: i, tasks: solve(host.cluster, tasks, draw, (task) => isForPicture(stop, task)) });
    }
    if (stop.tasks) solveTasks(host, new Watch(host.cluster), tasks);
    else if (!stop.control) play(host, { stop, files, names });
  }
  return found;
}

function solve(start: SimulatedCluster, tasks: readonly Task[], draw: Draw, isMeant: (task: Task) => boolean) {
  let cluster = start.fork();
  return tasks.map((task, i): StopMoves['tasks'][number] => {
    const done: TaskMark[] = tasks.slice(0, i).map(() => ({ isDone: true }));
    const sofar = tasks.slice(0, i + 1);
    const tries = isMeant(task) ? triesOf(draw(watchCluster(cluster.fork()), {}), task) : [];
    for (const patience of PATIENCES_MS)
      for (const moves of tries) {
        const copy = watchCluster(cluster.fork());
        const performer = new Performer(stepHostOf(copy.cluster), {}, new Watch(copy.cluster, start));
        const isDone = (): boolean => tickTasks(performer.watch, sofar, done)[i]?.isDone === true;
        if (!make(moves, performer, (choices) => draw(copy, choices)) || !performer.pass(patience, isDone)) continue;
        cluster = copy.cluster;
        return moves;
      }
    solveTasks(stepHostOf(cluster), new Watch(cluster, start), sofar, done);
    return isMeant(task) ? 'unsolved' : 'elsewhere';
  });
}

const idOf = ({ id }: Box): string => (id.startsWith('Pod/') ? 'Pod/' : id);

/** Each control by itself, each button several times, and each pair of buttons. A field gets what the task has as code. */
function triesOf(boxes: readonly Box[], { text }: Task): Move[][] {
  const controls = boxes.filter(({ action }) => action !== undefined && action.do !== 'open');
  const singles = controls.flatMap((box, i): Move[] => {
    const move = { id: idOf(box), nth: controls.slice(0, i).filter((one) => idOf(one) === idOf(box)).length };
    if (box.action?.do === 'drag') return box.action.stops.map(({ value }, stop) => ({ ...move, value, stop }));
    if (box.action?.do !== 'type') return [move];
    return text.split('`').flatMap((value, k) => (k % 2 === 1 ? { ...move, value } : []));
  });
  const presses = singles.filter(({ value }) => value === undefined);
  const repeats = Array.from({ length: MOST_PRESSES - 1 }, (_, i) => presses.map((one) => Array(i + 2).fill(one)));
  const pairs = presses.flatMap((one) => presses.flatMap((other) => (one === other ? [] : [[one, other]])));
  return [...singles.map((one) => [one]), ...repeats.flat(), ...pairs];
}

/** Makes the moves as the page would, and says whether they could be made. */
function make(
  moves: readonly Move[],
  performer: Performer,
  draw: (choices: Readonly<Record<string, string>>) => readonly Box[],
): boolean {
  let choices: Readonly<Record<string, string>> = {};
  for (const [i, { id, nth, value }] of moves.entries()) {
    if (i > 0) performer.pass(BETWEEN_MOVES_MS);
    const find = (): Box['action'] =>
      draw(value === undefined ? choices : { ...choices, [id]: value }).filter(
        (box) => box.action !== undefined && idOf(box) === id,
      )[nth]?.action;
    let found = find();
    if (found === undefined && moves[i - 1]?.id === id) {
      performer.pass(COMES_BACK_MS);
      found = find();
    }
    const action = found?.do === 'scale' ? doing(scale(found.key, found.replicas + found.by)) : found;
    if (action?.do === 'choose') choices = { ...choices, [action.name]: action.value };
    else if (action === undefined || !('acts' in action)) return false;
    else {
      const { acts, command } = action;
      choices = { ...choices, ...action.choices };
      try {
        performer.together(command && acts.every(commandOf) ? [command] : acts.map((act) => ({ act })), 'touch');
      } catch (error) {
        if (error instanceof SetbackError) return false;
        throw error;
      }
    }
  }
  return true;
}
