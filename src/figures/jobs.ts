/** What a page asks of the worker that runs its figures. */

import type { Figure, FigureMistake } from '../model/figures/figure.ts';
import type { Files } from '../model/steps/steps.ts';
import type { Still } from '../scene/figure/drawing.ts';
import type { Film } from '../scene/figure/film.ts';
import type { Tick, TickOrder } from '../scene/figure/live.ts';
import { filesOf } from './files.ts';
import { loadAhead, withParts } from './on-demand.ts';
import { type ReadFigure, readFigure } from './read.ts';
import { type RecordOptions, record, stillOf } from './record.ts';

export interface Job extends RecordOptions {
  readonly want: keyof Results;
  readonly text: string;
  readonly files?: Files;
  readonly order?: TickOrder;
  /** The language that the engine has to be started in, unless that is English. */
  readonly lang?: string;
}

export interface Results {
  /** The paths of the files that the text names. */
  readonly files: readonly string[];
  readonly still: Still;
  readonly film: Film;
  /** The frame of a live run that `order` asks for. */
  readonly tick: Tick;
  /** Warnings and notes. A figure that fails its check has mistakes instead. */
  readonly check: readonly FigureMistake[];
}

export type Reply = { readonly result: Results[keyof Results] } | { readonly mistakes: readonly FigureMistake[] };

/** A live run asks about the same figure several times a second. */
let latest: { readonly id: number; readonly read: ReadFigure } | undefined;

export async function replyTo(job: Job): Promise<Reply> {
  if (job.want === 'files') return { result: filesOf(job.text).map(({ path }) => path) };
  const { order } = job;
  const read = order && latest?.id === order.id ? latest.read : await withParts(() => readFigure(job.text, job.files));
  if (order) latest = { id: order.id, read };
  if ('mistakes' in read) return read;
  const { figure } = read;
  await loadAhead(figure);
  try {
    if (job.want !== 'check') return { result: await play(figure, job) };
    const { checkFigure } = await import('./check.ts');
    const { mistakes, remarks } = await withParts(() => checkFigure(figure));
    return mistakes.length > 0 ? { mistakes } : { result: remarks };
  } catch (error) {
    const { mistakeOf } = await import('./check.ts');
    return { mistakes: [mistakeOf(figure, error)] };
  }
}

async function play(figure: Figure, job: Job): Promise<Results[keyof Results]> {
  const { want, order } = job;
  if (order) {
    const { tickOf } = await import('./live/kept.ts');
    return withParts(() => tickOf(figure, job, order));
  }
  if (want === 'film') return withParts(() => record(figure, job).film);
  return withParts(() => stillOf(figure));
}
