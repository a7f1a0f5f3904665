// @module-tag slow

import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { createCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { errorIn } from '../../model/text/common-mistakes.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { commandsSince } from '../../runs/steps/typed-commands.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Stop } from '../format/lesson.ts';
import { filesAt } from '../format/stop-files.ts';
import { lessonOf } from '../homework/test-example.ts';
import { enter } from '../play/stops.ts';
import { flawsOf } from '../prove/proof.ts';
import { markTasks } from './tasks.ts';

const TEXT = `
lesson: 2
title: Colours
cluster: { workers: 1 }
files:
  map.yaml: |
    { apiVersion: v1, kind: ConfigMap, metadata: { name: look }, data: { colour: red } }
stops:
  - name: Paint
    edit: map.yaml
    tasks:
      - text: Make it blue.
        points: 3
        until: { objects: ConfigMap/look, where: { data.colour: blue } }
        hints:
          - text: Edit the file.
          - when: { objects: ConfigMap/look, where: { data.colour: red } }
            text: It is still red.
        solution:
          - write:
              map.yaml: "{ apiVersion: v1, kind: ConfigMap, metadata: { name: look }, data: { colour: blue } }"
          - kubectl apply -f map.yaml
      - text: Delete it.
        afterPrevious: true
        until: { objects: ConfigMap/look, count: 0 }
        solution: [kubectl delete -f map.yaml]
`;

it('marks tasks however they were done, keeps them done, and picks the hint that fits', () => {
  loadAllParts();
  const { stops, files = {} } = lessonOf(TEXT);
  const stop = stops[0] as Stop;
  const tasks = stop.tasks ?? [];
  const host = stepHostOf(createCluster({ workers: 1 }));
  enter(host, { stop, files, names: {} });
  const start = host.cluster.fork();
  const after = (line: string, before?: ReturnType<typeof markTasks>) => {
    new Performer(host, {}).inTurn([line], 'test', true);
    return markTasks(new Watch(host.cluster, start), tasks, before);
  };
  const mistakeOf = (script: string) => after(`sed '${script}' map.yaml | kubectl apply -f - || true`)[0]?.mistake;
  expect(['s/ConfigMap/Configmap/', 's/{ colour: red }/[red]/', 's/ data/ dta/'].map(mistakeOf)).toEqual([
    'kind',
    'list',
    'field',
  ]);
  expect(after('kubectl apply -f map.yaml')).toEqual([{ isDone: false, hint: 1 }, { isDone: false }]);
  // The error counts for more than the hint about the object that was stored before.
  expect(mistakeOf('s/ data/ dta/')).toBe('field');
  const blue = after(`kubectl patch configmap look -p '{"data":{"colour":"blue"}}'`);
  expect(tasks.map((task, i) => (blue[i]?.isDone ? task.points : 0))).toEqual([3, 0]);
  expect(after('kubectl delete configmap look', blue)).toEqual([{ isDone: true }, { isDone: true }]);
});

const podWith = (more: string): string =>
  `echo '{ apiVersion: v1, kind: Pod, metadata: { name: shop }, spec: { containers: [{ name: shop, image: nginx${more} }] } }' | kubectl apply -f -`;

it.each([
  ['compose', `echo 'services: { web: { image: nginx } }' | kubectl apply -f -`, 'kind not set'],
  ['syntax', `echo 'kind: a: b' | kubectl apply -f -`, '… yaml: '],
  ['env', podWith(', env: [GREETING=Hello]'), 'cannot unmarshal string'],
  ['fixedPod', podWith(', env: [{ name: GREETING, value: Hello }]'), 'pod updates may not change fields'],
  ['resource', 'kubectl describe shop', 'resource type "shop"'],
  ['dashes', 'kubectl exec shop ls', 'is not supported anymore'],
])('knows the mistake %s, and keeps the reason of its error', (mistake, line, reason) => {
  loadAllParts();
  const host = stepHostOf(createCluster({ workers: 1 }));
  const performer = new Performer(host, {});
  performer.inTurn([podWith(''), line], 'test');
  expect(markTasks(performer.watch, lessonOf(TEXT).stops[0]?.tasks ?? [])[0]?.mistake).toBe(mistake);
  const error = errorIn(
    commandsSince(host.cluster, {}, true)
      .map(({ output }) => output)
      .join('\n'),
  );
  expect(error).toContain(reason);
  expect(error?.length).toBeLessThan(165);
});

