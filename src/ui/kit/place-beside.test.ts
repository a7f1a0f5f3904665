import { expect, it } from 'vitest';
import { overlaps, rect } from '../../scene/kit/geometry.ts';
import { clearHeightBeside, KEEP_CLEAR, placeBeside } from './place-beside.ts';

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

it('finds a place that hides no plug for something as high as the tallest gap between them', () => {
  const subject = rect(480, 280, 40, 40);
  const plugs = [rect(0, 20, 1000, 30.5), rect(0, 400, 1000, 30)].map((one) => ({ ...one, weight: KEEP_CLEAR }));
  const word = { ...rect(0, 200, 1000, 14), weight: 10 };
  const size = { width: 200, height: clearHeightBeside(subject, 200, [...plugs, word], ROOM) };
  expect(size.height).toBe(349);
  const area = { ...placeBeside(subject, size, [...plugs, word], ROOM), ...size };
  expect([subject, ...plugs].filter((one) => overlaps(one, area))).toEqual([]);
});
