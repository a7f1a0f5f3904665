import { expect, it } from 'vitest';
import { point, rect } from '../../kit/geometry.ts';
import { clearOfText } from './clear-of-text.ts';

const NAME = rect(0, 0, 100, 20);
const SHEET = { width: 400, height: 400, wires: [] };

it('leaves a badge where it is while no word is near', () => {
  expect(clearOfText(SHEET, [NAME], [point(50, 60)], 13)).toEqual([point(50, 60)]);
});

it('moves two badges together when one of them touches a name', () => {
  expect(clearOfText(SHEET, [NAME], [point(95, 32), point(122, 32)], 13)).toEqual([point(95, 38), point(122, 38)]);
});

it('puts a badge between two lines that leave too little room', () => {
  expect(clearOfText(SHEET, [NAME, rect(0, 48, 100, 20)], [point(50, 31)], 13)).toEqual([point(50, 34)]);
});

it('moves a badge neither onto a wire nor off the sheet', () => {
  const at = point(50, 32);
  const wires = [{ points: [point(0, 46), point(400, 46)] }];
  expect(clearOfText({ ...SHEET, wires }, [NAME], [at], 13)).toEqual([at]);
  expect(clearOfText({ ...SHEET, height: 46 }, [NAME], [at], 13)).toEqual([at]);
});