it('checks the answers of a question against what the tasks bring about', () => {
  const asking = (count: number): string =>
    `${TEXT}    question:
      ask: Is it still there?
      answers:
        - { text: 'No', right: true, happens: { objects: ConfigMap/look, count: ${count} } }
        - { text: 'Yes', reply: It was deleted., happens: { objects: ConfigMap/look } }`;
  expect(flawsOf(lessonOf(asking(0)))).toEqual([]);
  expect(flawsOf(lessonOf(asking(1)))).toEqual([['stops[0].question.answers[0].happens', expect.any(String)]]);
  expect(() => lessonOf(asking(0).replace('reply: It was deleted.,', ''))).toThrow('A wrong one needs a "reply"');
});

it('proves that tasks are open at first and that their solutions work', () => {
  expect(flawsOf(lessonOf(TEXT))).toEqual([]);
  expect(flawsOf(lessonOf(TEXT.replace('afterPrevious: true', 'points: 1')))).toEqual([
    ['stops[0].tasks[1].until', expect.stringContaining('before the reader does anything')],
  ]);
  expect(flawsOf(lessonOf(TEXT.replace('kubectl delete', 'kubectl get')))).toEqual([
    ['stops[0].tasks[1].until', expect.stringContaining('does not happen')],
  ]);
});

it('lets the reader edit a file as its author wrote it, also after the lesson has applied it', () => {
  loadAllParts();
  const { stops, files = {} } = lessonOf(
    TEXT.replace('    tasks:', '    prepare: [{ apply: map.yaml }, ls]\n    tasks:'),
  );
  const host = stepHostOf(createCluster({ workers: 1 }));
  enter(host, { stop: stops[0] as Stop, files, names: {} });
  expect(host.cluster.laptopFile('map.yaml')).toBe(files['map.yaml']);
});

it.each([
  ['objects: ConfigMap/look, where: { data.color: blue }', 'In look, data.color is not set.'],
  ['objects: ConfigMap/look, where: { data.colour: green }', 'In look, data.colour is "blue".'],
  ['objects: cm/look', 'Write the kind as in a manifest, such as Service.'],
])('the check says why { %s } never holds', (condition, why) => {
  loadAllParts();
  const text = TEXT.replace('objects: ConfigMap/look, where: { data.colour: blue }', condition);
  expect(JSON.stringify(flawsOf(lessonOf(text)))).toContain(JSON.stringify(why).slice(1, -1));
});

const WRITTEN = `
lesson: 2
title: Written
cluster: { workers: 1 }
files:
  map.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: look }, data: { colour: red } }'
stops:
  - name: Write and apply
    prepare:
      - write: { map.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: look }, data: { colour: blue } }' }
      - kubectl apply -f map.yaml
  - name: Apply later
    prepare: [kubectl delete configmap look, { apply: map.yaml }]
`;

it('applies what a stop has written in place of the lesson’s file, also in a later stop', () => {
  loadAllParts();
  const lesson = lessonOf(WRITTEN);
  const host = stepHostOf(createCluster({ seed: 1, ...lesson.cluster }));
  for (const [i, stop] of lesson.stops.entries()) {
    enter(host, { stop, files: filesAt(lesson, i), names: {} });
    expect(host.cluster.get('ConfigMap', 'default', 'look')).toMatchObject({ data: { colour: 'blue' } });
  }
});

it('counts the writes since the start of a stop in a watch that is made later, as the page does', () => {
  loadAllParts();
  const cluster = createCluster({ seed: 1, workers: 1 });
  const run = (...lines: string[]): void => new Performer(stepHostOf(cluster), {}).inTurn(lines, 'do', true);
  run('kubectl create configmap look');
  const start = cluster.fork();
  const writes = (): number => new Watch(cluster, start).count({ writes: 'ConfigMap/look' });
  expect(writes()).toBe(0);
  run('kubectl label configmap look a=b');
  expect(writes()).toBe(1);
  run('kubectl delete configmap look', 'kubectl create configmap look');
  expect(writes()).toBe(2);
});

it('counts an order as saved even if it is lost before the task is checked', () => {
  loadAllParts();
  const { stops, files = {} } = lessonAt('src/lessons/course/basics/volumes.yaml');
  const stop = stops[0] as Stop;
  const host = stepHostOf(createCluster({ workers: 2 }));
  enter(host, { stop, files, names: {} });
  const start = host.cluster.fork();
  const lines = ['touch', 'rm'].map((verb) => `kubectl exec deployment/shop -- ${verb} /tmp/file-1.txt`);
  new Performer(host, {}).inTurn(lines, 'test', true);
  expect(markTasks(new Watch(host.cluster, start), stop.tasks ?? []).map(({ isDone }) => isDone)).toEqual([
    true,
    false,
    false,
  ]);
});
