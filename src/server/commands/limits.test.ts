// @module-tag slow

/** The limits are lowered here, so that the jobs pass them quickly. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { Student } from '../../lessons/grade/test-student.ts';
import { COMPLETE_EXAMPLE, lessonOf } from '../../lessons/homework/test-example.ts';
import { flawsOf } from '../../lessons/prove/proof.ts';
import { workDone } from '../../model/work.ts';
import { run as check } from './check.ts';
import { run as grade } from './grade.ts';
import { run as render } from './render.ts';
import { folderWith, printedBy } from './test-command.ts';

const scaled = (replicas: number): string => `kubectl create deployment web --image=nginx:1.27 --replicas=${replicas}`;
const lessonWith = (command: string, cluster = '{}'): string =>
  `lesson: 1\ntitle: Large\ncluster: ${cluster}\nstops:\n  - { name: Start, say: Done., prepare: ["${command}"] }\n`;
const JOBS = {
  'pods.figure.yaml': `prepare: ${scaled(10_000)}\nshow: [pods]\n`,
  'loop.lesson.yaml': lessonWith('while true; do kubectl get pods -A; done'),
  'nodes.lesson.yaml': lessonWith('true', '{ workers: 200 }'),
  'pods.yaml': readFileSync('src/figures/gallery/web.yaml', 'utf8').replace(/replicas: \d+/, 'replicas: 10000'),
};
const REFUSED = { code: 1, err: expect.stringMatching(/more than 1 million units of work.*--max-work/) };

it.each(sampleInCi(Object.keys(JOBS), 2))('%s is refused, and the limit is named', async (name) => {
  const at = folderWith(JOBS);
  const given = { files: [at(name)], 'max-work': 1 };
  expect(await printedBy(() => render({ ...given, out: at('a.svg') }))).toMatchObject(REFUSED);
  if (name !== 'pods.yaml') expect(await printedBy(() => check(given))).toMatchObject(REFUSED);
});

it.each(sampleInCi(['kubectl get pods -A', 'helm template c > /dev/null'], 1))(
  'a hand-in that repeats %s is marked up to the limit, and the next one in full',
  async (command) => {
    const student = (): Student =>
      new Student(lessonOf(COMPLETE_EXAMPLE)).type(
        'kubectl apply -f shop.yaml; kubectl create service nodeport shop --tcp=80:80',
        12,
      );
    const work = student().handIn();
    const loop = { ms: 18_000, terminal: '1', type: `helm create c; while true; do ${command}; done\n` };
    const stops = [{ ms: 600_000, inputs: [...(work.stops[0]?.inputs ?? []), loop] }];
    const at = folderWith({
      'lesson.yaml': COMPLETE_EXAMPLE,
      'a.json': JSON.stringify({ ...work, student: 'Bob', stops }),
      'b.json': JSON.stringify(work),
    });
    const { code, out } = await printedBy(() => grade({ files: [at('lesson.yaml'), at()], 'max-work': 1 }));
    expect([code, out]).toEqual([0, expect.stringMatching(/Bob +1\/5 .*work limit.*step 1\.\nAda +1\/5 .*b\.json\n$/)]);
  },
);

it('work is counted alike with and without caches, and grows in proportion to the pods', { tags: 'long' }, () => {
  const workOf = (replicas: number): number => {
    const before = workDone();
    const wait = '{ wait: { pods: app=web, count: COUNT } }'.replace('COUNT', String(replicas));
    expect(flawsOf(lessonOf(lessonWith(scaled(replicas), '{ seed: 91 }').replace('"]', `", ${wait}]`)))).toEqual([]);
    return workDone() - before;
  };
  const first = workOf(400);
  expect(workOf(400)).toBe(first);
  expect(workOf(1_600)).toBeLessThan(5 * first);
});
