import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { damaged } from '../../engine/testing/arbitrary-text.ts';
import type { Run } from '../../model/runs/run.ts';
import { readRun, runFromPayload, runToPayload } from './run-file.ts';

const files = ['deploy-and-node-death', 'ha-etcd-five'].map((name) =>
  readFileSync(new URL(`../../testing/testdata/released/${name}.json`, import.meta.url), 'utf8'),
);

/** A good file in which one value is any other. */
const altered = fc
  .tuple(fc.constantFrom(...files), fc.nat(50), fc.jsonValue({ maxDepth: 2 }))
  .map(([file, place, other]) => {
    let seen = 0;
    return JSON.stringify(JSON.parse(file), (_name, value) => (seen++ === place ? other : value));
  });

/** What is taken can be saved and read again; what is not is refused by a sentence of ours, not by an accident. */
async function isReadOrRefused(read: () => Run | Promise<Run>): Promise<void> {
  await Promise.resolve()
    .then(read)
    .then(
      // `removed` tells of the conversion, so a run that has been converted already has none.
      (run) =>
        expect(JSON.stringify(readRun(JSON.stringify(run)))).toBe(JSON.stringify({ ...run, removed: undefined })),
      (error: Error) => expect(error.name).not.toMatch(/^(Type|Range|Syntax|InvalidCharacter)Error$/),
    );
}

test('a damaged file is a run, or is refused with a reason', () =>
  fc.assert(
    fc.asyncProperty(fc.oneof(altered, damaged(files, [...'{}[]",:-9'])), (text) =>
      isReadOrRefused(() => readRun(text)),
    ),
    { seed: 1, numRuns: 500 },
  ));

test('a damaged link is a run, or is refused with a reason', async () => {
  const links = await Promise.all(files.map((file) => runToPayload(readRun(file))));
  await fc.assert(
    fc.asyncProperty(damaged(links, [...'Az09_-%=. ']), (link) => isReadOrRefused(() => runFromPayload(link))),
    { seed: 1, numRuns: 100 },
  );
});
