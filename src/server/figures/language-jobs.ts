/** What in-language.ts can ask of the process that has a figure's language. */
import { loadFigures, readFigure, type Still } from '../../figures/index.ts';
import { PictureError } from '../../headless/picture-error.ts';
import type { Figure } from '../../model/figures/figure.ts';
import type { Files } from '../../model/steps/steps.ts';
import { beginJob, WorkLimitError } from '../../model/work.ts';
import { whyTooLarge } from '../commands/progress.ts';
import { type FigurePicture, pictureInThisProcess } from '../commands/render-figure.ts';
import { type Checked, checkedOf, recordingsOf } from './build.ts';
import type { RecordedFigure } from './recordings.ts';

/** The process that asks has read the same text without a mistake. */
const figureOf = (text: string, files: Files): Figure => (readFigure(text, files) as { figure: Figure }).figure;

async function picture(
  limit: number,
  ...values: Parameters<typeof pictureInThisProcess>
): Promise<FigurePicture | Pick<PictureError, 'places'>> {
  try {
    const end = beginJob({ limit });
    return await pictureInThisProcess(...values).finally(end);
  } catch (error) {
    if (error instanceof WorkLimitError) return { places: [{ file: 0, what: whyTooLarge(error) }] };
    if (error instanceof PictureError) return { places: error.places };
    throw error;
  }
}

export const JOBS = {
  check: (text: string, files: Files, limit: number): Checked => checkedOf(figureOf(text, files), { limit }),
  record: (text: string, files: Files, still: Still): RecordedFigure => recordingsOf(figureOf(text, files), still),
  picture,
};

export async function runJob(name: keyof typeof JOBS, values: readonly unknown[]): Promise<unknown> {
  await loadFigures();
  return (JOBS[name] as (...values: readonly unknown[]) => unknown)(...values);
}
