/** The lanes to the left of the rows, in which the arrows of calls run. */

import { groupBy } from '../../kit/group-by.ts';
import type { ShownRow } from './index.ts';
import type { Call } from './order.ts';

export interface Arrow<R extends ShownRow> {
  readonly from: R;
  readonly to: R['bars'][number];
  /** The row of the Service's bar. */
  readonly row: R;
  readonly isFailing: boolean;
}

/** The arrows of one caller share a lane, and so do callers whose arrows pass different rows. Short ones run inside. */
export function lanesOf<R extends ShownRow>(
  rows: readonly R[],
  calls: readonly Call[],
  startsBelowBars: (row: R) => boolean,
): Arrow<R>[][] {
  const arrows = calls.flatMap(({ from: { id }, service, isFailing }): Arrow<R>[] => {
    const from = rows.find((row) => row.id === id);
    if (from === undefined) return [];
    return rows.flatMap((row) =>
      row.bars.filter(({ key }) => key === service).map((to) => ({ from, to, row, isFailing })),
    );
  });
  const trunks = [...groupBy(arrows, ({ from }) => from)].map(([from, own]) => {
    const start = rows.indexOf(from) + (startsBelowBars(from) ? 0.25 : -0.25);
    const places = [start, ...own.map(({ row }) => rows.indexOf(row))];
    return { own, top: Math.min(...places), end: Math.max(...places) };
  });
  const lanes: (typeof trunks)[] = [];
  for (const trunk of trunks.sort((one, other) => one.end - one.top - (other.end - other.top))) {
    const free = lanes.find((lane) => lane.every(({ top, end }) => end < trunk.top || top > trunk.end));
    if (free) free.push(trunk);
    else lanes.push([trunk]);
  }
  return lanes.map((lane) => lane.flatMap(({ own }) => own));
}
