/** The Users card of this view, and the line from it to the entrance. */

import type { UsersView } from '../../../model/cluster.ts';
import { splitKey } from '../../../model/keys.ts';
import { percentNow } from '../../../model/tallies.ts';
import { usersBoxes } from '../../kit/cards/users.ts';
import { BAD, INK, SOFT, WIRE } from '../../kit/colours.ts';
import { row, SMALL, text, title } from '../../kit/drawing/row.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { doubtAbout } from '../diagram/ways-in.ts';
import { crossingsAt } from '../layers/crossings.ts';
import { isFailing, ROUTE } from './calls.ts';
import type { AppsContext } from './context.ts';
import type { Fragment } from './figure.ts';
import { ANCHOR } from './ports.ts';
import { WORDS } from './text.ts';
import type { Unit } from './units.ts';

const [MOST_LISTED, LINE] = [5, 18];

const shareOf = ({ seconds }: UsersView): number => percentNow(seconds) ?? 100;

/** Where users call several Services, the card shows those who fare worst. With `lists`, all stand below it. */
export function usersCard(context: AppsContext, area: Rect, offered: string | undefined, lists: boolean): Box[] {
  const flows = context.state.users
    .filter(({ isAsking, isScript }) => isAsking && !isScript)
    .sort((one, other) => shareOf(one) - shareOf(other));
  const [worst] = flows;
  if (worst === undefined || flows.length === 1) return usersBoxes(context, area, offered);
  const card = usersBoxes({ ...context, users: worst, service: worst.service }, area, offered);
  const lines = flows.slice(0, lists ? MOST_LISTED : 0).map((flow, i): Box => {
    const whom = flow.service === undefined ? (flow.spec.host ?? flow.spec.to) : splitKey(flow.service).name;
    const percent = percentNow(flow.seconds);
    const share = percent === undefined ? '–' : `${percent}%`;
    const marks = row(
      8,
      area.width - 8,
      LINE / 2,
      [text(whom, { size: SMALL, colour: SOFT, isName: true })],
      [title(share, SMALL, shareOf(flow) < 100 ? BAD : INK)],
    );
    const place = rect(area.x, bottom(area) + 4 + i * LINE, area.width, LINE);
    return { id: `users/flow/${flow.name}`, layer: 'item', ...place, marks, tooltip: `${whom}: ${share}` };
  });
  return [...card, ...lines];
}

/** The room that the list may need below the card. */
export const LIST_ROOM = 4 + MOST_LISTED * LINE;

/** The card of an entrance, if a straight line from the left reaches it. A Service is a strip on top of its card. */
export function cardOpenToLeft(way: Box, { boxes, wires }: Fragment): Box | undefined {
  const isBelow = (box: Box): boolean =>
    box.y > way.y && box.y <= bottom(way) && box.x <= way.x && right(box) >= right(way);
  const entrance = way.height > ANCHOR ? way : boxes.find(isBelow);
  if (entrance === undefined) return undefined;
  const [from, to] = [entrance.y + ANCHOR - 8, entrance.y + ANCHOR + 8];
  const isInWay = (box: Box): boolean =>
    box.x < entrance.x && box.y < to && bottom(box) > from && (box.layer !== 'frame' || right(box) < entrance.x);
  return boxes.some(isInWay) || crossingsAt(wires, from, to).some((x) => x < entrance.x) ? undefined : entrance;
}

/** The entrances among these units, if there are several. One alone needs no lanes in the layout. */
export function waysAmong({ ways, wayIn }: AppsContext, units: readonly Unit[]): { unit: Unit; id: string }[] {
  // Users reach an HTTPRoute through its Gateway.
  const ids = new Set([wayIn ?? '', ...ways.map(({ key }) => key).filter((key) => !key.startsWith('HTTPRoute/'))]);
  const found = [...ids].flatMap((id) => {
    const unit = units.find((one) => one.id === id || one.ports.some((port) => port.id === id));
    return unit ? { unit, id } : [];
  });
  return found.length > 1 && found[0]?.id === wayIn ? found : [];
}

/** Where a line at the height `y` leaves the Users card. */
export const leaving = (card: Rect, y: number, isBeside: boolean): Point[] =>
  isBeside ? [point(right(card), y)] : [point(card.x + 7, bottom(card)), point(card.x + 7, y)];

/** With `level`, a line runs above the first row and comes down to the entrance. */
export function arriving(entrance: Box, level?: number): Point[] {
  const x = Math.min(entrance.x + 10, centre(entrance).x);
  return level === undefined ? [point(entrance.x, entrance.y + ANCHOR)] : [point(x, level), point(x, entrance.y)];
}

/** Dashed until users really come. In a larger app it is dashed only if the entrance is in doubt, as in the diagram. */
export function usersWire(context: AppsContext, to: string, points: readonly Point[]): Wire {
  const { users, apps, service, store, ways, wayIn } = context;
  const line = { id: to === wayIn ? 'users' : `users/to/${to}`, from: 'users', to, points, end: 'arrow' } as const;
  if (to === wayIn && users?.isAsking && !users.spec.from?.startsWith('Pod/')) {
    const colour = isFailing(users) ? BAD : to.startsWith('Gateway/') ? SOFT : (apps.of(service)?.colour ?? WIRE);
    return { ...line, carries: 'requests', colour, width: 3 };
  }
  const way = ways.find(({ key }) => key === to);
  const doubt = way && doubtAbout(store, way);
  const tooltip = doubt ? `${WORDS.call.entrance} (${doubt})` : WORDS.call.entrance;
  return {
    ...line,
    tooltip,
    ...(way
      ? { colour: ROUTE, width: 2, isDashed: doubt !== undefined }
      : { colour: WIRE, width: 1.3, isDashed: true }),
  };
}
