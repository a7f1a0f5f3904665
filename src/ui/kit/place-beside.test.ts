import { expect, it } from 'vitest';
import { overlaps, rect } from '../../scene/kit/geometry.ts';
import { KEEP_CLEAR, placeBeside } from './place-beside.ts';

const ROOM = { width: 1000, height: 600 };
const MENU = { width: 200, height: 160 };

it('stands next to its subject, inside the room', () => {
  expect(placeBeside(rect(940, 560, 50, 30), MENU, [], ROOM)).toSatisfy(
    ({ x, y }) => x + MENU.width <= 1000 && y + MENU.height <= 600 && (x === 730 || y === 390),
  );
});

it('goes further away rather than hide a plug, but hides a word rather than go far', () => {
  const subject = rect(480, 280, 40, 40);
  const ring = [rect(300, 230, 400, 30), rect(300, 340, 400, 30)];
  const areaWith = (weight: number) => ({
    ...placeBeside(
      subject,
      MENU,
      ring.map((one) => ({ ...one, weight })),
      ROOM,
    ),
    ...MENU,
  });
  expect(ring.some((one) => overlaps(one, areaWith(KEEP_CLEAR)))).toBe(false);
  expect(ring.some((one) => overlaps(one, areaWith(10)))).toBe(true);
});
