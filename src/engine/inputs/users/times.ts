import type { Packet } from '../../../model/views/packet.ts';
import type { Stop } from '../../../model/views/users.ts';
import type { Request } from './state.ts';

/**
 * There within the time until a process works on it, and back until its end. The connection is made first, which takes
 * the same way twice; that is told as one journey.
 */
export function stopsOf(request: Request): Stop[] {
  const { beganAt, target, packet, way, servedAt, endsAt, isLost, end, inner, calls } = request;
  const there = [{ place: target.sender, afterMs: 0, came: packet, goes: packet, matches: [] }, ...way.hops];
  const wholeMs = (there.at(-1) as { afterMs: number }).afterMs || 1;
  const reached = servedAt ?? beganAt + wholeMs;
  const leaves = (inner ?? calls?.at(-1))?.endsAt ?? reached;
  const stops: Stop[] = there.map(({ afterMs, ...hop }) => {
    return { ...hop, at: beganAt + ((reached - beganAt) * afterMs) / wholeMs, isBack: false };
  });
  // What the request has led to lies between its way there and back.
  if (inner !== undefined) stops.push(...stopsOf(inner).slice(1, inner.isLost ? undefined : -1));
  if (isLost || endsAt === null || end === 'lost') return stops;
  // An answer that comes by passes the last place once more.
  const back = (inner === undefined ? there.slice(0, -1) : there.slice()).reverse();
  const returns = back.map(({ place, afterMs, came, goes }): Stop => {
    const at = endsAt - ((endsAt - leaves) * afterMs) / wholeMs;
    // What was changed on the way there is put back.
    return { place, at, came: answering(goes), goes: answering(came), matches: [], isBack: true };
  });
  return [...stops, ...returns];
}

const answering = ({ protocol, source, sourcePort, destination, port }: Packet): Packet => ({
  protocol,
  source: destination,
  sourcePort: port,
  destination: source,
  port: sourcePort,
});
