import type { LoadedEvent } from '../../model/channel/source.ts';
import type { HistoryView } from '../../model/protocol/playback.ts';
import type { Drawing } from '../../scene/figure/drawing.ts';

export interface Past {
  readonly view: HistoryView | undefined;
  /** A branch that an act in the past has just begun, until the notice is closed or the reader acts again. */
  readonly begun: number | undefined;
  /** The action whose Undo began it. */
  readonly undone?: string | undefined;
  /** How far a run is loaded, 0 to 1. */
  readonly loading: number | undefined;
  readonly loaded: LoadedEvent | undefined;
  /** What the link of the run that is being loaded says it looks like. */
  readonly picture?: Drawing | undefined;
}

export const NO_PAST: Past = {
  view: undefined,
  begun: undefined,
  loading: undefined,
  loaded: undefined,
};
