import { expect, test } from '@playwright/test';
import { IS_CI } from '../src/engine/testing/effort.ts';

/** Whether the test leaves out what follows. The long suite runs it to its end. */
export function isShortened(): boolean {
  expect(test.info().tags, 'Without this tag, no suite would run the whole test.').toContain('@shortened');
  return IS_CI;
}
