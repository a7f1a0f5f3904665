/** Where the apps, the pipes and the verdicts of several flows stand. */
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { type Point, pathOf, point, pointAt, type Rect } from '../../../kit/geometry.ts';
import { around, type Drawing, shifted } from '../../../kit/sheet/marks.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import type { Party } from './parties.ts';

/** An app is still called when it has no pod left. */
export type Callee = Omit<Party, 'pod'> & Partial<Party>;

/** Users who are no pod are one more party. */
export type End = Callee | 'users';

export interface Flow {
  readonly from: Party | 'users';
  readonly to: Callee;
  readonly requests: readonly PastRequest[];
}

interface FlowLayout {
  cardOf(end: End): Rect;
  wayOf(flow: Flow): Point[];
  labelOf(flow: Flow, words: string, tone: 'good' | 'bad'): Drawing;
}

/** One app calls all the others, or all call it. Each flow has a row of its own, from left to right. */
export function asFan(sheet: Sheet, hub: End, flows: readonly Flow[]): FlowLayout {
  const pitch = sheet.by(126, 158);
  const height = sheet.by(106, 148);
  const isOutgoing = flows[0]?.from === hub;
  const widthOf = (end: End): number => (end === hub ? sheet.by(190, 136) : sheet.by(290, 136));
  const middle = sheet.height / 2 - 10;
  const rowOf = (flow: Flow): number => middle + pitch * (flows.indexOf(flow) - (flows.length - 1) / 2);
  const wayOf = (flow: Flow): Point[] =>
    [18 + widthOf(flow.from), sheet.width - 18 - widthOf(flow.to)].map((x) =>
      point(x, rowOf(flow) + sheet.by(16, -44)),
    );
  return {
    wayOf,
    cardOf(end) {
      const width = widthOf(end);
      const x = (end === hub) === isOutgoing ? 6 + width / 2 : sheet.width - 6 - width / 2;
      if (end === hub) return around(point(x, middle), width, height + pitch * (flows.length - 1));
      return around(point(x, rowOf(flows.find(({ from, to }) => from === end || to === end) as Flow)), width, height);
    },
    labelOf(flow, words, tone) {
      const path = pathOf(wayOf(flow));
      const style = { tone, width: path.length - sheet.by(40, -14), lines: sheet.by(1, 3), isName: true };
      return pill(shifted(pointAt(path, 0.5), 0, sheet.by(-36, 60)), words, style);
    },
  };
}

/** The apps stand in this order, and a flow that is not between neighbours takes an arc. */
export function inLine(sheet: Sheet, ends: readonly End[], flows: readonly Flow[]): FlowLayout {
  const isFew = ends.length < 4;
  // `along` runs through the line of apps, and `across` away from it, to the pipes that pass an app by.
  const long = isFew ? sheet.by(140, 112) : ends.length < 6 ? sheet.by(128, 84) : sheet.by(112, 68);
  const thick = sheet.by(156, 236);
  const pitch = (sheet.by(944, 644) - long) / Math.max(1, ends.length - 1);
  const arcs = flows.filter(({ from, to }) => ends.indexOf(to) - ends.indexOf(from) !== 1);
  const spanOf = ({ from, to }: Flow): number => Math.abs(ends.indexOf(to) - ends.indexOf(from));
  arcs.sort((one, other) => spanOf(one) - spanOf(other));
  const middle = sheet.by(Math.min(440, 270 + 34 * arcs.length), 8 + thick / 2);
  const at = (along: number, across = 0): Point =>
    sheet.by(point(along, middle - across), point(middle + across, along));
  const placeOf = (one: End): number => 8 + long / 2 + pitch * ends.indexOf(one);
  const step = Math.min(sheet.by(72, 130), sheet.by(330, 200) / Math.max(1, arcs.length));
  const slotOf = (flow: Flow, end: End): number => {
    const sideOf = ({ from, to }: Flow): number => Math.sign(placeOf(from === end ? to : from) - placeOf(end));
    const rank = (one: Flow): number => sideOf(one) * (100 - arcs.indexOf(one));
    const own = arcs.filter(({ from, to }) => from === end || to === end).sort((one, other) => rank(one) - rank(other));
    return placeOf(end) + ((own.indexOf(flow) - (own.length - 1) / 2) * (long - 20)) / Math.max(2, own.length);
  };
  const wayOf = (flow: Flow): Point[] => {
    if (!arcs.includes(flow)) return [at(placeOf(flow.from) + long / 2), at(placeOf(flow.to) - long / 2)];
    const height = thick / 2 + step * (arcs.indexOf(flow) + 1);
    const start = slotOf(flow, flow.from);
    const end = slotOf(flow, flow.to);
    return [at(start, thick / 2), at(start, height), at(end, height), at(end, thick / 2)];
  };
  return {
    wayOf,
    cardOf: (end) => around(at(placeOf(end)), sheet.by(long, thick), sheet.by(thick, long)),
    labelOf(flow, words, tone) {
      const centre = pointAt(pathOf(wayOf(flow)), 0.5);
      if (arcs.includes(flow))
        return (
          (!sheet.isNarrow || arcs.length === 1) &&
          pill(centre, words, { tone, ...sheet.by({ width: 420 }, { width: 200, lines: 3 }) })
        );
      const width = sheet.by(pitch - long - 14, thick + 8);
      return isFew && pill(shifted(centre, 0, sheet.by(-52, -20)), words, { tone, width, lines: 2, isName: true });
    },
  };
}
