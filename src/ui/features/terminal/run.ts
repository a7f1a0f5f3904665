import { cluster, isConnected } from '../../session/cluster.ts';
import { showTab } from '../acts/acts.ts';
import { showTerminal, terminals, type } from './terminals.ts';

/** Opens the terminal and types a line at the laptop's prompt: in another terminal, where this one is busy. */
export async function runInTerminal(line: string): Promise<void> {
  if (!isConnected()) return;
  const { current, ids } = terminals.getState();
  const ask = (id: string) => cluster().query({ ask: 'terminal', id, since: Number.MAX_SAFE_INTEGER });
  const all = await Promise.all([current, ...ids].map(ask));
  showTerminal(all.find((one) => one.isClosed || (one.waitsFor === 'command' && one.host === undefined))?.id);
  showTab('terminal');
  type(`${line}\n`);
}
