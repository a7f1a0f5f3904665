/** What `kube-orrery render` does with a figure. */

import { playMoves } from '../../figures/controls/trials.ts';
import { type Film, type FilmFrame, loadFigures, mistakeOf, record, sceneAt } from '../../figures/index.ts';
import { type Recorded, type RecordOptions, usualMoves } from '../../figures/record.ts';
import { PictureError } from '../../headless/picture-error.ts';
import { placeOfStep, type Rendering, type Wanted } from '../../headless/pictures.ts';
import { firstValueOf, isPlayable, listOfValues } from '../../model/figures/controls.ts';
import { type Figure, type FigureMistake, plainText } from '../../model/figures/figure.ts';
import { languageNamedIn } from '../../model/figures/language.ts';
import { WIDE_FROM } from '../../model/figures/size.ts';
import { USUAL_LIMIT } from '../../model/work.ts';
import { languageFor } from '../../words/languages.ts';
import { type FoundFigure, sourceOf } from '../figures/findings.ts';
import { inLanguage } from '../figures/in-language.ts';
import { readFigureAt } from '../figures/site-files.ts';
import { reportOf } from './files.ts';

interface Choices {
  readonly block?: number;
  readonly value?: string;
}

export type FigurePicture = Rendering & { readonly title: string; readonly lang?: string };

/** `limit` is that of the job around it, which a process for the figure's language does not share. */
export async function pictureOfFigure(
  path: string,
  blocks: readonly FoundFigure[],
  choices: Choices,
  wanted: Wanted,
  limit: number = USUAL_LIMIT,
): Promise<FigurePicture> {
  const source = sourceOf(path, chosen(blocks, choices.block));
  const lang = 'text' in source ? languageFor(languageNamedIn(source.text)) : undefined;
  if (lang === undefined) return pictureInThisProcess(path, blocks, choices, wanted);
  const picture = inLanguage(lang, 'picture', limit, path, blocks, choices, wanted);
  if ('places' in picture) throw new PictureError(picture.places);
  return { ...picture, lang };
}

/** The figure at its end, after its buttons were pressed in turn or its task was solved. */
export async function pictureInThisProcess(
  path: string,
  blocks: readonly FoundFigure[],
  choices: Choices,
  { step, width = WIDE_FROM }: Wanted,
): Promise<FigurePicture> {
  const figureFound = chosen(blocks, choices.block);
  const source = sourceOf(path, figureFound);
  if ('what' in source) throw new PictureError([{ file: 0, ...source }]);
  const { line, text, place } = source;
  const report = (mistake: FigureMistake): string =>
    reportOf(source.path, { ...mistake, line: line + mistake.line - 1 });
  const wrong = (mistakes: readonly FigureMistake[]): PictureError =>
    new PictureError(mistakes.map((mistake) => ({ what: report(mistake) })));
  await loadFigures();
  const read = readFigureAt(text, place);
  if ('mistakes' in read) throw wrong(read.mistakes);
  const { figure } = read;
  const value =
    choices.value === undefined
      ? undefined
      : listOfValues(firstValueOf(figure)).with(0, valueIn(figure, choices.value));
  const moves = usualMoves(figure);
  let film: Film;
  try {
    const options = { layout: width < WIDE_FROM ? 'narrow' : 'wide', value, moves } as const;
    const first = played(figure, options);
    const { plan } = first.recorder.camera;
    ({ film } = plan ? played(figure, { ...options, plan }) : first);
  } catch (error) {
    throw wrong([mistakeOf(figure, error)]);
  }
  const steps = film.frames.filter(({ isStep }, i) => isStep || i === 0);
  const captionOf = ({ caption }: FilmFrame): string => plainText(caption);
  const frame = (
    step === undefined ? film.frames.at(-1) : steps[placeOfStep(step, steps.slice(1).map(captionOf))]
  ) as FilmFrame;
  const title = figure.title ?? (captionOf(frame) || 'Kubernetes cluster');
  return { scene: sceneAt(film, frame.startMs), caption: captionOf(frame), title };
}

function played(figure: Figure, options: RecordOptions): Recorded {
  const script = record(figure, options);
  const presses = figure.buttons.map((_, button) => ({ button }));
  return isPlayable(figure) && presses.length > 0 ? playMoves(figure, options, script, presses) : script;
}

function chosen(blocks: readonly FoundFigure[], number = blocks.length === 1 ? 1 : 0): FoundFigure {
  const block = blocks[number - 1];
  if (block !== undefined) return block;
  if (blocks.length === 0) throw new PictureError([{ file: 0, what: 'This file has no orrery block.' }]);
  const list = blocks.map(({ line }, i) => `${i + 1} (line ${line - 1})`).join(', ');
  throw new PictureError([{ file: 0, what: `Choose one of its figures with --block: ${list}.` }]);
}

/** Of the first switch, or else of the first slider. */
function valueIn({ switches: [toggle], sliders: [slider] }: Figure, given: string): number {
  if (toggle !== undefined) {
    if (given === 'on' || given === 'off') return Number(given === 'on');
    throw new PictureError(`--value has to be on or off for this figure's switch, not ${given}.`);
  }
  if (slider === undefined) throw new PictureError('--value needs a figure with a switch or a slider.');
  if (/^-?\d+(\.\d+)?$/.test(given) && Number(given) >= slider.from && Number(given) <= slider.to) return Number(given);
  throw new PictureError(
    `--value has to be a number from ${slider.from} to ${slider.to} for this figure's slider, not ${given}.`,
  );
}
