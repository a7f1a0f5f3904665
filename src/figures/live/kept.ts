/** The one live run that the worker keeps, so that a frame costs the same however long the reader has played. */
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { Figure } from '../../model/figures/figure.ts';
import type { Tick, TickOrder } from '../../scene/figure/live.ts';
import type { RecordOptions } from '../record.ts';
import { LiveRun } from './run.ts';

let kept: { readonly key: string; readonly run: LiveRun } | undefined;

export function tickOf(figure: Figure, options: RecordOptions, { id, from, move }: TickOrder): Tick {
  const keyAt = (moment: TickOrder['from']): string => JSON.stringify([id, options.layout, moment?.position]);
  const known = kept?.key === keyAt(from) ? kept.run : undefined;
  // A run that throws is left in the middle of a step, and must not be used again.
  kept = undefined;
  const run = known ?? new LiveRun(figure, options, from);
  const tick = run.tick(move);
  stopIfPartMissed();
  kept = { key: keyAt(tick.moment), run };
  return tick;
}
