// @module-tag slow

/** What the commands make of the files that c8ab79a5 saved. The README beside them says what must hold. */
import { expect, it } from 'vitest';
import { homeworkOf, signatureOf } from '../../lessons/homework/homework.ts';
import { lessonOf } from '../../lessons/homework/test-example.ts';
import { readHomework } from '../../lessons/read/read-homework.ts';
import { fromPayload } from '../../runs/file/payload.ts';
import { fieldsLost, SAMPLES, sample } from '../test-released.ts';
import { run as check } from './check.ts';
import { run as drill } from './drill.ts';
import { run as grade } from './grade.ts';
import { printedBy } from './test-command.ts';

const FOLDER = `${SAMPLES}c8ab79a5/`;
const pathsOf = (...names: string[]): string[] => names.map((name) => FOLDER + name);

it('a strictly marked lesson keeps its hashes, and its link opens the same homework', async () => {
  const lesson = lessonOf(sample('c8ab79a5/keep-it-up.lesson.yaml'));
  expect(signatureOf(lesson)).toMatchObject({ stops: '178gk41', setup: '1bmku2j', given: 'jj0ny0' });
  const payload = /homework=([\w-]+)/.exec(sample('c8ab79a5/keep-it-up.homework.link.txt'))?.[1] ?? '';
  const homework = readHomework(await fromPayload(payload, 'lesson'));
  const today = homeworkOf(lesson, 'tasks');
  const [first, second, third] = today.lesson.stops;
  const stops = [
    { ...first, assumes: { intro: ['shop', 'menu', 3, 2] } },
    { ...second, assumes: { intro: ['site'] } },
    third,
  ];
  expect(homework).toEqual({
    ...today,
    needsId: true,
    lesson: { ...today.lesson, stops },
  });
  expect(today.lesson.cluster).toEqual({ version: '1.36', workers: 2 });
  expect(stops.map((stop) => stop?.tasks?.map(({ told }) => told))).toEqual([['all', ['menu']], ['all'], undefined]);
});

it('a hand-in gets the same marks, in the same CSV', async () => {
  const files = pathsOf('keep-it-up.lesson.yaml', 'keep-it-up.hand-in.json');
  const { code, out } = await printedBy(() => grade({ files, csv: '-' }));
  expect([code, out.replace(FOLDER, '')]).toEqual([0, sample('c8ab79a5/keep-it-up.marks.csv')]);
});

it('the lesson, the kept detour and the live figure pass the check', async () => {
  const files = pathsOf('keep-it-up.lesson.yaml', 'kept-detour.lesson.yaml', 'live.figure.yaml');
  const { code, out } = await printedBy(() => check({ files, seeds: 1 }));
  expect([code, out.match(/no mistakes/g)?.length]).toEqual([0, 3]);
});

it('the drill of a dump fails replicas that share a node, and its report keeps every field', async () => {
  const options = { only: 'node', 'no-remedies': true, 'max-down': 0, format: 'json' } as const;
  const { code, out } = await printedBy(() => drill({ files: pathsOf('dump.yaml'), ...options }));
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({ format: 'orrery-drill', version: 1 });
  expect(fieldsLost(sample('c8ab79a5/drill.json'), JSON.parse(out))).toEqual([]);
});
