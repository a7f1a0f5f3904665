/** How many lines the terminal gets on the wall. */
import { useCallback, useSyncExternalStore } from 'react';
import { AFTERWORDS } from '../../../../model/protocol/story.ts';
import { plain } from '../../../features/terminal/paint.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { useSession } from '../../../session/context.ts';
import { perSession } from '../../../session/per-session.ts';
import type { Session } from '../../../session/session.ts';

/** A command, its one line of output, and the prompt. */
const FEWEST_ROWS = 3;
/** The picture keeps more than half of its height. */
export const MOST_ROWS = 10;
/** All that the headline leaves. */
export const MAXIMISED_ROWS = 18;
/** No more characters than these are needed to fill them. */
const MOST_READ = 8_000;

interface Fold {
  /** The command whose output has given way to the story. */
  readonly after?: object;
  /** The command after which the presenter has turned to the terminal again. */
  readonly wantedAfter?: object;
}

export const foldStore = perSession(() => createImmerStore<Fold>({}));

/** Shrinks the terminal to its few lines until the next command. */
export const foldTerminal = (session: Session): void =>
  foldStore(session).setState({ after: terminalsStore(session).getState().typedAt, wantedAfter: undefined });

/** Keeps the terminal in sight until the next command or step. */
export const wantTerminal = (session: Session): void =>
  foldStore(session).setState({ wantedAfter: terminalsStore(session).getState().typedAt });

/** Whether its command has ended and has left nothing to read, so that an answer may take its room. */
export function isTerminalDone(session: Session): boolean {
  const { shown, typedAt } = terminalsStore(session).getState();
  const { after, wantedAfter } = foldStore(session).getState();
  if (shown === undefined || typedAt?.terminal !== shown.id || typedAt === wantedAfter) return false;
  if (shown.waitsFor !== 'command') return false;
  const { length } = linesSinceCommand(session);
  // The first line is the command, and the last one the next prompt.
  return typedAt === after || length === 2 || (length > 2 && hasChangedSinceCommand(session));
}

/** Renders again when the terminal, the story or the presenter changes what is read. */
export function useStrip<Value>(read: (session: Session) => Value): Value {
  const session = useSession();
  const subscribe = useCallback(
    (onChange: () => void) => {
      const stops = [terminalsStore(session), foldStore(session), session.story].map((one) => one.subscribe(onChange));
      return () => {
        for (const stop of stops) stop();
      };
    },
    [session],
  );
  return useSyncExternalStore(subscribe, () => read(session));
}

/** The output of a command that only reads, or that fails, is the answer. After a change, the headline and the picture are. */
export function rowsNow(session: Session): number {
  const { shown, typedAt, size } = terminalsStore(session).getState();
  if (shown?.editor) return MAXIMISED_ROWS;
  if (shown === undefined || typedAt?.terminal !== shown.id) return FEWEST_ROWS;
  if (typedAt === foldStore(session).getState().after || hasChangedSinceCommand(session)) return FEWEST_ROWS;
  const lines = linesSinceCommand(session);
  const rows = lines.reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / (size?.columns ?? 80))), 0);
  return Math.min(MAXIMISED_ROWS, Math.max(FEWEST_ROWS, rows));
}

function linesSinceCommand(session: Session): string[] {
  const { shown, typedAt } = terminalsStore(session).getState();
  if (shown === undefined || typedAt === undefined) return [];
  const start = Math.max(0, typedAt.end - shown.from);
  return plain(shown.text.slice(start, start + MOST_READ)).split('\n');
}

function hasChangedSinceCommand({ mirror, story }: Session): boolean {
  const { at = 0 } = mirror.marks.findLast((mark) => mark.at <= mirror.now && mark.fact.say === 'command') ?? {};
  const { beats = [] } = story.getState().story ?? {};
  return beats.some(({ actor, fact, from }) => actor === 'user' && from >= at && !AFTERWORDS.has(fact.say));
}
