/** The map's own shapes. Apps have hues, blue means that Kubernetes acts now, amber waits, and red is wrong. */

import { BAD, BRAND, inkOf, mix, ON_BRAND, OUTLINE, pipeOf, SURFACE, strongOf } from '../../kit/colours.ts';
import { type Point, point } from '../../kit/geometry.ts';
import type { Colour, Paint } from '../../kit/scene.ts';
import { NODE_BAR, ON_NODE_BAR } from '../../kit/sheet/colours.ts';
import { type Drawing, disc, line, ornament, shifted } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';

export const AMBER = '#f0a92b';

/** What the sentence does not name gets lighter, and keeps its hue. */
export const hueIn = ({ stepsBack }: { readonly stepsBack: boolean }, colour: Colour): Colour =>
  stepsBack ? mix(colour, 55, 'light-dark(#ffffff, #5a6575)') : colour;

export const FAILING_PIPE = pipeOf(BAD);

/** It points down, in the direction of the requests to an app of this colour. */
export function arrowhead(tip: Point, colour: Colour): Drawing {
  const barbs = [shifted(tip, -px(4.5), -px(4.5)), tip, shifted(tip, px(4.5), -px(4.5))];
  return ornament(line(barbs, { radius: 0, stroke: strongOf(colour), strokeWidth: px(1.75) }));
}

/** A ring fills in so many steps, so that it is not drawn again at every frame. */
const RING_STEPS = 24;

/** A wait, with so much of its time gone. */
export function ring(at: Point, share: number, radius = 8, strokeWidth = 0.56 * radius): Drawing {
  const arc = Array.from({ length: Math.max(1, Math.round(share * RING_STEPS)) + 1 }, (_, i) => {
    const angle = (2 * Math.PI * i) / RING_STEPS;
    const [x, y] = [Math.sin(angle), -Math.cos(angle)].map((side) => Math.round(10 * radius * side) / 10);
    return point(at.x + (x as number), at.y + (y as number));
  });
  return [
    disc(at, radius, { stroke: mix(AMBER, 30), strokeWidth }),
    line(arc, { radius: 0, stroke: AMBER, strokeWidth }),
  ];
}

export const NUMBER_RADIUS = 13;

/** The number of a step in the chain. */
export const numberBadge = (at: Point, number: number, isNow: boolean): Drawing => [
  disc(at, NUMBER_RADIUS, { fill: isNow ? BRAND : NODE_BAR, stroke: SURFACE, strokeWidth: 2 }),
  text(at, String(number), { width: 26, isBold: true, colour: isNow ? ON_BRAND : ON_NODE_BAR }),
];

/** A pod as a Service or a rule knows it. */
export const endpointDot = (at: Point, paint: Paint): Drawing =>
  disc(at, 6, { stroke: paint.fill ? inkOf(paint.fill) : OUTLINE, strokeWidth: 1.5, ...paint });
