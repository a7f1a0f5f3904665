/** Reads, checks and records figures, in Node and in a page's worker (figure.worker.ts). */
import { loadAllParts } from '../engine/parts.ts';
import { loadFigureViews } from './record.ts';

export { type Film, type FilmFrame, frameAt, sceneAt } from '../scene/figure/film.ts';
export { mistakeOf, mistakesOf } from './check.ts';
export { filesOf } from './files.ts';
export { readFigure } from './read.ts';
export { type RecordOptions, record, stillOf } from './record.ts';

let loading: Promise<unknown> | undefined;

/** Call it first. After that, reading, checking and recording a figure are synchronous. */
export async function loadFigures(): Promise<void> {
  if (loading === undefined) loadAllParts();
  loading ??= loadFigureViews();
  await loading;
}
