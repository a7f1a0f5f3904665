// @module-tag slow

import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import type { Step } from '../../model/steps/steps.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import { filesAt } from '../format/stop-files.ts';
import { markTasks } from '../mark/tasks.ts';
import { playAttempt } from '../mark/test-attempt.ts';
import { enter } from '../play/stops.ts';
import { clusterFor } from '../prove/proof.ts';

loadAllParts();

/** The steps of a learner's mistake, and a part of the hint that has to name it. */
type Mistake = readonly [steps: readonly Step[], hint: string];

const BUILD = 'docker build -t hello:1 .';
const shipping = (tag: number): string[] => [`docker build -t hello:${tag} .`, `kind load docker-image hello:${tag}`];
const RELEASE = 'kubectl set image deployment/hello app=hello:3';

const MISTAKES: Readonly<Record<string, Readonly<Record<string, readonly Mistake[]>>>> = {
  'code-to-pod': {
    'Pack it into an image': [
      [[BUILD], 'your code is not in it'],
      [['docker build -t hello .'], 'needs the name'],
    ],
    'Try it on your laptop': [[['docker run -d --name hello hello:1'], 'Nothing answers']],
    'Bring the image to the nodes': [[['kubectl describe pods', 'kubectl delete pods --all'], 'the same problem']],
  },
  'change-to-rollout': {
    'The same tag again': [[['kind load docker-image hello:1'], 'does not answer']],
    'One name, two apps': [[['kubectl delete pods --all'], 'nothing to compare']],
    'A tag of its own': [
      [shipping(1), 'overwritten'],
      [['docker tag hello:1 hello:2', 'kind load docker-image hello:2'], 'does not answer'],
    ],
    'The whole way': [
      [['docker build -t hello:3 .', RELEASE], 'do not have that image'],
      [[...shipping(3), RELEASE, 'kubectl rollout status deployment hello'], 'without the new greeting'],
    ],
  },
};

it.each(sampleInCi(Object.keys(MISTAKES), 1))('%s names the usual mistakes with images', { timeout: 300_000 }, (id) => {
  const lesson = lessonAt(`src/lessons/course/advanced/${id}.yaml`);
  let cluster = clusterFor(lesson, 1);
  expect(lesson.stops.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(MISTAKES[id] ?? {})));
  for (const [index, stop] of lesson.stops.entries()) {
    const { tasks = [] } = stop;
    const stopData = { stop, files: filesAt(lesson, index), names: {} };
    enter(stepHostOf(cluster), stopData);
    for (const [steps, hint] of MISTAKES[id]?.[stop.name] ?? []) {
      const { passes, cluster: after, marks: ticks } = playAttempt(cluster, stopData, steps, 6_000);
      const marks = markTasks(new Watch(after, cluster), tasks, ticks);
      const hints = marks.map((mark, i) => tasks[i]?.hints?.[mark.hint ?? -1]?.text);
      expect.soft([passes, hints.join(' ')], steps.join('; ')).toEqual([false, expect.stringContaining(hint)]);
    }
    const solution = tasks.flatMap((task) => task.solution);
    const solved = playAttempt(cluster, stopData, solution);
    expect(solved.marks, stop.name).toMatchObject(tasks.map(() => ({ isDone: true })));
    cluster = solved.cluster;
  }
});
