// @module-tag slow

/** What the commands make of the files that d65f34aa saved. The README beside them says what must hold. */
import { expect, it } from 'vitest';
import { homeworkOf, signatureOf } from '../../lessons/homework/homework.ts';
import { lessonOf } from '../../lessons/homework/test-example.ts';
import { readHomework } from '../../lessons/read/read-homework.ts';
import { fromPayload } from '../../runs/file/payload.ts';
import { checkLabs } from '../labs/check-labs.ts';
import { fieldsLost, SAMPLES, sample } from '../test-released.ts';
import { run as check } from './check.ts';
import { run as drill } from './drill.ts';
import { run as grade } from './grade.ts';
import { folderWith, printedBy } from './test-command.ts';

const FOLDER = `${SAMPLES}d65f34aa/`;
const pathsOf = (...names: string[]): string[] => names.map((name) => FOLDER + name);

it('a lesson of format 2 keeps its hashes, and its link opens the same homework', async () => {
  const lesson = lessonOf(sample('d65f34aa/tidy-shop.lesson.yaml'));
  const signature = { stops: 'dofiwu', setup: '1907jbm', given: 'krtz6m' };
  expect(signatureOf(lesson)).toMatchObject(signature);
  const payload = /homework=([\w-]+)/.exec(sample('d65f34aa/tidy-shop.homework.link.txt'))?.[1] ?? '';
  const homework = readHomework(await fromPayload(payload, 'lesson'));
  expect(homework).toMatchObject({ of: signature });
  expect(homework).toEqual({ ...homeworkOf(lesson, 'tasks'), needsId: true });
});

it('a hand-in gets the same marks, in the same CSV', async () => {
  const files = pathsOf('tidy-shop.lesson.yaml', 'tidy-shop.hand-in.json');
  const { code, out } = await printedBy(() => grade({ files, csv: '-' }));
  expect([code, out.replace(FOLDER, '')]).toEqual([0, sample('d65f34aa/tidy-shop.marks.csv')]);
});

it('the lesson, the architecture and the deck pass the check', async () => {
  const files = pathsOf('tidy-shop.lesson.yaml', 'architecture.figure.yaml', 'deck/index.html');
  const { code, out } = await printedBy(() => check({ files, seeds: 1 }));
  expect([code, files.filter((file) => !out.includes(file))]).toEqual([0, []]);
});

it('the pages of the lab pass the check, without the skipped command and the one with a placeholder', async () => {
  const files = pathsOf('lab/lab-deploy.html', 'lab/lab-menu.html');
  const { code, out, err } = await printedBy(() => checkLabs({ files, settings: `${FOLDER}lab/lab.yaml` }));
  expect([code, out]).toEqual([0, expect.stringContaining('6 of 6 commands')]);
  expect(out + err).toContain('<POD_NAME>');
});

const DRILL = {
  workers: 2,
  only: 'node,rollout',
  'no-remedies': true,
  format: 'json',
  baseline: `${FOLDER}baseline.json`,
} as const;

it('the app passes against its baseline, with its answers, and its report keeps every field', async () => {
  const { code, out } = await printedBy(() => drill({ files: pathsOf('app'), ...DRILL }));
  const baseline = sample('d65f34aa/baseline.json');
  const report = JSON.parse(out);
  expect([code, fieldsLost(baseline, report)]).toEqual([0, []]);
  const { entrances, calls, startMs } = JSON.parse(baseline).assumptions;
  expect(report.assumptions).toMatchObject({ entrances, calls, startMs });
  expect(report.verdict).toMatchObject(
    JSON.parse(baseline).verdict.map(({ topic, tone }: Record<string, string>) => ({ topic, tone })),
  );
});

it('the app fails against its baseline without its readiness probes', async () => {
  const folder = folderWith({
    'app.yaml': sample('d65f34aa/app/app.yaml').replace(/^ *readinessProbe:.*\n/gm, ''),
    'kube-orrery.answers': sample('d65f34aa/app/kube-orrery.answers'),
  });
  const { code, err } = await printedBy(() => drill({ files: [folder()], ...DRILL }));
  expect([code, err]).toEqual([1, expect.stringContaining('readiness probe')]);
});
