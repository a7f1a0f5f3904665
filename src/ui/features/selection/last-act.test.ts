import { afterEach, expect, it, vi } from 'vitest';
import { say } from '../../session/said.ts';
import { createTestSession } from '../../testing/session.ts';
import { lastActStore, show } from './last-act.ts';

afterEach(() => vi.useRealTimers());

it('a command gives way to a newer remark, and outlasts an older one', () => {
  vi.useFakeTimers();
  const session = createTestSession();
  const shown = () => lastActStore(session).getState().last?.line;
  for (const line of ['kubectl cordon one', 'kubectl cordon two']) {
    show(session, { line });
    say(session, 'The link is copied.');
    expect(shown()).toBeUndefined();
  }
  show(session, { line: 'kubectl cordon three' });
  vi.runAllTimers();
  expect([session.said.getState().text, shown()]).toEqual([undefined, 'kubectl cordon three']);
});
