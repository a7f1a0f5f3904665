import { componentOf } from '../../../../model/address.ts';
import { SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, clamp, type Point, pathOf, point, pointAt, type Rect, right } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { arrow, curve, type Drawing, marksOf } from '../../../kit/sheet/marks.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { nodeStatus } from '../../../kit/status.ts';
import { colourOf, TITLE_END } from './board.ts';
import type { Cast } from './cast.ts';
import { type Plane, type Tray, wayDown } from './layout.ts';
import { staysOnNode } from './message.ts';
import { TEXT } from './text.ts';
import { type Card, reasonOf, type Trail, type Watcher } from './trail.ts';
import type { Way } from './wires.ts';

interface Places {
  readonly sheet: Sheet;
  readonly plane: Plane;
  readonly trays: readonly Tray[];
}

/**
 * Returns the ways of its arrows, on which messages then travel. The choice `arrows` keeps the picture plain: with
 * `latest` only the newest card has them, and with `none` no card.
 */
export function addArrows(places: Places, cast: Cast, trail: Trail): Way[] {
  const { sheet, plane } = places;
  const last = trail.cards.at(-1)?.watcher;
  const isTakenOver = last !== undefined && hasSeen(last, trail.cards.length - 1, cast, trail);
  const plain = sheet.choice('arrows');
  return trail.cards.flatMap((card, i) => {
    const age = trail.cards.length - 1 - i;
    if (plain === 'none' || (plain && age > 1)) return [];
    const slot = plane.cards[i] as Rect;
    const writes = cast.has(card.by) && !(plain && age > 0) ? writingWays(places, card, slot) : [];
    for (const { from, points } of writes)
      sheet.lines(`wrote/${card.what}/${from}`, arrow(points, colourOf(card.by), 4));
    const { watcher } = card;
    if (watcher === undefined || !cast.has(watcher) || !hasSeen(watcher, i, cast, trail)) return writes;
    // A node's one wire has room for one arrow.
    if (plain && watcher !== 'scheduler') return writes;
    const sights = seeingWays(places, card, watcher, slot);
    for (const { to, points } of sights) sheet.lines(`saw/${card.what}/${to}`, dotted(points, colourOf(watcher)));
    // A reason goes when the next part has taken over, because it is then no longer true.
    const isTold =
      watcher !== 'kube-proxy' &&
      i + 2 >= trail.cards.length &&
      trail.cards.at(-1)?.what !== 'running' &&
      (i + 1 === trail.cards.length || !isTakenOver);
    const isQuoted = watcher === 'kubelet' && !cast.isGrowing && cast.shown && staysOnNode(cast.shown.message);
    const at =
      (isTold || cast.isGrowing) &&
      !plain &&
      !isQuoted &&
      !sheet.isNarrow &&
      sights[0] &&
      middleOf(sights[0].points, watcher);
    if (at) addReason(sheet, at, isTold ? reasonOf(sheet, trail, watcher) : TEXT.sees.read, watcher);
    return [...writes, ...sights];
  });
}

function hasSeen(watcher: Watcher, place: number, cast: Cast, { cards, isOfOutage }: Trail): boolean {
  const later = cards.slice(place + 1);
  // The ways to the kubelets and to kube-proxy share one lane.
  const isRouting = cards.at(-1)?.what === 'endpoints' && (isOfOutage || cast.actsAnywhere('kube-proxy'));
  if (watcher === 'kube-proxy' || (watcher === 'kubelet' && isRouting)) return isRouting && later.length === 0;
  const { from = '', to = '' } = cast.shown?.message ?? {};
  const isAtWork = [from, to].some((address) => componentOf(address) === watcher);
  return later.some(({ by }) => by === watcher) || (later.length === 0 && isAtWork);
}

