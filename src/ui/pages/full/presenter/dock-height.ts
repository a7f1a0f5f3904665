/** How high the dock is on the wall, until the presenter drags its edge. */
import { useCallback, useSyncExternalStore } from 'react';
import { AFTERWORDS } from '../../../../model/protocol/story.ts';
import { plain } from '../../../features/terminal/paint.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { useSession } from '../../../session/context.ts';
import { perSession } from '../../../session/per-session.ts';
import { useView } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';

/** A command, its one line of output, and the prompt. The headline gives up that much room, so the picture keeps its size. */
const FEWEST_ROWS = 3;
/** The picture keeps more than half of its height. */
const MOST_ROWS = 10;
/** Any other tool, and a split dock, is as high as so many. The map then still fits without scrolling. */
const TOOL_ROWS = 6;
/** No more characters than these are needed to fill them. */
const MOST_READ = 8_000;

/** Pixels on a screen of 1280 × 720: of a row of the terminal, and of the pane's header with the margins. */
const ROW = 27;
const FRAME = 33;

const heightOf = (rows: number): number => FRAME + rows * ROW;

export const LEAST_DOCK = heightOf(FEWEST_ROWS);

/** `after` is the command whose output has given way to the story. */
const foldStore = perSession(() => createImmerStore<{ readonly after?: object }>({}));

/** Shrinks the terminal to its few lines until the next command. */
export const foldTerminal = (session: Session): void =>
  foldStore(session).setState({ after: terminalsStore(session).getState().typedAt });

/** In pixels on a screen of 1280 × 720. A terminal alone is as high as its last output needs. */
export function useDockHeight(): number {
  const session = useSession();
  const hasOnlyTerminal = useView(({ dock }) => dock.panes.every((tool) => tool === 'terminal'));
  const subscribe = useCallback(
    (onChange: () => void) => {
      const stops = [terminalsStore(session), foldStore(session), session.story].map((one) => one.subscribe(onChange));
      return () => {
        for (const stop of stops) stop();
      };
    },
    [session],
  );
  return heightOf(useSyncExternalStore(subscribe, () => (hasOnlyTerminal ? rowsNow(session) : TOOL_ROWS)));
}

/** The output of a command that only reads, or that fails, is the answer. After a change, the headline and the picture are. */
function rowsNow(session: Session): number {
  const { shown, typedAt, size } = terminalsStore(session).getState();
  if (shown?.editor) return MOST_ROWS;
  if (shown === undefined || typedAt?.terminal !== shown.id) return FEWEST_ROWS;
  if (typedAt === foldStore(session).getState().after || hasChangedSinceCommand(session)) return FEWEST_ROWS;
  const lines = linesSinceCommand(session);
  const rows = lines.reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / (size?.columns ?? 80))), 0);
  return Math.min(MOST_ROWS, Math.max(FEWEST_ROWS, rows));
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
