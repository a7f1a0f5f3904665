/** The scenery behind the shop and its customers. */
import { mix, OUTLINE, SURFACE } from '../colours.ts';
import { bottom, centre, overlaps, type Point, point, type Rect, rect, right } from '../geometry.ts';
import { around, boundsOf, box, type Drawing, disc, line, ornament, shifted } from './marks.ts';

const SKY = '#4aa8f0';
const SUN = '#ffd35c';
const LEAVES = '#4fbf7f';
const BARK = '#a9784f';
const STORM = '#66758c';
const WALLS = ['#f2a27c', '#8fb4f2', '#f2cd6b', '#8fd0b0'] as const;
const HEIGHTS = [34, 46, 28, 42, 30, 52, 38, 24, 48, 32, 54, 40, 50, 36];
/** Above this height there is room for tall houses and the sun. */
const TALL = 240;
/** An endless street has so many more houses on each side, this far apart. */
const FURTHER = 10;
const PLOT = 88;

/**
 * It rains while no customer is served, and the sun shines while all are. An endless street and its sky reach far beyond
 * the area, and the page cuts them off. No cloud or tree stands behind `words`.
 */
export function street(area: Rect, percent: number, isEndless = false, words?: Drawing): Drawing {
  const { x, y, width, height } = area;
  const isTall = height > TALL;
  const ground = bottom(area) - 8;
  const unit = Math.min(1.45, height / 160, width / 480);
  const heights = isTall
    ? HEIGHTS.slice(0, Math.round(width / 95)).map((one) => 2.8 * one)
    : HEIGHTS.map((one) => 0.62 * unit * one);
  const pitch = (width - 24) / heights.length;
  const isWet = percent === 0;
  const beyond = isEndless ? FURTHER * PLOT : 0;
  const sky = rect(x - beyond, y - beyond, width + 2 * beyond, height + beyond);
  // Beside low houses, a narrow margin would show only a sliver of a tall one.
  const gap = isTall ? 0 : 36;
  const further = HEIGHTS.slice(0, isEndless ? FURTHER : 0).map((one, i) => {
    const left = x - gap - (i + 1) * PLOT;
    const far = right(area) + gap + 6 + i * PLOT;
    const other = 80 - one;
    return [
      house(rect(left, ground - 3 * one, PLOT - 6, 3 * one + 4), i),
      house(rect(far, ground - 3 * other, PLOT - 6, 3 * other + 4), i + 1),
      i % 2 === 1 && [left, far + PLOT].map((at) => tree(point(at - 3, ground), unit)),
      i % 3 === 1 && [point(left, y - 36), point(far + PLOT, y - 12)].map((at) => cloud(at, 1.3, isWet)),
    ];
  });
  const hasSun = (isTall || (isEndless && unit > 1)) && percent === 100;
  // A tall street has the users' button in its right corner.
  const sunX = isTall ? x + 84 * unit : right(area) - 84 * unit;
  return ornament([
    box(sky, { radius: 20, fill: mix(isWet ? STORM : SKY, 15) }),
    hasSun && disc(point(sunX, y + 34 * unit), 22 * unit, { fill: SUN }),
    heights.map((one, i) => house(rect(x + 12 + i * pitch, ground - one, pitch - 6, one + 4), i, isTall ? 1 : 0.5)),
    further.toReversed(),
    [
      cloud(point(x + 60 * unit, y + 28 * unit), unit, isWet),
      cloud(point(right(area) - 56 * unit, y + 46 * unit), unit, isWet),
      ...[x + 26 * unit, right(area) - 26 * unit].map((at) => tree(point(at, ground), unit)),
    ].filter((one) => !overlaps(boundsOf(one), boundsOf(words))),
    box(rect(sky.x, ground, sky.width, 10), { fill: OUTLINE }),
  ]);
}

function cloud(at: Point, unit: number, isWet: boolean): Drawing {
  const fill = isWet ? mix(STORM, 55) : SURFACE;
  return [
    box(around(at, 64 * unit, 16 * unit), { fill }),
    disc(shifted(at, -6 * unit, -7 * unit), 13 * unit, { fill }),
    isWet &&
      [-20, -6, 8, 22].map((across, i) =>
        box(around(shifted(at, across * unit, (i % 2 ? 24 : 17) * unit), 3 * unit, 9 * unit), { fill: SKY }),
      ),
  ];
}

const tree = (foot: Point, unit: number): Drawing => [
  box(around(shifted(foot, 0, -15 * unit), 6 * unit, 30 * unit), { radius: 0, fill: BARK }),
  box(around(shifted(foot, 0, -46 * unit), 34 * unit, 54 * unit), { radius: 30, fill: mix(LEAVES, 75) }),
];

/** Its number in the street decides its colour. */
function house(area: Rect, number: number, scale = 1): Drawing {
  const { x, y, width, height } = area;
  const colour = WALLS[number % WALLS.length] ?? SKY;
  const gable = [point(x - 3, y + 1), point(centre(area).x, y - 28 * scale), point(right(area) + 3, y + 1)];
  const windows = Array.from({ length: 2 * Math.floor(height / 38 / scale) }, (_, i) =>
    point(x + width * (i % 2 ? 0.7 : 0.3), y + (24 + 36 * Math.floor(i / 2)) * scale),
  );
  return [
    box(area, { radius: 0, fill: mix(colour, 38) }),
    line(gable, { radius: 0, fill: mix(colour, 66) }),
    windows.map((at) => box(around(at, 16 * scale, 20 * scale), { radius: 4 * scale, fill: SURFACE })),
  ];
}
