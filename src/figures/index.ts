/** Reads, checks and records figures, with all views and parts of the engine. A page uses jobs.ts instead. */
import { loadAllParts } from '../engine/parts.ts';
import { loadFigureViews } from './camera.ts';

export type { Still } from '../scene/figure/drawing.ts';
export { type Film, type FilmFrame, frameAt, sceneAt } from '../scene/figure/film.ts';
export { slideSteps } from '../scene/figure/slide-steps.ts';
export { checkFigure, mistakeOf } from './check.ts';
export { filesOf } from './files.ts';
export { readFigure } from './read.ts';
export { type Films, type Fit, filmsOf, type RecordOptions, record, stillOf } from './record.ts';

let loading: Promise<unknown> | undefined;

/** Call it first. After that, reading, checking and recording a figure are synchronous. */
export async function loadFigures(): Promise<void> {
  if (loading === undefined) loadAllParts();
  loading ??= loadFigureViews();
  await loading;
}
