import { expect, it } from 'vitest';
import { formsOfReason } from './reasons.ts';

it.each([
  ['CreateContainerConfigError', '…Error'],
  ['CrashLoopBackOff', 'CrashLoop…'],
  ['Init:ImagePullBackOff', '…ImagePull…'],
  ['OOMKilled', 'OOMKilled'],
  ['connection refused', 'connection refused'],
])('%s is shortened as far as %s', (reason, shortest) => {
  const forms = formsOfReason(reason);
  expect([forms[0], forms.at(-1)]).toEqual([reason, shortest]);
});
