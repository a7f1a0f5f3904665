// @module-tag slow

/** What released versions saved besides runs. Never update these files: they stand for those that people have. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { restore } from '../../engine/index.ts';
import { homeworkOf, signatureOf } from '../../lessons/homework/homework.ts';
import { lessonOf } from '../../lessons/homework/test-example.ts';
import { readHomework } from '../../lessons/read/read-homework.ts';
import { fromPayload } from '../../runs/file/payload.ts';
import { fieldsLost, SAMPLES, sample } from '../test-released.ts';
import { run as check } from './check.ts';
import { run as drill } from './drill.ts';
import { run as grade } from './grade.ts';
import { run as render } from './render.ts';
import { folderWith, printedBy } from './test-command.ts';

const SIGNATURE = { title: 'Open a shop', stops: 'wz148j', setup: '2gl61z' };
const homeworkFiles = (version: string): string[] =>
  ['lesson.yaml', 'hand-in.json'].map((name) => `${SAMPLES}${version}/open-a-shop.${name}`);

// The first link withholds the condition of its second task, so no value is left that its text could fail to tell.
it.each([
  { version: 'dbdfc09f', marking: 'safe', of: SIGNATURE, needsId: undefined, told: 'all' },
  { version: '17140cd0', marking: 'tasks', of: { ...SIGNATURE, given: '16dq23' }, needsId: true, told: ['shop'] },
] as const)('a lesson of $version keeps its hashes, and its link opens the same homework', async (released) => {
  const { version, marking, of, needsId, told } = released;
  const lesson = lessonOf(sample(`${version}/open-a-shop.lesson.yaml`));
  expect(signatureOf(lesson)).toMatchObject(of);
  const payload = /homework=([\w-]+)/.exec(sample(`${version}/open-a-shop.homework.link.txt`))?.[1] ?? '';
  const homework = readHomework(await fromPayload(payload, 'lesson'));
  const today = homeworkOf(lesson, marking);
  const [first, second, third] = today.lesson.stops;
  const [deploy, expose] = first?.tasks ?? [];
  const tasks = [
    { ...deploy, told: 'all' },
    { ...expose, told },
  ];
  const stops = [
    { ...first, assumes: { intro: ['shop', 'web', 3, 1] }, tasks },
    { ...second, assumes: { intro: [2, 8, 'nodes', 'placement', 'requests'] } },
    { ...third, assumes: { intro: ['requests'] }, goal: { ...third?.goal, told: 'all' } },
  ];
  const cluster = { workers: 2, nodeResources: { cpu: '2' } };
  expect(lesson.cluster).toEqual(cluster);
  expect(homework).toEqual({
    ...today,
    of,
    needsId,
    lesson: { ...today.lesson, cluster, stops },
  });
});

it('a hand-in of dbdfc09f gets the same marks, in the same CSV', async () => {
  const { code, out } = await printedBy(() => grade({ files: homeworkFiles('dbdfc09f'), csv: '-' }));
  // Two columns have been added after the released ones.
  const asReleased = out.replace(`${SAMPLES}dbdfc09f/`, '').replace(/,"[^"]*","[^"]*"\r\n/g, '\r\n');
  expect([code, asReleased]).toEqual([0, sample('dbdfc09f/open-a-shop.marks.csv')]);
});

it('a hand-in of 17140cd0 gets the same CSV, and a feedback sheet with the same name, marks and commands', async () => {
  const at = folderWith({});
  const { code, out } = await printedBy(() =>
    grade({ files: homeworkFiles('17140cd0'), csv: '-', feedback: at(), solutions: true }),
  );
  expect([code, out.replace(`${SAMPLES}17140cd0/`, '')]).toEqual([0, sample('17140cd0/open-a-shop.marks.csv')]);
  const [name = ''] = readdirSync(`${SAMPLES}17140cd0/more/feedback`);
  const substanceOf = (html: string): string[] => html.match(/\d of \d points?|<pre>.*?<\/pre>|<h2>.*?<\/h2>/g) ?? [];
  const released = substanceOf(sample(`17140cd0/more/feedback/${name}`));
  expect(released).toHaveLength(10);
  expect(substanceOf(readFileSync(at(name), 'utf8'))).toEqual(released);
});

it('a hand-in that loses a task gets a note, because it cannot tell whether the files have changed', async () => {
  const work = JSON.parse(sample('dbdfc09f/open-a-shop.hand-in.json'));
  // Without the name of a pod, nothing in it depends on the files' text.
  work.stops[0].inputs.pop();
  const at = folderWith({
    'lesson.yaml': sample('dbdfc09f/open-a-shop.lesson.yaml').replace(/image: \S+/, 'image: nginx:1.72'),
    'work.json': JSON.stringify({ ...work, names: {} }),
  });
  const { out } = await printedBy(() => grade({ files: [at('lesson.yaml'), at('work.json')] }));
  expect(out).toMatch(/0\/5 .*does not record the lesson’s files/);
});

it('the lesson and the figures pass the check', async () => {
  const names = ['figures.md', 'slider.figure.yaml', 'open-a-shop.lesson.yaml'];
  // The later files include the earlier ones, so one check covers both.
  for (const name of [...names, 'web.yaml']) expect(sample(`17140cd0/${name}`)).toContain(sample(`dbdfc09f/${name}`));
  const files = names.map((name) => `${SAMPLES}17140cd0/${name}`);
  const { code, out, err } = await printedBy(() => check({ files, seeds: 1 }));
  expect(code).toBe(0);
  // A wrong fix passes one of the lesson's tasks.
  expect(err.match(/yaml:\d+: \w+/g)).toEqual(['yaml:25: warning']);
  expect(out.match(/no mistakes .*/g)).toEqual(
    ['in 3 figures', 'in 1 figure', 'with 1 seed'].map((what) => `no mistakes ${what}`),
  );
});

