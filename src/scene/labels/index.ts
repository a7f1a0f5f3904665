/** The Labels view: a selector, the pods that it matches and why it misses the others, and a Service's endpoints. */
import type { Pod } from '../../model/api/generated/types.ts';
import { Apps, keyOfObject } from '../apps.ts';
import { BRAND, GROUND_WORKERS, WIRE } from '../colours.ts';
import { acting, CARD, ground } from '../drawing/boxes.ts';
import { centred, row, SMALL, title } from '../drawing/row.ts';
import { bottom, centre, clamp, point, type Rect, rect, right } from '../geometry.ts';
import type { Box, View, Wire } from '../scene.ts';
import { missBox, missOf, note, podCard, selectorCard, sliceBoxes, WORDS } from './cards.ts';
import { type Selector, subjectOf } from './selection.ts';

const MARGIN = 16;
const POD_HEIGHT = 64;
const REASON = 40;
const MOST_PODS = 12;
const MOST_SELECTORS = 8;
/** In less room the EndpointSlice stands below its Service, and the pods stand to the right of both. */
const LEAST_FOR_THREE = 740;
/** In less room still, everything stands in one column, and the addresses alone lead to the pods. */
const LEAST_FOR_TWO = 520;
const LEAST_WIDTH = 300;

export const labelsView: View = (state, focus, size) => {
  const { selectors, chosen, slices, pods: all } = subjectOf(state, focus);
  const apps = new Apps(state);
  const { labels: pointed = [] } = focus;
  const wanted = chosen?.labels ?? {};
  const width = Math.max(size.width, LEAST_WIDTH);
  const left = 2 * MARGIN;
  const room = Math.min(width - 2 * left, 980);
  const hasThree = room >= LEAST_FOR_THREE - 2 * left && slices.length > 0;
  const isColumn = width < LEAST_FOR_TWO;
  const narrow = isColumn ? room : clamp(Math.round(room * 0.26), 200, 230);
  const wide = isColumn ? room : clamp(Math.round(room * (hasThree ? 0.36 : 0.46)), 200, 340);
  const choices = choiceBoxes(selectors, chosen, rect(left, 18, width - 2 * left, 26));
  const top = choices.length > 0 ? 54 : 24;

  const isMatch = (pod: Pod): boolean => missOf(pod, wanted) === undefined;
  const matching = all.filter(isMatch).slice(0, MOST_PODS);
  const others = matching.length < MOST_PODS ? all.filter((pod) => !isMatch(pod)) : [];
  const pods = [...matching, ...others].slice(0, MOST_PODS);
  const owner = chosen && selectorCard(chosen, left, top, narrow, pointed);
  const listed = slices.flatMap(({ endpoints }) => endpoints ?? []);
  const endpoints = pods.flatMap(
    ({ metadata }) => listed.find(({ targetRef }) => targetRef?.name === metadata.name) ?? [],
  );
  const podsAt = owner ? left + room - wide : Math.round((width - wide) / 2);
  const sliceAt = hasThree
    ? point(left + narrow + Math.round((room - 2 * narrow - wide) * 0.4), top)
    : point(left, bottom(owner ?? rect(0, 0, 0, 0)) + 24);
  const [slice, ...rows] = slices[0] ? sliceBoxes(slices[0], endpoints, sliceAt.x, sliceAt.y, narrow) : [];

  const cardsEnd = Math.max(0, ...[owner, slice].map((box) => (box ? bottom(box) : 0)));
  let y = isColumn ? Math.max(top, cardsEnd + 16) : top;
  const podBoxes: Box[] = [];
  const reasons: Box[] = [];
  const wires: Wire[] = [];
  for (const pod of pods) {
    const miss = missOf(pod, wanted);
    if (miss !== undefined) {
      // The reason needs the room below the cards on the left, or in one column a line above its pod.
      y = Math.max(y, cardsEnd - 8);
      reasons.push(
        missBox(pod, miss, isColumn ? rect(left, y, room, REASON) : rect(left, y + 12, podsAt - left - 12, REASON)),
      );
      if (isColumn) y += REASON;
    }
    podBoxes.push(podCard(apps, pod, rect(podsAt, y, wide, POD_HEIGHT), wanted, pointed));
    y += POD_HEIGHT + 12;
  }
  const sources = pods.map((pod) =>
    slice ? rows.find(({ id }) => id === `endpoint/${pod.metadata.name}`) : isMatch(pod) ? owner : undefined,
  );
  for (const [i, from] of sources.entries()) {
    const to = podBoxes[i];
    if (from === undefined || to === undefined || isColumn) continue;
    const [start, end] = [slice ? centre(from).y : from.y + POD_HEIGHT / 2, centre(to).y];
    // Each wire turns in a lane of its own, in the order that keeps them from crossing.
    const share = slice ? (i + 1) / (pods.length + 1) : 0.5;
    const gap = { from: right(slice ?? from) + 6, to: to.x - 12 };
    const lane = Math.round(gap.from + (gap.to - gap.from) * (end < start ? share : 1 - share));
    const bend = start === end ? [] : [point(lane, start), point(lane, end)];
    wires.push(arrow(from, to, [point(right(from), start), ...bend, point(to.x, end)]));
  }
  if (owner && slice) {
    const across = [point(right(owner), top + 38), point(slice.x, top + 38)];
    wires.push(arrow(owner, slice, hasThree ? across : [point(left + 40, bottom(owner)), point(left + 40, slice.y)]));
  }
  const rest = all.length === 0 ? WORDS.noPods : all.length > pods.length ? WORDS.more(all.length - pods.length) : '';
  const last: Box[] =
    rest === ''
      ? []
      : [{ id: 'more', layer: 'item', ...rect(podsAt, y, wide, 24), marks: row(0, wide, 12, [note(rest)]) }];
  const boxes = [...choices, ...[owner, slice].flatMap((box) => box ?? []), ...rows, ...podBoxes, ...reasons, ...last];
  const height = Math.max(size.height, ...boxes.map((box) => bottom(box) + 2 * MARGIN));
  const frame = rect(MARGIN, 8, width - 2 * MARGIN, height - 8 - MARGIN);
  const backdrop: Box = {
    id: 'backdrop',
    layer: 'frame',
    ...frame,
    marks: [ground(frame, 14, { fill: GROUND_WORKERS })],
  };
  return { width, height, boxes: [backdrop, ...boxes], wires };
};

