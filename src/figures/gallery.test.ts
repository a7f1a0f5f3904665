// @module-tag slow
// @module-tag first

import { expect, it } from 'vitest';
import { galleryFiles } from '../../scripts/build/gallery-page.ts';
import { sampleInCi } from '../engine/testing/effort.ts';
import { loneButtonOf } from '../model/figures/controls.ts';
import { sizeOf } from '../model/figures/size.ts';
import { IDEAS } from '../model/view-addresses.ts';
import { fitsIn, galleryEntries } from '../server/figures/gallery.ts';
import { flawsOf } from '../testing/scenes/flaws.ts';
import { checkFigure, loadFigures, readFigure, stillOf } from './index.ts';
import { cardsIn } from './map-parts.ts';
import { type Films, type Fit, filmsOf } from './record.ts';

await loadFigures();

const ENTRIES = galleryEntries(galleryFiles());
const KNOWN = fitsIn(galleryFiles());
const fits: Record<string, Fit | undefined> = {};

const isEnough = (known: Fit | undefined, { letters = 0, spans, plan }: Fit = {}): boolean =>
  JSON.stringify(known?.plan) === JSON.stringify(plan) &&
  (known?.letters ?? -1) >= letters &&
  (['wide', 'narrow'] as const).every((layout) =>
    (spans?.[layout] ?? []).every(([top, end]) =>
      known?.spans?.[layout].some(([from, to]) => from <= top + 4 && to >= end - 4),
    ),
  );

/** Only the narrow half of a still is looked at, so no wide film is recorded for it. */
const onlyNarrow =
  (films: Films): Films =>
  () =>
    films('narrow');

it('has a figure for every picture', () => {
  expect(IDEAS.filter((idea) => !ENTRIES.some(({ text }) => text.includes(`view: idea/${idea}`)))).toEqual([]);
});

it.each(sampleInCi(ENTRIES, 4))('"$title" has no mistakes or warnings, and fits a phone', ({ id, text, files }) => {
  const read = readFigure(text, files);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  const { figure } = read;
  const { mistakes, remarks, fit } = checkFigure(figure);
  fits[id] = isEnough(KNOWN[id], fit) ? KNOWN[id] : fit;
  expect([...mistakes, ...remarks.filter(({ level }) => level === 'warning')]).toEqual([]);
  if (fit?.spans !== undefined) return;
  const films = filmsOf(figure, fit);
  const { frames } = films('narrow', undefined, loneButtonOf(figure) ? [true] : []);
  // A message in flight passes over whatever is at the end of its wire.
  const atRest = frames.map(({ scene }) => ({
    ...scene,
    boxes: scene.boxes.filter(({ id }) => !id.startsWith('message/')),
  }));
  expect(atRest.flatMap((scene) => flawsOf(scene))).toEqual([]);
  if (figure.view !== undefined) return;
  expect(new Set(frames.map(({ scene }) => scene.height)).size).toBe(1);
  expect(frames.at(-1)?.scene.height).toBe(sizeOf(text, 'narrow', stillOf(figure, fit, onlyNarrow(films))).height);
  if (cardsIn(figure).length === figure.show.length)
    expect(stillOf(figure, {}, onlyNarrow(filmsOf(figure))).narrow.height).toBe(sizeOf(text, 'narrow').height);
  const marks = frames.flatMap(({ scene }) => scene.boxes.flatMap((box) => box.marks));
  expect(marks.filter((mark) => mark.type === 'text' && mark.size < 14)).toEqual([]);
});

// Measuring all figures would double the time of a build. `vitest -u` writes the file again.
it('knows how much room each figure needs', async () => {
  const rows = ENTRIES.map(({ id }) => `${id} ${JSON.stringify(fits[id] ?? KNOWN[id] ?? {})}\n`);
  await expect(rows.join('')).toMatchFileSnapshot('./gallery/fits.txt');
});
