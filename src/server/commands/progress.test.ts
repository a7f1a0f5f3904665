// @module-tag slow

import { expect, it, onTestFinished, vi } from 'vitest';
import { run as check } from './check.ts';
import { Progress } from './progress.ts';
import { folderWith, printedBy } from './test-command.ts';

/** What is written to standard error, and a clock that moves by `stepMs` at each look and by hand. */
function watched(isTTY: boolean, stepMs = 0): { readonly written: string[]; now: number } {
  const state = { written: [] as string[], now: 0 };
  const stderr = { isTTY, columns: 40, write: (text: string) => state.written.push(text) };
  const spies = [
    vi.spyOn(process, 'stderr', 'get').mockReturnValue(stderr as unknown as typeof process.stderr),
    vi.spyOn(performance, 'now').mockImplementation(() => (state.now += stepMs)),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return state;
}

it('a limit that the user sets also holds for a job that usually gets more', () => {
  expect(new Progress().allowanceFor('a lecture', 16e6).limit).toBe(16e6);
  expect(new Progress({ 'max-work': 8 }).allowanceFor('a lecture', 16e6).limit).toBe(8e6);
});

it('a log gets a line after three seconds of silence, and no control characters', () => {
  const seen = watched(false);
  const progress = new Progress();
  const { onProgress } = progress.allowanceFor('Marking a.json');
  for (seen.now = 1_000; seen.now <= 7_000; seen.now += 1_000) onProgress?.(seen.now / 10_000);
  progress.clear();
  expect(seen.written).toEqual([30, 60].map((percent) => `Marking a.json (${percent}% of the work limit)\n`));
});

it('a figure is named once, and again only when it comes near the limit', () => {
  const seen = watched(false, 3_000);
  const { onProgress } = new Progress().quietAllowanceFor('Drawing a.md');
  for (const share of [0.1, 0.2, 0.6, 0.9]) onProgress?.(share);
  expect(seen.written).toEqual([
    'Drawing a.md\n',
    'Drawing a.md (90% of the work limit; it stops at 100% unless you raise --max-work)\n',
  ]);
});

it('a terminal has one line, which fits its width and is erased before a result', () => {
  const seen = watched(true);
  const progress = new Progress();
  const { onProgress } = progress.allowanceFor('Marking a-very-long-folder/a.json');
  for (seen.now = 250; seen.now <= 1_000; seen.now += 250) onProgress?.(seen.now / 1_000);
  progress.clear();
  expect(seen.written).toEqual([
    'g-folder/a.json (50% of the work limit)',
    '\r\x1b[K',
    '-folder/a.json (100% of the work limit)',
    '\r\x1b[K',
  ]);
});

it('check says which seed it is at', async () => {
  const prepare = 'kubectl create deployment web --image=nginx:1.27 --replicas=100';
  const at = folderWith({
    'a.yaml': `lesson: 1\ntitle: A\nstops:\n  - { name: A, say: B., do: [${prepare}], until: { pods: app=web, count: 100 } }\n`,
  });
  const seen = watched(false, 3_000);
  expect(await printedBy(() => check({ files: [at('a.yaml')], seeds: 1 }))).toMatchObject({ code: 0 });
  expect(seen.written[0]).toMatch(/^Checking .*a\.yaml, seed 1 of 1 \(\d+% of the work limit\)\n$/);
}, 60_000);