const arrow = (from: Box, to: Box, points: Wire['points']): Wire => ({
  ...{ id: `${from.id}>${to.id}`, from: from.id, to: to.id, points },
  ...{ colour: WIRE, width: 1.5, end: 'arrow' },
});

/** A button for each selector, as far as the row has room. */
function choiceBoxes(selectors: readonly Selector[], chosen: Selector | undefined, area: Rect): Box[] {
  if (selectors.length < 2) return [];
  let { x } = area;
  return selectors.slice(0, MOST_SELECTORS).flatMap((selector): Box[] => {
    const { kind, metadata } = selector.object;
    const words = [note(kind), title(metadata.name, SMALL)];
    const cell = rect(
      x,
      area.y,
      Math.min(
        220,
        words.reduce((sum, item) => sum + item.width, 28),
      ),
      area.height,
    );
    x += cell.width + 6;
    if (right(cell) > right(area)) return [];
    const marks = [
      ground(cell, 8, selector === chosen ? acting(CARD, BRAND) : CARD),
      ...centred(6, cell.width - 6, 13, words),
    ];
    const action = { do: 'choose', name: 'selector', value: keyOfObject(selector.object) } as const;
    return [
      {
        id: `selector/${selector.key}`,
        layer: 'control',
        ...cell,
        marks,
        label: WORDS.choose(kind, metadata.name),
        action,
      },
    ];
  });
}
