import type { Act } from '../../../../model/protocol/act.ts';
import { mainUsers } from '../../../../model/traffic/requests.ts';
import { BAD, BAD_SURFACE, BRAND, GOOD, INVERSE, OUTLINE, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { clamp, point, rect } from '../../../kit/geometry.ts';
import { GOOD_SURFACE, TRAY, WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { draggable, note, wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { arrow, box, disc, glyph, line, shifted } from '../../../kit/sheet/marks.ts';
import { addPod } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { cross, person, pipe, tick } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { shopfrontOf } from '../../../kit/sheet/shopfront.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { isFar } from '../../../kit/staging.ts';
import { EXAMPLES } from './examples.ts';
import { type Group, groupOf, type Member, type Side } from './members.ts';
import { addSaving, priceOf } from './price.ts';
import { TEXT } from './text.ts';
import { addMember, discY } from './towers.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

const TONES = { saves: [GOOD, GOOD_SURFACE], elects: [WARN, WARN_SURFACE], stuck: [BAD, BAD_SURFACE] } as const;
const NO_CUT = 'none';

/** The left edge of the members' row, and the room of each. The handle of the cut rests to the right of the row. */
const rowOf = (sheet: Sheet, { members }: Group) => {
  const width = sheet.by(920, 468);
  return { left: sheet.by(20, 6), room: width / members.length, top: sheet.by(122, 166), low: sheet.by(466, 508) };
};

function draw(sheet: Sheet): void {
  const group = groupOf(sheet);
  if (group === undefined) {
    sheet.lacks(TEXT.lack);
    return;
  }
  const { members, sides, voters, needed } = group;
  const { left, room, top } = rowOf(sheet, group);
  addQuestion(sheet, TEXT.question);
  // A presented stop has no question that would say what these are.
  if (isFar(sheet.focus) && room > 200)
    sheet.add(
      'name',
      text(point(left + 16, top + 26), 'etcd', { width: 76, size: TITLE, align: 'start', isBold: true }),
    );
  const price = priceOf(sheet, group);
  const xOf = (one: Member): number => left + (members.indexOf(one) + 0.5) * room;
  for (const [i, side] of sides.entries()) {
    addSide(sheet, group, side, i);
    const { leader } = side;
    const y = discY(sheet);
    const followers = side.members.filter((one) => one.view && one !== leader);
    if (leader)
      sheet.lines(
        `wire/${i}`,
        followers.map((one) => {
          const way = [
            point(xOf(leader), y - 30),
            point(xOf(leader), y - 76),
            point(xOf(one), y - 76),
            point(xOf(one), y - 40),
          ];
          return arrow(way, side.is === 'saves' ? BRAND : OUTLINE, 4);
        }),
      );
    for (const one of side.members) addMember(sheet, group, one, xOf(one), room, side, price);
  }
  const isStuck = sides.every(({ is }) => is === 'stuck');
  const isWhole = sides.length === 1 && members.every(({ view }) => view);
  addSaving(sheet, group, price);
  if (members.length > 1 && (!isStuck || sides.length > 1)) addCut(sheet, group, isWhole && wasTried(sheet, 'save'));
  else if (isStuck) addUsers(sheet);
  const { leader, votes = 0 } = sides.find(({ is }) => is === 'saves') ?? {};
  if (isStuck) sheet.say(TEXT.stuckLead(needed, voters), TEXT.stuckRest);
  else if (leader === undefined) sheet.say(TEXT.electsLead, TEXT.electsRest);
  else
    sheet.say(
      TEXT.lead(needed, voters),
      sides.length > 1 ? TEXT.cutRest(leader.view?.term ?? 0) : TEXT.rest(votes - needed),
    );
}

function addSide(sheet: Sheet, group: Group, { votes, is }: Side, place: number): void {
  const { left, room, top, low } = rowOf(sheet, group);
  const [ink, fill] = TONES[is];
  const gap = group.sides.length > 1 ? sheet.by(12, 4) : 0;
  const cut = left + room * (group.sides[0]?.members.length ?? 0);
  const between = (edge: number): readonly [number, number] =>
    place === 0 ? [left, edge - gap] : [edge + gap, sheet.width - left];
  const [from, to] = between(cut);
  // The words of a small side need more room than its members.
  const least = sheet.by(320, 216);
  const [start, end] = between(gap === 0 ? cut : clamp(cut, least, sheet.width - least));
  const height = sheet.by(104, 122);
  const x = (start + end) / 2;
  const width = end - start - 12;
  const y = low - height;
  const { voters, needed } = group;
  const pitch = Math.min(40, (width - 16) / voters);
  const placeOf = (i: number) => point(x + (i - (voters - 1) / 2) * pitch, y + 25);
  const majority = rect(placeOf(-0.5).x, y + 7, needed * pitch, 36);
  const count = TEXT[group.sides.length > 1 ? 'count' : 'running'](votes, voters);
  const verdict = TEXT.verdict(is, needed);
  sheet.backdrop(
    `side/${place}`,
    [
      box(rect(from, top, to - from, y - top - 6), { radius: 18, fill: group.sides.length > 1 ? fill : TRAY }),
      box(rect(start, y, end - start, height), { radius: 18, fill, stroke: ink }),
      Array.from({ length: voters }, (_, i) =>
        disc(placeOf(i), pitch * 0.32, i < votes ? { fill: GOOD } : { stroke: SOFT, isDashed: true }),
      ),
      box(majority, { radius: 18, stroke: ink }),
      text(point(x, y + 58), count, { width, size: BODY, colour: ink, isBold: true }),
      text(point(x, y + sheet.by(85, 94)), verdict, {
        width,
        lines: sheet.by(1, 2),
        size: sheet.by(BODY, 19),
        colour: ink,
      }),
    ],
    { label: `${count}, ${verdict}`, term: 'etcd' },
  );
}

function addCut(sheet: Sheet, group: Group, hasNote: boolean): void {
  const { members, sides, cuts } = group;
  const { left, room, top, low } = rowOf(sheet, group);
  const y = low + 42;
  const actual = sides.length > 1 ? String(sides[0]?.members.length) : NO_CUT;
  const value = sheet.choice('cut') ?? actual;
  const stops = members.map((_, i) =>
    i === members.length - 1
      ? { ...point(sheet.width - 28, y), value: NO_CUT, label: TEXT.noCut }
      : { ...point(left + (i + 1) * room, y), value: String(i + 1), label: TEXT.cutAt(i + 1, members.length - i - 1) },
  );
  const at = stops.find((one) => one.value === value) ?? point(sheet.width - 28, y);
  const from = top;
  const to = low - sheet.by(110, 128);
  // The cut stays where it is until the reader lets go.
  if (value !== actual && value !== NO_CUT)
    sheet.lines('cut/planned', line([point(at.x, from), point(at.x, to)], { stroke: SOFT, isDashed: true }));
  if (actual !== NO_CUT) {
    const x = left + Number(actual) * room;
    const zigzag = Array.from({ length: 13 }, (_, i) =>
      point(x + (i % 2 === 0 ? -1 : 1) * sheet.by(7, 2.5), from + ((to - from) * i) / 12),
    );
    sheet.add('cut/line', line(zigzag, { stroke: BAD, strokeWidth: 4, radius: 0 }), { label: TEXT.cut });
  }
  if (!sheet.canAct || (actual === NO_CUT && !wasTried(sheet, 'save'))) return;
  const addresses = members.map(({ address }) => address);
  const fault = { kind: 'partition', target: addresses.slice(0, Number(value)), to: addresses.slice(Number(value)) };
  const acts: Act[] = [
    ...cuts.map(({ id }) => ({ act: 'heal', id }) as const),
    ...(value === NO_CUT ? [] : [{ act: 'inject', fault } as const]),
  ];
  sheet.lines('cut/track', [
    line(stops, { stroke: OUTLINE, strokeWidth: 4 }),
    stops.map((stop) => disc(stop, 6, { fill: OUTLINE })),
  ]);
  const handle = [
    disc(at, 23, { fill: value === NO_CUT || value !== actual ? SOFT : BAD, stroke: SURFACE }),
    glyph(at, GLYPHS.scissors, 28, INVERSE),
  ];
  draggable(sheet, 'cut', handle, { label: TEXT.cut, value, stops, acts: value === actual ? [] : acts });
  const side = at.x > sheet.width / 2 ? 'left' : 'right';
  if (!hasNote) return;
  note(sheet, 'cut', shifted(at, side === 'left' ? -24 : 24), TEXT.tryCut, {
    side,
    width: sheet.by(400, 230),
    lines: sheet.by(1, 2),
  });
}

/** Requests do not pass through etcd, so they go on without it. */
function addUsers(sheet: Sheet): void {
  const users = mainUsers(sheet.state.users);
  const requests = users?.isAsking ? (sheet.ask('requests', { users: users.name, most: 12 }) ?? []) : [];
  const key = requests.findLast(({ pod }) => pod)?.pod;
  const app = key === undefined ? undefined : sheet.apps.of(key);
  const [pod] = app?.sample ?? [];
  if (app === undefined || pod === undefined) return;
  const [from, to] = sheet.by([point(150, 502), point(380, 502)], [point(30, 600), point(190, 600)]);
  const way = [shifted(from, 28), shifted(to, -28)];
  const isServed = (shopfrontOf(sheet)?.pleased ?? 100) === 100;
  sheet.add('users', person(from, !isServed, 0.85));
  sheet.lines('users/pipe', pipe(way, isServed ? app.colour : BAD));
  for (const request of requests) sheet.bead(request, way, app.colour);
  addPod(sheet, pod, to, 54);
  const words = !isServed ? TEXT.notServed : TEXT.stillServed;
  sheet.add('users/verdict', [
    (isServed ? tick : cross)(shifted(to, 54), 14),
    text(shifted(to, 78), words, {
      width: sheet.by(480, 206),
      lines: sheet.by(1, 3),
      size: BODY,
      align: 'start',
      isBold: true,
    }),
  ]);
}
