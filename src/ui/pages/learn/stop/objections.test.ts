// @module-tag slow

/** Spoils the solutions of the built-in lessons in one place each, and checks that the feedback is about that place. */
import { expect, it } from 'vitest';
import { lessonAt } from '../../../../../scripts/texts/lesson-files.ts';
import type { SimulatedCluster } from '../../../../engine/cluster.ts';
import { sampleInCi } from '../../../../engine/testing/effort.ts';
import { COURSE } from '../../../../lessons/course/course.ts';
import type { StopData } from '../../../../lessons/format/calls.ts';
import type { Stop, Task } from '../../../../lessons/format/lesson.ts';
import { filesAt } from '../../../../lessons/format/stop-files.ts';
import { variablesOf } from '../../../../lessons/format/variation.ts';
import { streakOf } from '../../../../lessons/mark/goals.ts';
import { shortfallOfTask } from '../../../../lessons/mark/shortfalls.ts';
import { markTasks, solveTasks } from '../../../../lessons/mark/tasks.ts';
import { begun, enter, rehearse } from '../../../../lessons/play/stops.ts';
import { clusterFor } from '../../../../lessons/prove/proof.ts';
import { withTexts } from '../../../../lessons/review/wrong-work.ts';
import { SetbackError } from '../../../../model/steps/setback.ts';
import { filled, type Step } from '../../../../model/steps/steps.ts';
import { type Performer, performerInCopy, stepHostOf } from '../../../../runs/steps/performer.ts';
import { Watch } from '../../../../runs/steps/watch.ts';
import { adviceOn } from './advice.ts';

const PATHS = (['basics', 'advanced'] as const).flatMap((group) => COURSE[group].map((name) => `${group}/${name}`));

/** What a slip replaces, with what, and what feedback about it has to contain. */
const SLIPS: Readonly<Record<string, readonly [right: RegExp, wrong: string, said: RegExp]>> = {
  typo: [/(?<=image[=:] ?|set image .*=)orrery\//, 'orery/', /cannot start, because `orery/],
  image: [/(?<=--image=|image: |set image .*=)orrery\/shop:[\d.]+/, 'httpd:2.4', /httpd/],
  name: [
    /(?<=kubectl (?:run|create (?:deployment|configmap|job|cronjob|ingress|role|namespace|secret generic)) )(?=[a-z])/,
    'my',
    /`my/,
  ],
  namespace: [
    /^kubectl (?=run |create (?:deployment|configmap|job|cronjob|secret) )(?!.* -n )/,
    'kubectl -n kube-public ',
    /kube-public/,
  ],
  port: [/(?<=--(?:target-)?port=|\b(?:targetP|p)ort: )\d+/, '8123', /8123/],
  count: [/(?<=--replicas=|\breplicas: )\d+/, '7', /7 replicas/],
};

function after(
  start: SimulatedCluster,
  from: SimulatedCluster,
  { files, names }: StopData,
  steps: readonly Step[],
): Performer {
  const performer = performerInCopy(from, start, filled(files, names));
  performer.keepsFiles = true;
  try {
    performer.inTurn(steps, 'slip');
  } catch (error) {
    if (!(error instanceof SetbackError)) throw error;
  }
  performer.pass(20_000);
  return performer;
}

interface Advised {
  readonly where: string;
  readonly slip: string;
  readonly text: string;
  /** It is the lesson's own hint. */
  readonly isHint: boolean;
}

/** Plays a lesson, and tries each slip in a copy before each task. */
function adviceOnSlips(path: string): Advised[] {
  const lesson = lessonAt(path);
  const host = stepHostOf(clusterFor(lesson));
  const found: Advised[] = [];
  let names = variablesOf(lesson);
  for (const [i, stop] of lesson.stops.entries()) {
    const files = filesAt(lesson, i);
    names = enter(host, { stop, files, names }).names;
    const stopData = { stop, files, names };
    if (!stop.tasks) {
      const { end } = rehearse(host, stopData);
      begun(host, stopData);
      host.cluster.advanceTo(end);
      continue;
    }
    const tasks = filled(stop.tasks, names);
    const start = host.cluster.fork();
    solveTasks(host, new Watch(host.cluster, start), tasks, [], (k, marks) => {
      const task = tasks[k] as Task;
      const solved = after(start, host.cluster, stopData, task.solution).watch;
      const unfair = markTasks(solved, tasks, marks)[k]?.isDone
        ? undefined
        : shortfallOfTask(solved, task.until, stopData);
      if (unfair)
        found.push({ where: `${stop.name}, task ${k + 1}`, slip: 'none', text: JSON.stringify(unfair), isHint: false });
      for (const [slip, [right, wrong]] of Object.entries(SLIPS)) {
        const steps = task.solution.map((step) => withTexts(step, (text) => text.replace(right, wrong)));
        if (JSON.stringify(steps) === JSON.stringify(task.solution)) continue;
        const { watch, terminal } = after(start, host.cluster, stopData, steps);
        const mark = markTasks(watch, tasks, marks)[k];
        if (mark?.isDone || mark?.failure || watch.cluster.terminal(terminal).status !== 0) continue;
        const shortfall = shortfallOfTask(watch, task.until, stopData);
        const { text = '' } = adviceOn(task, mark, { shortfall }, {});
        const isHint = task.hints?.some((hint) => hint.text === text) === true;
        found.push({ where: `${stop.name}, task ${k + 1}`, slip, text, isHint });
      }
    });
  }
  return found;
}

it.each(sampleInCi(PATHS, 1))(
  'a slip in a task of %s is named',
  (path) => {
    const all = adviceOnSlips(`src/lessons/course/${path}.yaml`);
    // Otherwise a hint may answer in its own words, and a task that tests only the outcome may have nothing to say.
    const isGenerated = ({ slip, text, isHint }: Advised): boolean => slip === 'typo' || (text !== '' && !isHint);
    expect(all.filter((one) => isGenerated(one) && !SLIPS[one.slip]?.[2].test(one.text))).toEqual([]);
  },
  120_000,
);

it.each([
  [
    'friday-release',
    'kubectl set image deployment/$app $program=httpd:2.4',
    { why: 'image', found: 'httpd:2.4' },
    true,
  ],
  ['friday-release', 'kubectl scale deployment $app --replicas=2', { why: 'replicas', found: '2' }, true],
  ['up-and-down', 'kubectl scale deployment $app --replicas=1', { why: 'replicas', found: '1' }, true],
  [
    'exit-137',
    'kubectl set resources deployment $app -n $ns --limits=memory=2Gi',
    { field: 'limits.memory', found: '2Gi' },
    undefined,
  ],
])('the goal of %s objects to %s', (name, slip, shortfall, isAside) => {
  const lesson = lessonAt(`src/lessons/course/challenges/${name}.yaml`);
  const host = stepHostOf(clusterFor(lesson));
  const given = { stop: lesson.stops[0] as Stop, files: lesson.files ?? {}, names: variablesOf(lesson) };
  const stopData = { ...given, names: enter(host, given).names };
  const steps = filled([...(given.stop.goal?.solution ?? []), slip], stopData.names);
  const performer = after(host.cluster, host.cluster, stopData, steps);
  performer.pass(20_000);
  const streak = streakOf(performer.watch.cluster, stopData, host.cluster);
  expect(streak).toMatchObject({ lacksRest: true, shortfall });
  expect(streak.isAside).toBe(isAside);
});
