/** An etcd with several members: each is a card on the plate of its machine. */

import { type ComponentView, isLeader } from '../../../model/views/components.ts';
import { BAD, GOOD, IDLE_WIRE, INK, SOFT } from '../../kit/colours.ts';
import { centre, point, type Rect, right } from '../../kit/geometry.ts';
import { badge, type CardMode, card, inkOn } from '../../kit/sheet/component-card.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { type Drawing, glyph, line } from '../../kit/sheet/marks.ts';
import { SMALL, text } from '../../kit/sheet/type.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { roleOf } from '../../kit/status.ts';
import { badgeIn, MARGIN, type PlacedMember } from '../layout/members.ts';
import { GAP, widthOf } from '../measures.ts';
import { SHARED } from '../text.ts';
import type { MapDrawing } from './shared.ts';
import { addSwitch } from './switches.ts';

const CROWN = px(14);

export function addEtcdMembers(map: MapDrawing, etcd: PlacedMember, seats: readonly Rect[], mode: CardMode): void {
  const { sheet, drawn } = map;
  const { id, area, says = [], replicas, options } = etcd;
  const caption = { ...area, height: (seats[0] ?? area).y - area.y };
  const hasCaption = caption.height > 0;
  sheet.add(id, hasCaption && captionOf(caption, says, mode === 'down'), {
    ...options,
    area,
    layer: 'card',
    tooltip: says[0],
    handle: hasCaption ? { ...caption, x: 0, y: 0, width: caption.width / 2 - 2 * GAP } : undefined,
    isActive: mode === 'acting',
  });
  const ends = [seats[0], seats.at(-1)].map((seat) => centre(seat as Rect));
  sheet.lines('etcd/peers', line(ends, { stroke: IDLE_WIRE, strokeWidth: px(2) }));
  for (const [i, replica] of replicas.entries()) {
    const { address, host, running } = replica;
    const seat = seats[i] as Rect;
    const name = SHARED.on(SHARED.etcd.member, host);
    const face = addSwitch(sheet, { id: address, name, address }, seat);
    const own = !running ? 'down' : mode === 'acting' ? 'acting' : 'idle';
    const label = `${name}, ${roleOf(replica)}`;
    if (!running) drawn.red.add(address);
    sheet.add(address, [card(seat, own), faceOf(replica, face, own, hasCaption)], {
      area: seat,
      handle: { ...face, x: 0, y: 0 },
      label,
      tooltip: label,
      selects: { type: 'component', address },
      opens: options.opens,
    });
  }
}

function captionOf(area: Rect, says: readonly string[], isBad: boolean): Drawing {
  const y = centre(area).y - px(1);
  const room = area.width / 2 - 2 * GAP;
  const style = { width: room, size: isBad ? SMALL : FINE, isBold: isBad, colour: isBad ? BAD : SOFT };
  const remark = says.find((words) => widthOf(words, isBad, style.size) <= room) ?? '';
  return [
    text(point(area.x + GAP, y), 'etcd', {
      width: area.width,
      align: 'start',
      isBold: true,
      colour: isBad ? BAD : INK,
    }),
    text(point(right(area) - GAP, y), remark, { ...style, align: 'end' }),
  ];
}

/** Below the caption it says its role. Without one it says "etcd", and a crown marks the leader. */
function faceOf(replica: ComponentView, area: Rect, mode: CardMode, saysRole: boolean): Drawing {
  const { size, before, indent } = badgeIn(area.height);
  const { y } = centre(area);
  const leads = replica.running && isLeader(replica) === true;
  const room = area.width - indent - MARGIN;
  const words = [saysRole ? roleOf(replica) : 'etcd', 'etcd', ''].find((one) => widthOf(one, true) <= room) ?? '';
  if (words === '' && widthOf('etcd', true) + 2 * MARGIN <= area.width)
    return text(centre(area), 'etcd', { width: area.width, isBold: true, colour: leads ? GOOD : inkOn(mode) });
  const isRole = saysRole && words !== 'etcd';
  const isBold = !isRole || leads || mode === 'down';
  const hasCrown = leads && !isRole && widthOf(words, true) + CROWN <= room + px(4);
  return [
    badge(point(area.x + before + size / 2, y), 'etcd', size, mode),
    text(point(area.x + indent, y), words, {
      width: room,
      align: 'start',
      isBold,
      colour: isRole && leads ? GOOD : isBold ? inkOn(mode) : SOFT,
    }),
    hasCrown && glyph(point(right(area) - px(6) - CROWN / 2, y), GLYPHS.crown, CROWN, GOOD, 2.2),
  ];
}
