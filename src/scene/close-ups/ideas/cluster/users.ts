/** The app's customers, for whom all of this is done. */
import { splitKey } from '../../../../model/keys.ts';
import { destinationsOf, mainUsers } from '../../../../model/requests.ts';
import { BAD, BRAND, GOOD } from '../../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, rect } from '../../../kit/geometry.ts';
import { customers } from '../../../kit/sheet/customers.ts';
import { line, shifted } from '../../../kit/sheet/marks.ts';
import { cross, pill, pipe, serviceSign } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import {
  addBrowser,
  addPage,
  addSmallShop,
  type Shopfront,
  shopfrontOf,
  verdict,
  verdictText,
} from '../../../kit/sheet/shopfront.ts';
import { street } from '../../../kit/sheet/street.ts';
import { text } from '../../../kit/sheet/type.ts';
import type { Cast } from './cast.ts';
import { hasPipes, type Plane } from './layout.ts';
import type { StreetLayout } from './street-layout.ts';
import { TEXT } from './text.ts';

/** Above the nodes, with a pipe to each pod that gets their requests. */
export function addUsers(sheet: Sheet, layout: StreetLayout, pods: ReadonlyMap<string, Rect>): void {
  const front = shopfrontOf(sheet);
  if (front === undefined) return;
  const { pleased, shown, service = '' } = front;
  const { window, area, people, scale, words, style, top, fork, sign } = layout;
  const isEndless = sheet.choice('street') === 'endless' || sheet.focus.guided?.isBesideTask;
  const scenery = rect(6, 0, sheet.width - 12, bottom(window) + 6);
  if (sheet.isNarrow ? layout.hasScenery : !sheet.focus.figure)
    sheet.backdrop('street', street(scenery, pleased, isEndless), { area: scenery });
  (window.height < 120 ? addPage : addBrowser)(sheet, window, shown);
  sheet.add('users', [customers(people, pleased, scale), verdict(words, front, style)], {
    label: verdictText(front),
    area,
  });
  if (sheet.focus.guided?.isBesideTask && !sheet.isNarrow)
    addVoice(sheet, shifted(people, 756 - people.x, 70 - 50 * scale), front);
  // A single pod that stands below the shop gets a straight pipe.
  const [only] = pods.size === 1 && sign === undefined ? pods.values() : [];
  const { x } = centre(only && Math.abs(centre(only).x - centre(window).x) < 60 ? only : window);
  addPipes(sheet, [point(x, bottom(window) - 10), point(x, top - fork)], pods, top);
  if (sign === undefined || sheet.state.object(service) === undefined) return;
  const { name } = splitKey(service);
  sheet.add(service, serviceSign(point(x, top - sign), name, 240, 44), {
    layer: 'control',
    label: `Service ${name}`,
    selects: { type: 'object', key: service },
  });
}

/** The customers remember an outage for a few seconds. */
function addVoice(sheet: Sheet, people: Point, { percent, pleased }: Shopfront): void {
  const hasWaited = mainUsers(sheet.state.users)
    ?.seconds.slice(-9, -3)
    .some(({ answered }) => answered === 0);
  if (pleased === 100 && !hasWaited) return;
  sheet.add('voice', [
    line([shifted(people, 44, -60), shifted(people, 30, -44)], { stroke: pleased < 100 ? BAD : GOOD }),
    pill(shifted(people, 30, -75), pleased < percent ? TEXT.misled : TEXT.voice(percent), {
      width: 310,
      tone: pleased < 100 ? 'bad' : 'good',
    }),
  ]);
}

/** `trunk` leads from the customers to the height at which the pipes branch. A lost request ends at `top`, or else just above its pod. */
function addPipes(sheet: Sheet, trunk: readonly Point[], pods: ReadonlyMap<string, Rect>, top?: number): void {
  const front = shopfrontOf(sheet);
  const fork = trunk.at(-1);
  if (front === undefined || fork === undefined) return;
  const { percent, requests, service } = front;
  const wayTo = (pod: Rect, y = centre(pod).y): Point[] => [
    ...trunk,
    ...[point(centre(pod).x, fork.y), point(centre(pod).x, y)],
  ];
  const endAt = (pod: Rect): number => top ?? pod.y - 2;
  const [width, radius] = top === undefined ? [13, 14] : [16, 20];
  const colour = sheet.apps.of(service)?.colour ?? BRAND;
  // Once all customers are served, no pipe leads to the pod that has failed them.
  const ends = destinationsOf(sheet.state, mainUsers(sheet.state.users)).filter(({ isBad }) => !isBad || percent < 100);
  for (const { pod: key = '', isBad } of ends.toSorted((one, other) => Number(other.isBad) - Number(one.isBad))) {
    const pod = pods.get(key);
    if (pod === undefined) continue;
    sheet.lines(`pipe/${key}`, pipe(isBad ? wayTo(pod, endAt(pod)) : wayTo(pod), isBad ? BAD : colour, width));
    if (isBad) sheet.add(`lost/${key}`, cross(point(centre(pod).x, endAt(pod)), radius), { layer: 'control' });
  }
  // Requests that reach no pod end on their way.
  const isDeadEnd = percent === 0 && !ends.some(({ pod = '' }) => pods.has(pod));
  if (isDeadEnd) {
    sheet.lines('pipe/nowhere', pipe(trunk, BAD, width));
    sheet.add('lost/nowhere', cross(fork, radius), { layer: 'control' });
  }
  for (const request of requests) {
    const pod = pods.get(request.pod ?? '');
    if (pod === undefined && isDeadEnd) sheet.bead(request, trunk, colour);
    if (pod !== undefined)
      sheet.bead(request, request.end === 'answered' ? wayTo(pod) : wayTo(pod, endAt(pod)), colour);
  }
}

/** Beside the control plane they stand in your place, if that is free. With pipes, they have a small shop. */
export function addUsersInBrief(
  sheet: Sheet,
  { spokes, nodesTop }: Plane,
  cast: Cast,
  pods: ReadonlyMap<string, Rect>,
): void {
  const front = shopfrontOf(sheet);
  if (front === undefined) return;
  const { percent, pleased } = front;
  const { x } = centre(spokes.kubectl);
  const hasShop = hasPipes(sheet) && !cast.has('kubectl');
  const small = { width: 200, colour: percent < 100 ? BAD : GOOD, isBold: true, align: 'end' } as const;
  const drawing = cast.has('kubectl')
    ? !sheet.isNarrow && text(point(944, 17), TEXT.served(percent), small)
    : [
        hasShop
          ? customers(sheet.by(point(157, 47), point(333, 41)), pleased, 0.78)
          : customers(point(x, sheet.by(38, 30)), pleased, 0.85),
        verdict(point(x, hasShop ? sheet.by(98, 89) : sheet.by(92, 84)), front, { width: 184, size: 19 }),
      ];
  sheet.add('users', drawing, { label: verdictText(front) });
  if (hasShop) addSmallShop(sheet, sheet.by(rect(3, 4, 84, 68), rect(403, 2, 74, 64)), front);
  const edge = sheet.by(16, 469);
  if (hasPipes(sheet) && sheet.choice('pipes') !== 'none')
    addPipes(sheet, [point(edge, 62), point(edge, nodesTop - sheet.by(24, 21))], pods);
}
