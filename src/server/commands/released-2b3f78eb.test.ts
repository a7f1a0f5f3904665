// @module-tag slow

/** What the commands make of the files that 2b3f78eb accepted. The README beside them says what must hold. */
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { checkLabs } from '../labs/check-labs.ts';
import { SAMPLES, sample } from '../test-released.ts';
import { run as check } from './check.ts';
import { run as drill } from './drill.ts';
import { folderWith, printedBy } from './test-command.ts';

const FOLDER = `${SAMPLES}2b3f78eb/`;
const pathsOf = (...names: string[]): string[] => names.map((name) => FOLDER + name);

it('the lesson whose results were right passes the check', async () => {
  const files = pathsOf('calls.lesson.yaml');
  const { code, out } = await printedBy(() => check({ files, seeds: 1 }));
  expect([code, files.filter((file) => !out.includes(file))]).toEqual([0, []]);
});

// A figure in another language needs the built command.
it('the figures, which are in Chinese and in German, pass the check', () => {
  const files = pathsOf('calls.figure.yaml', 'architecture.figure.yaml', 'site/index.html');
  const { status, stdout } = spawnSync(process.execPath, ['bin/kube-orrery.mjs', 'check', ...files]);
  expect([status, files.filter((file) => !String(stdout).includes(file))]).toEqual([0, []]);
});

it.each([
  ['no-calls.lesson.yaml', (text: string) => text.replace('workers: 2', 'workers: 2, followsCalls: false')],
  ['no-calls.figure.yaml', (text: string) => `${text}cluster: { followsCalls: false }\n`],
])('the check of %s names the call that now fails, and the change that it suggests works', async (name, changed) => {
  const { code, out, err } = await printedBy(() => check({ files: pathsOf(name), seeds: 1 }));
  expect([code, out + err]).toEqual([1, expect.stringMatching(/shop calls stock.*"followsCalls: false"/)]);
  const folder = folderWith({ [name]: changed(sample(`2b3f78eb/${name}`)), 'cafe.yaml': sample('2b3f78eb/cafe.yaml') });
  expect((await printedBy(() => check({ files: [folder(name)], seeds: 1 }))).code).toBe(0);
});

it.each([
  ['lab-cafe.html', true, 0],
  ['wrong-sample.html', false, 0],
  ['wrong-sample.html', true, 1],
  ['download.html', false, 0],
])('the check of the lab page %s (strict: %s) exits with %i', async (page, strict, expected) => {
  const settings = `${FOLDER}lab/lab.yaml`;
  const { code } = await printedBy(() => checkLabs({ files: pathsOf(`lab/${page}`), settings, strict, offline: true }));
  expect(code).toBe(expected);
});

it('the answers apply to the drill without a flag', async () => {
  const order = { workers: 2, only: 'rollout', 'no-remedies': true, format: 'json' } as const;
  const { code, out } = await printedBy(() => drill({ files: pathsOf('app'), ...order }));
  expect(code).toBe(0);
  const { assumptions, questions = [] } = JSON.parse(out);
  expect(questions).toEqual([]);
  expect(assumptions).toMatchObject({
    startMs: 3_000,
    entrances: expect.arrayContaining([expect.objectContaining({ service: 'Service/default/web', isUsed: true })]),
    calls: [{ from: 'Deployment/default/web', to: 'Service/default/api' }],
  });
});
