/** Vitest runs this before each test file. */
import { readFileSync } from 'node:fs';
import { configureGlobal } from 'fast-check';
import { afterAll, expect, vi } from 'vitest';
import { IS_LONG, SEED } from '../../src/engine/testing/effort.ts';

const path = expect.getState().testPath as string;
const source = readFileSync(path, 'utf8');

// The same commit always gets the same verdict, and the long suite tries other inputs than the two before it.
configureGlobal({ seed: IS_LONG ? SEED + 1 : SEED });

// The next file may run in the same process.
afterAll(() => void vi.restoreAllMocks());

// The page loads views on demand, and an import that is still under way when a file ends would fail the whole run.
afterAll(() => vi.dynamicImportSettled());

// Loading the engine takes seconds, which a file with a process of its own spends only if it has a cluster.
if (process.env.ISOLATED !== 'true' || /\/(engine|headless|testing)\/|host\.ts/.test(source)) await prepareEngine();

async function prepareEngine(): Promise<void> {
  // Tests of the engine call its modules directly, so nobody would load a part.
  if (/src[\\/](engine|worker)[\\/]/.test(path)) (await import('../../src/engine/parts.ts')).loadAllParts();
  const { reuseBoots } = await import('../../src/engine/testing/kept-boots.ts');
  // A file that compares whole runs, changes the engine or counts its work boots each of its clusters.
  reuseBoots(!/\bdigest\b|\bforgetParts\b|\bspyOn\b|\bworkDone\b/.test(source));
}
