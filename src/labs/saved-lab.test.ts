import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadAllParts } from '../engine/parts.ts';
import { TestHost } from '../worker/test-host.ts';
import { latestWorkOf, readSavedLab, type SavedLab, withLatestWork } from './saved-lab.ts';

loadAllParts();

const SAMPLE = readFileSync('src/labs/testdata/saved-lab-1.json', 'utf8');
const RUN = JSON.parse(SAMPLE).run;

it('a lab of format 1 opens with its cluster, its files and its history', () => {
  const read = readSavedLab(SAMPLE);
  if ('problem' in read) throw new Error(read.problem);
  const { run, ...rest } = read.lab;
  const { run: _, ...saved } = JSON.parse(SAMPLE);
  expect(rest).toEqual(saved);
  const host = new TestHost();
  host.send({ type: 'load', run });
  host.pass();
  expect(host.ask({ ask: 'laptop' })).toEqual({
    files: ['web.yaml'],
    ports: [8080],
    forwards: { 8080: { node: 'kind-worker', pod: expect.stringMatching(/^Pod\/default\/web-/) } },
  });
  expect(host.ask({ ask: 'commandHistory', id: '1' })).toContain('kubectl apply -f web.yaml');
  expect(host.ask({ ask: 'terminal', id: rest.terminal, since: 0 }).text).toContain('kind-worker2');
});

it.each([
  [{ version: 2 }, 'newer'],
  [{ run: { ...RUN, version: 3 } }, 'newer'],
  [{ run: { ...RUN, inputs: [{ at: 0, after: 0, input: { act: 'teleport' } }] } }, 'newer'],
  [{ format: 'orrery-run' }, 'damaged'],
  [{ run: {} }, 'damaged'],
  [{ queue: [{}] }, 'damaged'],
])('lab %# cannot be read, and says why', (change, problem) => {
  expect(readSavedLab(JSON.stringify({ ...JSON.parse(SAMPLE), ...change }))).toEqual({ problem });
});

it('the latest work continues the stored lab that it belongs to, and never shortens it', () => {
  const whole: SavedLab = { ...JSON.parse(SAMPLE), placeholders: { namespace: 'shop' } };
  const upTo = (count: number): SavedLab => ({ ...whole, run: { ...whole.run, inputs: RUN.inputs.slice(0, count) } });
  const opened = (stored: SavedLab | undefined, lab: SavedLab, from: number): unknown =>
    JSON.parse(withLatestWork(stored && JSON.stringify(stored), latestWorkOf(lab, from)) ?? 'null');
  expect(latestWorkOf(whole, 2).lab.run.inputs).toEqual(RUN.inputs.slice(2));
  expect(opened(upTo(2), whole, 2)).toEqual(whole);
  expect(opened(upTo(3), whole, 2)).toEqual(whole);
  expect(opened(undefined, whole, 0)).toEqual(whole);
  expect(opened(upTo(1), whole, 2)).toEqual(upTo(1));
  expect(opened(whole, upTo(3), 2)).toEqual(whole);
  expect(withLatestWork('{"damaged', latestWorkOf(whole, 0))).toBe('{"damaged');
  expect(readSavedLab(JSON.stringify(whole))).toHaveProperty('lab.placeholders', { namespace: 'shop' });
});
