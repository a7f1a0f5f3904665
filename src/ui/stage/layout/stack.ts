import type { Elastic } from './measures.ts';

export interface Row extends Elastic {
  readonly id: string;
}

export interface Placed {
  readonly y: number;
  readonly height: number;
}

/** A row that is always as high. */
export const fixed = (id: string, height: number): Row => ({ id, least: height, wanted: height, most: height });

export const elastic = (id: string, size: Elastic): Row => ({ id, ...size });

/**
 * Puts rows below each other and shares out the height: first to what each wants, then to what it can use at most.
 * Rows that need more than there is keep their least height, and the view is scrolled.
 */
export function stack(height: number, rows: readonly Row[]): ReadonlyMap<string, Placed> {
  const heights = rows.map(({ least }) => least);
  for (const aim of ['wanted', 'most'] as const) {
    const left = height - sum(heights);
    const lacking = rows.map((row, i) => Math.max(0, row[aim] - heights[i]!));
    const all = sum(lacking);
    if (left <= 0 || all === 0) continue;
    const share = Math.min(1, left / all);
    for (const [i, lack] of lacking.entries()) heights[i]! += Math.floor(lack * share);
  }
  const placed = new Map<string, Placed>();
  let y = 0;
  for (const [i, { id }] of rows.entries()) {
    placed.set(id, { y, height: heights[i]! });
    y += heights[i]!;
  }
  return placed;
}

export const leastHeight = (rows: readonly Row[]): number => sum(rows.map(({ least }) => least));

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
