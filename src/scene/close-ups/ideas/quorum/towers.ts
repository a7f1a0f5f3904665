import { shortHost } from '../../../../model/machines/short-host.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { BAD, BRAND, FAINT, INK, INVERSE, SOFT, SURFACE, TRACK, WARN } from '../../../kit/colours.ts';
import { centre, point } from '../../../kit/geometry.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { NOTE, WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, disc, glyph, line, shifted } from '../../../kit/sheet/marks.ts';
import { badge, cross, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TITLE, text } from '../../../kit/sheet/type.ts';
import type { Group, Member, Side } from './members.ts';
import { PRICE_KEY, type Price } from './price.ts';
import { TEXT } from './text.ts';

export const discY = (sheet: Sheet): number => sheet.by(222, 256);

/** A follower hears of a commit a moment after its leader, which does not make it behind. */
const USUAL_LAG = 2;

function roleOf({ view }: Member, { newest, sides }: Group, side: Side, isOld: boolean): keyof typeof TEXT.roles {
  if (view === undefined) return 'stopped';
  const { role, log, term, commit = 0, leader } = view;
  if (role === 'leader' && (side.is === 'stuck' || side.leader?.view !== view)) return 'oldLeader';
  if (role === 'leader') return log.some(({ kind }) => kind === 'empty') && term > 2 ? 'newLeader' : 'leader';
  if (role === 'joining' || role === 'learner') return 'joining';
  if (side.is === 'stuck' && sides.length > 1) return 'cutOff';
  if (isOld && newest - commit > USUAL_LAG) return 'behind';
  if (role !== 'follower' || !leader) return 'candidate';
  return side.is === 'saves' ? 'follower' : 'waits';
}

export function addMember(
  sheet: Sheet,
  group: Group,
  member: Member,
  x: number,
  room: number,
  side: Side,
  price: Price,
): void {
  const { address, host, view } = member;
  const role = roleOf(member, group, side, price.copies[address] !== price.newest);
  const isLed = side.is === 'saves';
  const radius = Math.min(sheet.by(36, 30), room / 2 - 6);
  const at = point(x, discY(sheet));
  const isLeader = view?.role === 'leader';
  const stop = sheet.state.faults.filter(({ fault: { kind, target } }) =>
    kind === 'component-crash' ? target === address : kind === 'node-power-off' && target === host,
  );
  const acts: Act[] = view
    ? [{ act: 'inject', fault: { kind: 'component-crash', target: address, stay: true } }]
    : stop.map(({ id }) => ({ act: 'heal', id }));
  const colour = view === undefined ? BAD : isLeader && role !== 'oldLeader' ? INK : role === 'follower' ? SOFT : WARN;
  const label = TEXT.member(shortHost(host), TEXT.roles[role], view?.term ?? 0);
  const hint = view ? TEXT.stop : TEXT.start;
  const crown = [
    [-19, 0],
    [-23, -25],
    [-10, -14],
    [0, -30],
    [10, -14],
    [23, -25],
    [19, 0],
    [-19, 0],
  ] as const;
  // With its address as its id, the stage would draw every heartbeat as a line.
  sheet.add(
    `member/${address}`,
    [
      isLeader &&
        line(
          crown.map(([across, down]) => shifted(at, across, down - radius + 1)),
          { ...(role === 'oldLeader' ? { stroke: FAINT, isDashed: true } : { fill: NOTE, stroke: INK }), radius: 0 },
        ),
      disc(at, radius, {
        fill: view === undefined ? TRACK : SURFACE,
        stroke: isLed ? BRAND : FAINT,
        strokeWidth: 3,
      }),
      glyph(at, GLYPHS.database, radius * 1.1, view === undefined ? FAINT : isLed ? BRAND : SOFT),
      view === undefined && cross(shifted(at, radius * 0.7, -radius * 0.7), 13),
      role === 'candidate' && badge(shifted(at, radius * 0.7, -radius * 0.7), GLYPHS.question, WARN, 13),
    ],
    {
      area: around(at, 2 * radius),
      label: sheet.canAct ? `${label}. ${hint}` : label,
      tooltip: label,
      selects: { type: 'component', address },
      action: acts.length > 0 ? doing(acts, 'stop') : undefined,
    },
  );
  if (room >= 130)
    sheet.add(
      `role/${address}`,
      text(shifted(at, 0, radius + 18), TEXT.roles[role], {
        width: room - sheet.by(26, 12),
        isName: true,
        colour,
        isBold: role !== 'follower',
      }),
    );
  const value = price.copies[address];
  if (price.newest === 0) return;
  if (view === undefined) {
    if (room >= 130)
      sheet.add(
        `copy/${address}`,
        text(shifted(at, 0, radius + 58), TEXT.onDisk, { width: room - 24, lines: 2, colour: SOFT }),
      );
    return;
  }
  const isOld = value !== price.newest;
  // A value counts once a majority has it, and a member without a leader can no longer vouch for it.
  const isConfirmed = !isOld && isLed && price.step !== 'sends' && sheet.choice('price') === String(value);
  const copy = around(shifted(at, 0, radius + sheet.by(58, 56)), Math.min(140, room - 14), 46);
  const words = room > 130 ? TEXT.price(String(value ?? '–')) : String(value ?? '–');
  sheet.add(
    `copy/${address}`,
    [
      box(copy, { radius: 10, ...(isOld ? { fill: WARN_SURFACE, stroke: WARN, isDashed: true } : { fill: SOFT }) }),
      text(centre(copy), words, {
        width: copy.width - 6,
        size: TITLE,
        isBold: true,
        isName: true,
        colour: isOld ? WARN : INVERSE,
      }),
      isConfirmed && room > 130 && tick(shifted(copy, copy.width - 2, 5), 11),
    ],
    { label: TEXT.price(String(value ?? '–')), aliases: [PRICE_KEY] },
  );
}