function writingWays({ sheet, plane, trays }: Places, { by, nodes }: Card, slot: Rect): Way[] {
  if (by === 'kubelet')
    return trays
      .filter(({ name }) => nodes.includes(name))
      .map((tray) => ({
        ...{ from: `kubelet@${tray.name}`, to: 'apiserver' },
        points: (sheet.choice('arrows')
          ? alongWire(sheet, slot, wayDown(sheet, plane, tray, 'kubelet'))
          : fromCard(sheet, slot, (x) => wayDown(sheet, plane, tray, 'kubelet', 1, x))
        ).toReversed(),
      }));
  const part = plane.spokes[by];
  const way = (points: Point[]): Way[] => [{ from: by, to: 'apiserver', points }];
  if (sheet.isNarrow)
    return centre(slot).y - centre(part).y > 120
      ? []
      : way(curve(point(part.x, centre(part).y + 12), point(right(slot) + 3, centre(slot).y - 12)));
  const { x } = centre(slot);
  if (x > part.x && x < right(part)) return way([point(x, bottom(part)), point(x, slot.y - 3)]);
  // An arrow to a card that is further away would cross the others, and the card's colour says who wrote it.
  if (x > part.x || part.x - x > slot.width) return [];
  return way(elbow(point(part.x + 28, bottom(part)), point(x, slot.y - 3)));
}

function seeingWays({ sheet, plane, trays }: Places, { nodes }: Card, watcher: Watcher, slot: Rect): Way[] {
  if (watcher === 'kubelet' || watcher === 'kube-proxy')
    return trays
      .filter(({ name }) => (watcher === 'kubelet' ? nodes.includes(name) : nodeStatus(sheet.state, name).isReady))
      .map((tray) => ({
        ...{ from: 'apiserver', to: `${watcher}@${tray.name}` },
        points: fromCard(sheet, slot, (x) => wayDown(sheet, plane, tray, watcher, -1, x)),
      }));
  const part = plane.spokes[watcher];
  const points = sheet.by(
    elbow(point(centre(slot).x + 20, slot.y), point(centre(part).x - 24, bottom(part) + 4)),
    curve(point(right(slot), centre(slot).y + 12), point(part.x - 4, centre(part).y - 14)),
  );
  return [{ from: 'apiserver', to: watcher, points }];
}

/** A way to a node begins at its card, unless something lies between that and the edge of the board. */
function fromCard(sheet: Sheet, slot: Rect, wayFrom: (x?: number) => Point[]): Point[] {
  if (sheet.isNarrow) return wayFrom();
  const x = clamp(TITLE_END, centre(slot).x, right(slot) - 20);
  return x < TITLE_END ? wayFrom(centre(slot).x) : [point(x, bottom(slot) + 3), ...wayFrom(x).slice(1)];
}

/** The same beside the pipes of requests, where it joins the node's wire just below the board. */
function alongWire(sheet: Sheet, slot: Rect, wire: readonly Point[]): Point[] {
  const [start, ...rest] = wire as [Point, ...Point[]];
  return fromCard(sheet, slot, (x) =>
    x === undefined ? [...wire] : [point(x, start.y), point(x, start.y + 20), point(start.x, start.y + 20), ...rest],
  );
}

function elbow(from: Point, to: Point): Point[] {
  const y = (from.y + to.y) / 2;
  return [from, point(from.x, y), point(to.x, y), to];
}

const dotted = (points: readonly Point[], colour: Colour): Drawing =>
  marksOf(arrow(points, colour, 3.5)).map((mark, i) => (i === 0 ? { ...mark, isDotted: true } : mark));

/** Of its level piece. The kubelet's reason stands beside a way that has none. */
function middleOf(points: readonly Point[], watcher: Watcher): Point {
  const level = points.length > 3 ? pathOf(points.slice(1, 3)) : undefined;
  if (level === undefined) return point((points[0] as Point).x - 90, 330);
  const middle = pointAt(level, 0.5);
  if (level.length > 170 || watcher === 'controller-manager' || watcher === 'scheduler') return middle;
  return point(middle.x - level.length / 2 - 90, middle.y);
}

function addReason(sheet: Sheet, at: Point, words: string, watcher: Watcher): void {
  const colour = colourOf(watcher);
  const style = { width: 190, colour, isBold: false, paint: { fill: SURFACE, stroke: colour, strokeWidth: 1.5 } };
  sheet.add(
    `reason/${watcher}`,
    pill(point(clamp(at.x, style.width / 2 + 18, sheet.width - style.width / 2 - 18), at.y), words, style),
    { layer: 'control' },
  );
}
