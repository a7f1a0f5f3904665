/** A story that has ended: the list of its steps. A figure may ask for the same numbers on the parts of the map. */

import { groupBy } from '../../../model/lists.ts';
import { BRAND, CANVAS, INK, SOFT } from '../../kit/colours.ts';
import { boxesFor, type Chain, type ChainLink } from '../../kit/focus.ts';
import { centre, clamp, distanceTo, overlaps, type Point, point, type Rect, rect } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { around, box, type Drawing, shifted } from '../../kit/sheet/marks.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import { type ChainList, INDENT, listsIn } from '../layout/chain.ts';
import { LINE, TARGET } from '../measures.ts';
import { clearOfText, textsOn } from './clear-of-text.ts';
import { NUMBER_RADIUS, numberBadge } from './shapes.ts';
import type { MapDrawing } from './shared.ts';

const BELOW = 10;
const PITCH = 2 * NUMBER_RADIUS + 2;

/** A list that has no room is left out. `strip` lies below the layout. */
export function addChain(map: MapDrawing, corner: Rect, strip: ChainList | undefined): void {
  const { sheet, contents, layout } = map;
  const { chain } = sheet.focus;
  if (chain === undefined || !(strip || (contents.parts.has('chain') && layout.plane))) return;
  const list = strip ?? listsIn(chain.links, corner)[0];
  // Below a narrow map lies the control plane, which scrolls. The stage is then moved to the strip instead.
  const isPinned = strip !== undefined && (layout.plane === undefined || layout.side === 'plane');
  const options = { isPinned, isActive: strip !== undefined && !isPinned };
  if (isPinned) {
    const ground = rect(0, layout.height, sheet.width, sheet.height - layout.height);
    sheet.add('chain', box(ground, { radius: 0, fill: CANVAS }), { area: ground, isPinned });
  }
  for (const link of list?.links ?? []) {
    const whole = chain.links.find(({ number }) => number === link.number) as ChainLink;
    const area = { ...link.area, y: link.area.y + (strip ? layout.height : 0) };
    sheet.add(`chain/${link.number}`, lineOf(link, area, list?.says ?? 'all', chain.current === link.place), {
      ...controlOf(chain, whole),
      ...options,
      area,
      // Released figures and lessons point at a step by these names.
      aliases: [`card/${link.number}`, `trail/${link.number}`],
      label: labelOf(whole),
    });
  }
  if (chain.isOnParts) addNumbers(map, chain);
}

const labelOf = ({ number, who, what }: ChainLink): string =>
  `${number}. ${who === undefined ? '' : `${who}: `}${what}`;

const controlOf = ({ leadsBack }: Chain, link: ChainLink): BoxOptions => ({
  layer: 'control',
  tooltip: labelOf(link),
  ...(leadsBack && { label: labelOf(link), action: { do: 'go-to-step', place: link.place } }),
});

function lineOf({ number, who, what }: ChainLink, area: Rect, says: ChainList['says'], isCurrent: boolean): Drawing {
  const at = point(area.x + INDENT, says === 'all' ? area.y + NUMBER_RADIUS + 2 : centre(area).y);
  const badge = numberBadge(point(area.x + NUMBER_RADIUS + 2, at.y), number, isCurrent);
  const style = { width: area.width - INDENT, align: 'start', isName: true } as const;
  if (who === undefined) return [badge, text(at, what, { ...style, colour: SOFT })];
  return [
    badge,
    text(at, who, { ...style, isBold: true, colour: isCurrent ? BRAND : INK }),
    says === 'all' && text(shifted(at, 0, LINE - 2), what, { ...style, colour: SOFT }),
  ];
}

