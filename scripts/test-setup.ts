/** Vitest runs this before each test file. Tests of the engine call its modules directly, so nobody would load a part. */
import { expect } from 'vitest';

if (/src[\\/](engine|worker)[\\/]/.test(expect.getState().testPath ?? ''))
  (await import('../src/engine/parts.ts')).loadAllParts();
