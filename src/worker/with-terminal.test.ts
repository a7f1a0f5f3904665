import { expect, it, vi } from 'vitest';
import type { ToWorker } from './protocol.ts';
import { withTerminal } from './with-terminal.ts';

const typed: ToWorker = { type: 'input', id: 1, input: { act: 'type', terminal: '1', text: 'ls\n' } };

it('keeps the order of messages while the terminal loads, and after a failure keeps those that need it', async () => {
  const heard: string[] = [];
  const load = vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue(undefined);
  const onMissing = vi.fn();
  const tell = withTerminal(({ type }) => heard.push(type), load, onMissing);
  for (const message of [{ type: 'play' }, typed, { type: 'pause' }] as const) tell(message);
  expect(heard).toEqual(['play']);
  await vi.waitFor(() => expect(heard).toEqual(['play', 'pause']));
  expect(onMissing).toHaveBeenCalledOnce();
  for (const message of [{ type: 'retryScript' }, { type: 'play' }] as const) tell(message);
  await vi.waitFor(() => expect(heard).toEqual(['play', 'pause', 'input', 'play']));
  tell(typed);
  expect([heard.length, load.mock.calls.length]).toEqual([5, 2]);
});
