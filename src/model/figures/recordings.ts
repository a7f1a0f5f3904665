/**
 * The films that a site's build records, so that a reader needs no engine to play them. One script has the films of one
 * figure in one layout. It is read only by the version of Orrery that wrote it.
 */
import type { Values } from './controls.ts';
import type { FigureLayout } from './size.ts';

/** By `recordingKey`. */
type Recordings<Film> = Readonly<Partial<Record<string, Film>>>;

export const RECORDINGS_FOLDER = 'recordings';

/** The script's name in `figures/`, without its ending. */
export const recordingsName = (id: string, layout: FigureLayout): string => `${RECORDINGS_FOLDER}/${id}-${layout}`;

export const recordingKey = (value: Values | undefined, moves: readonly unknown[]): string =>
  JSON.stringify([value, moves]);

/**
 * Frames are much alike, so each distinct object or list is written once, as a row of a table. Later rows refer to it
 * as `[ROW]`, and the last row is the whole. Unpacked frames share what they have in common, which also saves memory.
 */
export function packed(recordings: Recordings<object>): string {
  const rows = new Map<string, number>();
  const cellOf = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    const cells = (Array.isArray(value) ? [] : {}) as Record<string, unknown>;
    for (const [key, part] of Object.entries(value)) cells[key] = cellOf(part);
    const row = JSON.stringify(cells);
    if (!rows.has(row)) rows.set(row, rows.size);
    return [rows.get(row)];
  };
  cellOf(recordings);
  return `[${[...rows.keys()]}]`;
}

export function unpacked<Film>(table: string): Recordings<Film> {
  const rows: Record<string, unknown>[] = JSON.parse(table);
  for (const row of rows)
    for (const [key, cell] of Object.entries(row)) if (Array.isArray(cell)) row[key] = rows[cell[0]];
  return rows.at(-1) as Recordings<Film>;
}
