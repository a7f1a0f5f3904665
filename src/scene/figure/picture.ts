/** The picture of an idea in a figure: as beside a lesson, in larger type, and only as high as it needs to be. */

import type { ClusterState } from '../../model/state/cluster-state.ts';
import { BAD, SOFT } from '../kit/colours.ts';
import type { Focus } from '../kit/focus.ts';
import { bottom, type Point, point } from '../kit/geometry.ts';
import type { Box } from '../kit/scene.ts';
import { drawn, keyIn, sceneOf } from '../kit/sheet/frame.ts';
import type { Picture } from '../kit/sheet/sheet.ts';
import { TITLE, text, withType } from '../kit/sheet/type.ts';
import type { FigureSight } from './context.ts';
import type { Span } from './film.ts';
import { withoutLooseWires } from './hiding.ts';
import type { FigureScene } from './index.ts';

/** These are 16 px in a column of 720 px, and 14 px on a phone. */
const TYPE = { wide: 22, narrow: 21 };
const COUNTER_HEIGHT = 44;
/** Of the room that its controls would take, a picture keeps no more than this. */
const GAP = 28;

export interface Framing {
  readonly subject: string;
  readonly isNarrow: boolean;
  /** The parts of the sheet's height that are shown. Without them, it is the whole sheet. */
  readonly bands?: readonly Span[];
  readonly counter?: FigureSight['counter'];
  /** Leaves out what the author hides. */
  readonly kept?: (boxes: readonly Box[]) => readonly Box[];
}

export function pictureScene(picture: Picture, state: ClusterState, focus: Focus, framing: Framing): FigureScene {
  const { subject, isNarrow, counter, kept = (all) => all } = framing;
  return withType(isNarrow ? TYPE.narrow : TYPE.wide, () => {
    const sheet = drawn(picture, state, { ...focus, isLive: true }, isNarrow, keyIn(state, subject));
    // These controls say nothing where they cannot be pressed.
    const isIdle = (id: string): boolean => /^(mode|ground|toleration)(\/|$)/.test(id) && !sheet.offers(id);
    const boxesDrawn = sheet.boxes.filter(({ id }) => !isIdle(id));
    sheet.boxes.splice(0, Infinity, ...withoutLooseWires(boxesDrawn, kept(boxesDrawn)));
    const seen = sheet.boxes.filter(({ marks }) => marks.length > 0);
    const used = joined([
      ...seen.map((one): Span => [one.y, bottom(one)]),
      ...sheet.wires.map(
        ({ points }): Span => [Math.min(...points.map(({ y }) => y)), Math.max(...points.map(({ y }) => y))],
      ),
    ]);
    const { bands = [[0, sheet.height]] } = framing;
    const top = (bands[0]?.[0] ?? 0) - 4;
    const end = (bands.at(-1)?.[1] ?? 0) + 4;
    const raised = <T extends Point>(at: T): T => {
      const gaps = bands.map(([from], i) =>
        i > 0 && from <= at.y + GAP / 2 ? from - (bands[i - 1] as Span)[1] - GAP : 0,
      );
      return { ...at, y: at.y - top - gaps.reduce((sum, one) => sum + one) };
    };
    if (counter) {
      const words = `${counter.value} ${counter.label}`;
      const style = { width: sheet.width, size: TITLE, isBold: true, colour: counter.isBad ? BAD : SOFT };
      sheet.add('counter', text(point(sheet.width / 2, end + 28), words, style), { label: words });
    }
    const { boxes, wires, live, ...scene } = sceneOf(sheet, picture, sheet, 0, 1);
    const along = <T extends { readonly points: readonly Point[] }>(one: T): T => ({
      ...one,
      points: one.points.map(raised),
    });
    return {
      ...scene,
      height: raised(point(0, end)).y + (counter ? COUNTER_HEIGHT : 0),
      wires: wires.map(along),
      boxes: boxes.map(({ arrival, ...one }) => ({
        ...raised(one),
        ...(arrival && { arrival: { ...arrival, via: arrival.via.map(raised) } }),
      })),
      live: live && { ...live, beads: live.beads.map(along) },
      situation: sheet.situation,
      used,
      lack: sheet.lack,
    };
  });
}

/** In order, and with those joined that overlap or are close. */
export function joined(spans: readonly Span[]): Span[] {
  const all: [number, number][] = [];
  for (const [from, to] of spans.toSorted(([one], [other]) => one - other)) {
    const last = all.at(-1);
    if (last && from <= last[1] + GAP) last[1] = Math.max(last[1], Math.ceil(to));
    else all.push([Math.floor(from), Math.ceil(to)]);
  }
  return all;
}