/** An actor has the numbers of as many of its steps as fit on it, and an object that of the last step that has changed it. */
function addNumbers({ sheet, drawn }: MapDrawing, chain: Chain): void {
  const boxAt = (id: string): Box | undefined => sheet.boxes.find((one) => one.id === id);
  const users = boxAt('users');
  const spots = new Map([...drawn.spots, ...(users ? [['users', shifted(users, -4, 10)] as const] : [])]);
  const happened = chain.links.filter(({ place }) => place <= (chain.current ?? place));
  const all = happened.flatMap((link) => {
    const boxes = link.actors.flatMap((actor) => boxesFor(actor).find((id) => spots.has(id)) ?? []);
    // A node's plate stands in for its agents only where none of them is drawn.
    const own = boxes.filter((id) => !id.startsWith('node/'));
    const ids = new Set([...(own.length > 0 ? own : boxes), link.changed ?? '']);
    return [...ids].flatMap((id) => (spots.has(id) ? { id, link } : []));
  });
  const words = textsOn(sheet);
  const isClear = (at: Point, size: number): boolean => !words.some((one) => overlaps(one, around(at, size)));
  const isFree = (at: Point): boolean =>
    at.x + TARGET / 2 <= sheet.width && sheet.wires.every(({ points }) => distanceTo(points, at) >= NUMBER_RADIUS);
  const taken = [...words];
  const numbers: Rect[] = [];
  for (const [id, own] of groupBy(all, (one) => one.id)) {
    const isObject = own[0].link.changed === id;
    const spot = spots.get(id) as Point;
    const offsets = rowOn(id, isObject ? 1 : own.length, boxAt(id)?.width ?? 0);
    const row = offsets.map(({ x, y }) => shifted(spot, x, y));
    // A wire leaves an agent in the middle, and a component below the nodes upwards.
    const aside = id.includes('@') ? point(PITCH / 2, 0) : point(0, (boxAt(id)?.height ?? 0) + BELOW);
    const rows = row.length > 1 ? [row, row.map((at) => shifted(at, aside.x, aside.y))] : [];
    const wanted = rows.find((one, i) => one.every((at) => isFree(at) && (i === 0 || isClear(at, 2 * NUMBER_RADIUS))));
    // The last step of an actor is also on the object that it has changed.
    const shown = isObject ? own.slice(-1) : own.slice(0, wanted?.length ?? 1);
    const places = clearOfText(sheet, taken, wanted ?? [spot], NUMBER_RADIUS);
    taken.push(...places.map((at) => around(at, NUMBER_RADIUS)));
    for (const [i, { link }] of shown.entries()) {
      const place = places[i] as Point;
      const at = point(place.x, Math.max(place.y, NUMBER_RADIUS));
      if (isObject && (at.x < NUMBER_RADIUS || !isClear(at, 2 * NUMBER_RADIUS))) continue;
      // The lines of a table are closer together than their numbers can be.
      if (isObject && numbers.some((one) => overlaps(one, around(at, 2 * NUMBER_RADIUS)))) continue;
      numbers.push(around(at, 2 * NUMBER_RADIUS));
      sheet.add(`number/${link.number}/${id}`, numberBadge(at, link.number, chain.current === link.place), {
        ...controlOf(chain, link),
        area: around(at, at.y >= TARGET / 2 && isClear(at, TARGET) ? TARGET : 2 * NUMBER_RADIUS),
        isPinned: boxAt(id)?.isPinned,
      });
    }
  }
}

/** Where up to so many numbers stand on an actor, counted from its spot. */
function rowOn(id: string, wanted: number, width: number): Point[] {
  const row = (most: number, placeOf: (i: number, count: number) => Point): Point[] => {
    const length = clamp(most, 1, wanted);
    return Array.from({ length }, (_, i) => placeOf(i, length));
  };
  if (id === 'users') return row(2, (i) => point(0, i * PITCH));
  if (id.startsWith('node/')) return row(Math.floor(width / PITCH / 4), (i) => point(i * PITCH, 0));
  return row(id.includes('@') ? 2 : Math.floor(width / PITCH), (i, count) => point((i + 1 - count) * PITCH, 0));
}
