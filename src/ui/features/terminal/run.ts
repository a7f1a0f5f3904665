import type { Session } from '../../session/session.ts';
import { showTab } from '../../session/view.ts';
import { showTerminal, terminalsStore, type } from './terminals.ts';

/** Opens the terminal and types a line at the laptop's prompt: in another terminal, where this one is busy. */
export async function runInTerminal(session: Session, line: string): Promise<void> {
  if (!session.source.isConnected()) return;
  const { current, ids } = terminalsStore(session).getState();
  const ask = (id: string) => session.source.query({ ask: 'terminal', id, since: Number.MAX_SAFE_INTEGER });
  const all = await Promise.all([current, ...ids].map(ask));
  showTerminal(session, all.find((one) => one.isClosed || (one.waitsFor === 'command' && one.host === undefined))?.id);
  showTab(session, 'terminal');
  type(session, `${line}\n`);
}
