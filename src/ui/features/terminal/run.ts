import { Queue } from '../../../stepping/queue.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { showTab } from '../../session/view.ts';
import { lessonStore } from '../lesson/store.ts';
import { showTerminal, terminalsStore, type } from './terminals.ts';

/** A line waits this long for the one that a click has run just before it, so that quick clicks share a terminal. */
const PATIENCE_MS = 4_000;
const LOOK_EVERY_MS = 40;

const queueOf = perSession(() => ({ lines: new Queue(), typedAt: Number.NEGATIVE_INFINITY }));

/** Opens the terminal and types a line at the laptop's prompt: in another terminal, where this one is busy. */
export function runInTerminal(session: Session, line: string): Promise<void> {
  return queueOf(session).lines.add(() => runNow(session, line));
}

async function runNow(session: Session, line: string): Promise<void> {
  if (!session.source.isConnected()) return;
  const queue = queueOf(session);
  const { current, ids } = terminalsStore(session).getState();
  const isFree = async (id: string): Promise<boolean> => {
    const one = await session.source.query({ ask: 'terminal', id, since: Number.MAX_SAFE_INTEGER });
    return one.isClosed || (one.waitsFor === 'command' && one.host === undefined);
  };
  while (performance.now() - queue.typedAt < PATIENCE_MS && !(await isFree(current)))
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
  const all = [current, ...ids];
  showTerminal(session, all[(await Promise.all(all.map(isFree))).indexOf(true)]);
  // In Present mode, a slide shows the command and its output by itself.
  const { lesson, isHeld } = lessonStore(session).getState();
  if (!session.view.getState().presenting || !lesson || isHeld) showTab(session, 'terminal');
  type(session, `${line}\n`);
  queue.typedAt = performance.now();
}
