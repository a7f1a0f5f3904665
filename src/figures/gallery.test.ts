import { beforeAll, expect, it } from 'vitest';
import { galleryFiles } from '../../scripts/gallery-page.ts';
import { sizeOf } from '../model/figures/size.ts';
import { flawsOf } from '../scene/testing/flaws.ts';
import { galleryEntries } from '../server/figures/gallery.ts';
import { loadFigures, mistakesOf, readFigure, record } from './index.ts';

beforeAll(loadFigures);

it.each(galleryEntries(galleryFiles()))('"$title" has no mistakes, and fits a phone', ({ text, files }) => {
  const read = readFigure(text, files);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  const { figure } = read;
  expect(mistakesOf(figure)).toEqual([]);
  const { frames } = record(figure, { layout: 'narrow', moves: figure.button ? [true] : [] }).film;
  expect(frames.flatMap(({ scene }) => flawsOf(scene))).toEqual([]);
  if (figure.view !== undefined) return;
  expect(frames.at(-1)?.scene.height).toBe(sizeOf(text, 'narrow').height);
  const marks = frames.flatMap(({ scene }) => scene.boxes.flatMap((box) => box.marks));
  expect(marks.filter((mark) => mark.type === 'text' && mark.size < 14)).toEqual([]);
});
