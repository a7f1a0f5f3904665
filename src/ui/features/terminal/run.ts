import { Queue } from '../../../client/queue.ts';
import type { TerminalAnswer } from '../../../model/channel/query.ts';
import { isAtLaptopPrompt } from '../../../model/laptop.ts';
import { showTool } from '../../session/dock.ts';
import { guideOf } from '../../session/guide.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { showTerminal, terminalsStore, type } from './terminals.ts';

/** A line waits this long for the one that a click has run just before it, so that quick clicks share a terminal. */
const PATIENCE_MS = 4_000;
/** A command that takes longer than this is taken to hang. */
const LONGEST_COMMAND_MS = 30_000;
const LOOK_EVERY_MS = 40;

interface Clicked {
  readonly lines: Queue;
  typedAt: number;
}

const queueOf = perSession((): Clicked => ({ lines: new Queue(), typedAt: Number.NEGATIVE_INFINITY }));

/** Opens the terminal and types a line at the laptop's prompt: in another terminal, where this one is busy. */
export function runInTerminal(session: Session, line: string): Promise<void> {
  return queueOf(session).lines.add(() => runNow(session, line));
}

/** The same for a command that ends by itself. It resolves when that has ended, and later lines wait for it. */
export function runToEnd(session: Session, line: string): Promise<void> {
  return queueOf(session).lines.add(async () => {
    await runNow(session, line);
    await untilFree(session, terminalsStore(session).getState().current, LONGEST_COMMAND_MS);
  });
}

async function runNow(session: Session, line: string): Promise<void> {
  if (!session.source.isConnected()) return;
  const queue = queueOf(session);
  const { current, ids } = terminalsStore(session).getState();
  await untilFree(session, current, PATIENCE_MS);
  const all = [current, ...ids];
  const free = (await Promise.all(all.map((id) => lookAt(session, id)))).find(isAtLaptopPrompt);
  showTerminal(session, free?.id);
  // In Present mode, a stop shows the command and its output by itself.
  const guide = guideOf(session);
  const { presenting, dock } = session.view.getState();
  if (!dock.isLed && (!presenting || !guide || guide.isHeld)) showTool(session, 'terminal');
  type(session, `${line}\n`);
  queue.typedAt = performance.now();
}

/** Gives up so long after the last line was typed. */
async function untilFree(session: Session, id: string, mostMs: number): Promise<void> {
  const { typedAt } = queueOf(session);
  while (performance.now() - typedAt < mostMs) {
    if (isAtLaptopPrompt(await lookAt(session, id))) return;
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
  }
}

/** A terminal without its text. */
export const lookAt = ({ source }: Session, id: string): Promise<TerminalAnswer> =>
  source.query({ ask: 'terminal', id, since: Number.MAX_SAFE_INTEGER });

export const lastCommandAt = async ({ source }: Session, id: string): Promise<string> =>
  (await source.query({ ask: 'commandHistory', id })).at(-1) ?? '';
