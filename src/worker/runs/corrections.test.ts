import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readRun } from '../run-file.ts';
import { differencesOf } from './ending.ts';
import { open } from './test-runs.ts';

// The engine of dbdfc09f saved these runs, and `ending` is what its cluster had at their end. Never update them.
const SAVED: { name: string; ending: Record<string, string>; run: object }[] = readFileSync(
  new URL('../testdata/corrected-runs.jsonl', import.meta.url),
  'utf8',
)
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line));

it.each(SAVED)('a run without an ending gets a notice only if it ends differently: $name', ({ name, ending, run }) => {
  const { player, report } = open(readRun(JSON.stringify(run)));
  const differs = differencesOf(ending, player.cluster).length > 0;
  expect(report.missed?.map(({ act }) => act)).toEqual(differs ? ['start pod app'] : undefined);
  const annotated = [{ of: expect.stringMatching(/^kubectl annotate.*=b$/), was: 'Error', is: 'OK' }];
  expect(report.differences).toEqual(name === 'change-cause' ? annotated : undefined);
});
