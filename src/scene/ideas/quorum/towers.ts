/** A member is a disc with its role, above the newest entries of its log. */
import type { Act } from '../../../model/act.ts';
import { shortHost } from '../../../model/short-host.ts';
import { BAD, FAINT, hueOf, INK, INVERSE, OUTLINE, SOFT, SURFACE, TRACK, WARN } from '../../colours.ts';
import { centre, point, type Rect, rect } from '../../geometry.ts';
import type { Colour, TextMark } from '../../scene.ts';
import { doing } from '../kit/acts.ts';
import { NOTE, WARN_SURFACE } from '../kit/colours.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { around, box, disc, glyph, line, shifted } from '../kit/marks.ts';
import { badge, cross } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { text } from '../kit/type.ts';
import type { Group, Member, Side } from './members.ts';
import { TEXT } from './text.ts';

export const ETCD = hueOf('etcd');
export const discY = (sheet: Sheet): number => sheet.by(200, 236);

const BLOCKS = 5;
/** A follower hears of a commit a moment after its leader, which does not make it behind. */
const USUAL_LAG = 2;

function roleOf({ view }: Member, { newest }: Group, side: Side): keyof typeof TEXT.roles {
  if (view === undefined) return 'stopped';
  const { role, log, term, commit = 0, leader } = view;
  if (role === 'leader' && (side.is === 'stuck' || side.leader?.view !== view)) return 'oldLeader';
  if (role === 'leader') return log.some(({ kind }) => kind === 'empty') && term > 2 ? 'newLeader' : 'leader';
  if (role === 'joining' || role === 'learner') return 'joining';
  if (newest - commit > USUAL_LAG) return 'behind';
  if (role !== 'follower' || !leader) return 'candidate';
  return side.is === 'saves' ? 'follower' : 'waits';
}

export function addMember(sheet: Sheet, group: Group, member: Member, x: number, room: number, side: Side): void {
  const { address, host, view } = member;
  const role = roleOf(member, group, side);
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
  sheet.add(
    address,
    [
      isLeader &&
        line(
          crown.map(([across, down]) => shifted(at, across, down - radius + 1)),
          { ...(role === 'oldLeader' ? { stroke: FAINT, isDashed: true } : { fill: NOTE, stroke: INK }), radius: 0 },
        ),
      disc(at, radius, {
        fill: view === undefined ? TRACK : isLed ? ETCD : SURFACE,
        stroke: view ? ETCD : FAINT,
        strokeWidth: 3,
      }),
      glyph(at, GLYPHS.database, radius * 1.1, view === undefined ? FAINT : isLed ? INVERSE : ETCD),
      view === undefined && cross(shifted(at, radius * 0.7, -radius * 0.7), 13),
      role === 'candidate' && badge(shifted(at, radius * 0.7, -radius * 0.7), GLYPHS.question, WARN, 13),
    ],
    {
      ...{ area: around(at, 2 * radius), label: sheet.canAct ? `${label}. ${hint}` : label, tooltip: label },
      ...{
        selects: { type: 'component', address },
        action: acts.length > 0 ? doing(acts, view ? 'stop' : 'start') : undefined,
      },
    },
  );
  if (room >= 90)
    sheet.add(
      `role/${address}`,
      text(shifted(at, 0, radius + sheet.by(18, 28)), TEXT.roles[role], {
        width: room - sheet.by(26, 8),
        lines: sheet.by(1, 2),
        colour,
        isBold: role !== 'follower',
      }),
    );
  addLog(sheet, group, member, x, Math.min(150, room - sheet.by(34, 22)));
}

/** New entries come in at the top. A member that is behind lacks the upper one, and one that is stopped keeps its own. */
function addLog(sheet: Sheet, { newest }: Group, { address, view }: Member, x: number, width: number): void {
  const { commit = 0, lastIndex = 0 } = view ?? {};
  const [top, step] = sheet.by([274, 25], [326, 28]);
  const blockAt = (row: number): Rect => rect(x - width / 2, top + row * step, width, step - 3);
  const wordsIn = (area: Rect, words: string, colour: Colour): TextMark[] =>
    text(centre(area), words, { width: width - 2, isBold: true, colour }).filter(({ whole }) => whole === undefined);
  if (view === undefined) {
    const blocks = Array.from({ length: BLOCKS }, (_, row) => box(blockAt(row), { radius: 6, fill: OUTLINE }));
    sheet.backdrop(`log/${address}`, [blocks, wordsIn(blockAt(BLOCKS - 1), TEXT.kept, INK)], { label: TEXT.kept });
    return;
  }
  const missing = Number(newest - commit > USUAL_LAG);
  const marks = Array.from({ length: BLOCKS }, (_, row) => {
    const area = blockAt(row);
    if (row < missing)
      return [
        box(area, { radius: 6, stroke: WARN, strokeWidth: 2, isDashed: true }),
        wordsIn(area, TEXT.missing(newest - commit), WARN),
      ];
    const isWaiting = row === 0 && lastIndex - commit > USUAL_LAG;
    const index = String(isWaiting ? lastIndex : commit);
    const number = text(point(x, area.y + area.height / 2), width >= 150 ? TEXT.change(index) : `#${index}`, {
      ...{ width: width - 2, isBold: true, isName: true, colour: isWaiting ? WARN : INVERSE },
    });
    const paint = isWaiting ? { fill: WARN_SURFACE, stroke: WARN } : { fill: ETCD };
    return [box(area, { radius: 6, ...paint }), row === missing && width >= 66 && number];
  });
  sheet.add(`log/${address}`, marks, { label: TEXT.log(commit, newest - commit) });
}
