/** Each bead is one real request. */

import { keyIn } from '../../../model/objects/keys.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { entryOf } from '../../../model/traffic/requests.ts';
import { BAD, BRAND, INK, mix } from '../../kit/colours.ts';
import { centre, type Point, point } from '../../kit/geometry.ts';
import type { Wire } from '../../kit/scene.ts';
import { line } from '../../kit/sheet/marks.ts';
import { type Column, isOff } from '../contents/columns.ts';
import { firstNodeOf } from '../contents/failures.ts';
import type { Bar } from '../contents/index.ts';
import type { Layout, Placed } from '../layout.ts';
import { GAP, LINE } from '../measures.ts';
import { barEdge } from './bars.ts';
import type { PodPlace } from './pods.ts';
import type { RulePlaces } from './rules.ts';
import type { MapDrawing } from './shared.ts';

/** One request can lead to a dozen calls, whose beads would crowd out the users' own. */
const MOST_CALLS = 4;

/**
 * With the rules in sight a request takes its real way: through the rule on its first node, and from there straight to
 * the pod. Otherwise it runs along its Service's bar.
 */
export function addBeads(map: MapDrawing, pods: ReadonlyMap<string, PodPlace>, rules: RulePlaces | undefined): void {
  const { sheet, contents } = map;
  if (rules && contents.hasUsers) addWayIn(map);
  let calls = 0;
  for (const request of contents.requests.toReversed()) {
    const sender = pods.get(request.sender);
    const target = pods.get(request.pod ?? '');
    if (request.sender.startsWith('Pod/') && sender === undefined) continue;
    const way = rules ? throughRule(map, request, sender, target, rules) : alongBar(map, request, sender, target);
    if (way !== undefined && (sender ? contents.isCompact || calls++ < MOST_CALLS : contents.hasUsers)) {
      const colour = request.end === 'answered' ? (target?.row.colour ?? BRAND) : BAD;
      sheet.beads.push({ id: String(request.id), sentAt: request.sentAt, points: way, colour, radius: 7 });
    }
  }
}

/** Requests pass down the gap beside a column to reach its rules. */
const gapBeside = ({ area }: Placed<Column>): number => area.x - GAP / 2;

const fromUsers = ({ users, headEnd }: Layout): Point => point(users.x + 4, headEnd + 6);

/** From the users to the rules of the node at which they enter. */
function addWayIn({ sheet, contents: { users, service }, layout }: MapDrawing): void {
  const column = layout.columns.find(({ nodes }) => nodes.includes(entryOf(sheet.state, users) ?? ''));
  const isShown =
    users?.isAsking && service && users.service === keyIn(service) && !users.spec.from?.startsWith('Pod/');
  if (!isShown || column === undefined || isOff(sheet.state, column.node)) return;
  const start = fromUsers(layout);
  const x = gapBeside(column);
  const y = layout.rules.y + 19;
  const points = [start, point(x, start.y), point(x, y), point(x + 10, y)];
  sheet.backdrop(
    'users/way-in',
    line(points, { stroke: mix(sheet.apps.of(users.service)?.colour ?? BRAND, 75, INK), strokeWidth: 3, radius: 8 }),
  );
}

function throughRule(
  { sheet, contents, layout }: MapDrawing,
  request: PastRequest,
  sender: PodPlace | undefined,
  target: PodPlace | undefined,
  rules: RulePlaces,
): Point[] | undefined {
  const node = firstNodeOf(sheet.state, request) ?? '';
  const column = layout.columns.find(({ nodes }) => nodes.includes(node));
  if (column === undefined || contents.service === undefined || request.service !== keyIn(contents.service))
    return undefined;
  const rule = rules.get(`${node} ${request.endpoint}`) ?? point(column.area.x + 6, layout.rules.y + LINE);
  const start = sender ? centre(sender.tile) : fromUsers(layout);
  const way = [start, point(gapBeside(column), start.y), point(gapBeside(column), rule.y), rule];
  // In a still picture, a bead in mid-air would mean nothing.
  return target && sheet.focus.isLive ? [...way, centre(target.tile)] : way;
}

function alongBar(
  map: MapDrawing,
  request: PastRequest,
  sender: PodPlace | undefined,
  target: PodPlace | undefined,
): Point[] | undefined {
  const { sheet, layout } = map;
  const bars = target?.row.bars ?? layout.rows.flatMap((row) => row.bars).filter(({ key }) => key === request.service);
  const wireTo = ({ id }: Bar): Wire | undefined =>
    sheet.wires.find((wire) => wire.id === `${sender?.row.id ?? 'users'} ${id}`);
  const wire = bars.map(wireTo).find(Boolean);
  const open = bars.find(({ isOpen }) => isOpen);
  if (wire === undefined) return undefined;
  if (target === undefined || open === undefined) return [...wire.points];
  const y = barEdge(map, open.area);
  return [...wire.points, point(open.area.x, y), point(centre(target.tile).x, y), centre(target.tile)];
}