it('a snapshot comes back with its objects and its Helm release', () => {
  const cluster = restore(JSON.parse(sample('dbdfc09f/snapshot.json.gz')));
  cluster.advance(90_000);
  expect(cluster.run('kubectl get pods --no-headers').text.match(/^\S+(?= +1\/1 +Running)/gm)).toEqual([
    ...['42tkg', '4gt7h'].map((suffix) => `hello-web-945f65ffc-${suffix}`),
    ...['f4g8d', 'pmjjz', 'tcxmc'].map((suffix) => `web-68c4fc9d7d-${suffix}`),
  ]);
  expect(cluster.get('Service', 'default', 'web')).toMatchObject({ spec: { clusterIP: '10.96.160.19' } });
  expect(JSON.stringify(cluster.get('ConfigMap', 'default', 'note'))).toContain('Grüße <b>世界</b>');
  expect(cluster.run('helm list').text).toMatch(/hello.*deployed.*web-2\.0\.0/);
});

it('a snapshot comes back with an operator that still works', () => {
  const cluster = restore(JSON.parse(sample('17140cd0/snapshot.json.gz')));
  cluster.advance(90_000);
  expect(cluster.list('Pod', 'default')).toHaveLength(7);
  cluster.run(`kubectl patch website blog --type=merge -p '{"spec":{"replicas":5}}'`);
  cluster.advance(10_000);
  expect(cluster.get('Deployment', 'default', 'blog')).toMatchObject({ spec: { replicas: 5 } });
});

it("every field of a drill's report keeps its name and type", async () => {
  const files = [`${SAMPLES}17140cd0/app`];
  const { code, out } = await printedBy(() => drill({ files, only: 'node,rollout', workers: 2, format: 'json' }));
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ format: 'orrery-drill', version: 1 });
  expect(fieldsLost(sample('17140cd0/drill.json'), JSON.parse(out))).toEqual([]);
});

it('the annotations that people write give the same arrows in the diagram', async () => {
  const out = folderWith({})('diagram.mmd');
  const { code } = await printedBy(() => render({ files: [`${SAMPLES}17140cd0/app`], view: 'diagram', out }));
  const arrowsOf = (mermaid: string): string[] => mermaid.match(/\w+ [-=]+> \w+/g)?.sort() ?? [];
  const released = arrowsOf(sample('17140cd0/diagram.mmd'));
  expect(released).toHaveLength(4);
  expect([code, arrowsOf(readFileSync(out, 'utf8'))]).toEqual([0, released]);
});
