/** Each bead is one real request on the pipes that it has taken, and each pulse one heartbeat on its node's line. */

import type { Lease } from '../../../model/api/generated/types.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { virtualTime } from '../../kit/api-time.ts';
import { BAD, BRAND, strongOf } from '../../kit/colours.ts';
import { centre, type Point, point } from '../../kit/geometry.ts';
import { isRecorded } from '../../kit/staging.ts';
import { firstNodeOf } from '../contents/failures.ts';
import type { PlacedBar } from '../layout/rows.ts';
import type { CallTracks } from './calls.ts';
import { dropX, hasDrop } from './pipes.ts';
import type { MapDrawing, MapSheet } from './shared.ts';
import { endsAtWall, wallOf } from './walls.ts';
import type { WayIn } from './way.ts';

/** One request can lead to a dozen calls, whose beads would crowd out the users' own. */
const MOST_CALLS = 3;
const MOST_REQUESTS = 12;

export function addBeads(map: MapDrawing, ways: readonly WayIn[], calls: CallTracks): void {
  const { sheet, contents } = map;
  const counts = { calls: 0, requests: 0 };
  for (const request of contents.requests.toReversed()) {
    const isCall = request.sender.startsWith('Pod/');
    const points = isCall ? callTrack(map, request, calls) : usersTrack(map, request, ways);
    if (points === undefined || (isCall ? counts.calls++ >= MOST_CALLS : counts.requests++ >= MOST_REQUESTS)) continue;
    const colour = request.end === 'answered' ? (map.places.get(request.pod ?? '')?.row.colour ?? BRAND) : BAD;
    sheet.beads.push({ id: String(request.id), sentAt: request.sentAt, points, colour: strongOf(colour), radius: 8 });
  }
  if (sheet.focus.isLive && !isRecorded(sheet.focus)) addHeartbeats(map);
}

/** From a place on a Service's pipe to the pod that was to answer. Without a drop, the request ends on the pipe. */
function toPod(map: MapDrawing, request: PastRequest, bar: PlacedBar): Point[] | undefined {
  const place = map.places.get(request.pod ?? '');
  if (place === undefined || !place.row.bars.includes(bar) || !hasDrop(bar, place.item)) return undefined;
  const x = dropX(place.row, bar, place.item);
  const wall = endsAtWall(request) ? wallOf(map, place.item) : undefined;
  return [point(x, bar.y), point(x, (wall ?? centre(place.item.area)).y)];
}

function usersTrack(map: MapDrawing, request: PastRequest, ways: readonly WayIn[]): readonly Point[] | undefined {
  const node = firstNodeOf(map.sheet.state, request) ?? '';
  const own = ways.filter(({ landing: { column } }) => column === undefined || column.nodes.includes(node));
  for (const { bar, points } of own) {
    const rest = bar && toPod(map, request, bar);
    if (rest) return [...points, ...rest];
  }
  // An answered request whose pod is gone has no track any more.
  if (request.end === 'answered') return undefined;
  return (own.find(({ bar }) => bar?.key === request.service) ?? own.at(-1))?.points;
}

function callTrack(map: MapDrawing, request: PastRequest, calls: CallTracks): readonly Point[] | undefined {
  const sender = map.places.get(request.sender);
  const track = sender && calls.get(`${sender.row.id} ${sender.column.id} ${request.service}`);
  const bar = map.layout.rows.flatMap(({ bars }) => bars).find(({ id }) => id === request.service);
  if (sender === undefined || track?.[0] === undefined || bar === undefined) return undefined;
  const start = point(Math.min(track[0].x, centre(sender.item.area).x), track[0].y);
  const rest = toPod(map, request, bar);
  return rest || request.end !== 'answered' ? [start, ...track.slice(1), ...(rest ?? [])] : undefined;
}

export function addHeartbeats({ sheet }: MapSheet): void {
  for (const { machines: [node, other] = [], points, isDashed } of sheet.wires) {
    const sentAt = virtualTime(sheet.state.object<Lease>(`Lease/kube-node-lease/${node}`)?.spec?.renewTime);
    if (sentAt === undefined || other !== undefined || isDashed) continue;
    sheet.beads.push({ id: `heartbeat ${node} ${sentAt}`, sentAt, points, colour: BRAND, radius: 5.5, isPulse: true });
  }
}
