import { expect, it, vi } from 'vitest';
import type { ToWorker } from './protocol.ts';
import { withTerminal } from './with-terminal.ts';

const typed: ToWorker = { type: 'input', id: 1, input: { act: 'type', terminal: '1', text: 'ls\n' } };

it('keeps the order of messages while the terminal loads, and tries again after a failure', async () => {
  const heard: string[] = [];
  const load = vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue(undefined);
  const tell = withTerminal(({ type }) => heard.push(type), load);
  for (const message of [{ type: 'play' }, typed, { type: 'pause' }] as const) tell(message);
  expect(heard).toEqual(['play']);
  await vi.waitFor(() => expect(heard).toEqual(['play', 'input', 'pause']));
  tell(typed);
  await vi.waitFor(() => expect(heard).toHaveLength(4));
  tell(typed);
  expect([heard.length, load.mock.calls.length]).toEqual([5, 2]);
});
