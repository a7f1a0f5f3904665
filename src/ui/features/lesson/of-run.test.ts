import { expect, it } from 'vitest';
import { lessonOf } from '../../../lessons/test-example.ts';
import { flawsOf } from '../../../worker/lessons/proof.ts';
import { Player } from '../../../worker/runs/test-runs.ts';
import { lessonOfRun } from './of-run.ts';

it('a lesson that is made of a run keeps its pods apart, with any seed', () => {
  const player = new Player({ seed: 7, workers: 2 });
  player.type('kubectl create deployment shop --image=nginx:1.27 --replicas=3', 25_000);
  const [a, b] = player.cluster.list('Pod', 'default').map(({ metadata }) => metadata.name);
  for (const line of [`label pod ${a} keep=me`, `delete pod ${b}`, `get pod ${a} --show-labels`])
    player.type(`kubectl ${line}`);
  const run = player.save();
  const lesson = lessonOf(JSON.stringify(lessonOfRun(run, { told: [], marks: run.inputs })));
  expect(lesson.stops.slice(1).flatMap((stop) => stop.do)).toEqual([
    'kubectl label pod $pod1 keep=me',
    'kubectl delete pod $pod2',
    'kubectl get pod $pod1 --show-labels',
  ]);
  for (const seed of [7, 8]) {
    const last: (string | undefined)[] = [];
    expect(flawsOf(lesson, seed, (_, { printed }) => last.push(printed.at(-1)?.text))).toEqual([]);
    expect(last.slice(2)).toEqual([expect.stringMatching(/ deleted/), expect.stringMatching(/Running.*keep=me/)]);
  }
});
