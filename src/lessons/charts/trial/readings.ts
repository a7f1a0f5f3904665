/** The figures of a control that show what was counted: etcd's members, readings and requests. */

import { unansweredOf } from '../../../model/traffic/tallies.ts';
import { BAD, BRAND, GOOD, INK, OUTLINE, SOFT } from '../../../scene/kit/colours.ts';
import { point, rect } from '../../../scene/kit/geometry.ts';
import { scaleOf, span } from '../../../scene/kit/sheet/charts.ts';
import { TRAY } from '../../../scene/kit/sheet/colours.ts';
import { GLYPHS } from '../../../scene/kit/sheet/glyphs.ts';
import { box, type Drawing, disc, glyph, shifted } from '../../../scene/kit/sheet/marks.ts';
import { badge, cross, partColours, pipe, thinLine, tick } from '../../../scene/kit/sheet/shapes.ts';
import { BODY, text } from '../../../scene/kit/sheet/type.ts';
import type { Trial } from '../../format/calls.ts';
import type { Control } from '../../format/lesson.ts';
import type { Rows } from './rows.ts';
import { TEXT } from './text.ts';

const ROLES: Readonly<Partial<Record<string, string>>> = TEXT.members.roles;

/** The members of etcd, and how far each has come. */
export function drawMembers(rows: Rows, { members }: Trial): void {
  const up = members.filter(({ role }) => role !== 'down').length;
  const isLed = members.some(({ role }) => role === 'leader');
  const needed = Math.floor(members.length / 2) + 1;
  const result = up < needed ? TEXT.members.tooFew(up, members.length, needed) : TEXT.members.count(up, members.length);
  const heading = rows.heading({ name: 'etcd', result, colour: isLed ? GOOD : BAD });
  const cards = rows
    .cells(members.length, Math.max(132, rows.width / members.length - 1), 152)
    .map(({ x, y, width }, i) => {
      const { role, revision } = members[i] as Trial['members'][number];
      const state = isLed ? 'acting' : 'idle';
      const { accent, paint } = partColours(role === 'down' ? 'down' : state);
      const sign = isLed && role === 'leader' ? GLYPHS.crown : GLYPHS.database;
      const at = point(x + width / 2, y + 36);
      const words = ((isLed || role === 'down') && ROLES[role]) || TEXT.members.searching;
      return [
        disc(at, 34, paint),
        glyph(at, role === 'down' ? GLYPHS.unplug : sign, 34, accent),
        text(shifted(at, 0, 52), TEXT.members.name(i + 1), { width, isBold: true }),
        text(shifted(at, 0, 76), words, { width, colour: role === 'down' ? BAD : INK, isName: true }),
        role !== 'down' &&
          text(shifted(at, 0, 100), TEXT.members.revision(revision), { width, colour: SOFT, isName: true }),
      ];
    });
  rows.add('etcd', [heading, cards]);
}

/** Readings as stations on a way, which ends at the first that does not hold. In little room the way leads down. */
export function drawChain(rows: Rows, trial: Trial, { readings = [] }: Control): void {
  const end = trial.readings.findIndex((samples) => !samples.at(-1)?.holds);
  const top = rows.y;
  const width = rows.width / readings.length;
  const isAcross = width >= 150;
  const places = readings.map((_, i) => (isAcross ? point((i + 0.5) * width, top + 28) : point(28, top + 28 + i * 62)));
  const reached = places.slice(0, end < 0 ? undefined : end + 1);
  rows.add('way', [thinLine(places), reached.length > 1 && pipe(reached, BRAND)]);
  for (const [i, at] of places.entries()) {
    const unmet = i === end ? 'no' : 'later';
    const state = end < 0 || i < end ? 'yes' : unmet;
    const label = readings[i]?.label ?? '';
    const style = { size: BODY, isBold: true, colour: { yes: INK, no: BAD, later: SOFT }[state] };
    const words = isAcross
      ? text(shifted(at, 0, 48), label, { ...style, width: width - 12, lines: 3, grows: 'down' })
      : text(shifted(at, 40), label, { ...style, width: rows.width - 72, lines: 2, align: 'start' });
    const sign = state === 'later' ? badge(at, GLYPHS.minus, OUTLINE, 25) : { yes: tick, no: cross }[state](at, 25);
    rows.add(`reading/${i + 1}`, [sign, words], `${label} ${TEXT.chain[state]}`);
  }
  rows.y = Math.max(...rows.boxes.map(({ y, height }) => y + height)) + 8;
}

const LANE = 28;

/** Readings over time: a bar while one holds, or for what only ever grows, a dot each time that it does. */
export function drawTimeline(rows: Rows, trial: Trial, { readings = [] }: Control): void {
  const { since, end } = trial;
  const whole = Math.round((end - since) / 1000);
  const at = scaleOf(since, end, 0, rows.width - 4);
  for (const [lane, { label, writes, restarts, messages }] of readings.entries()) {
    const samples = trial.readings[lane] ?? [];
    const isCounter = (writes ?? restarts ?? messages) !== undefined;
    // A bar goes on through changes that keep the reading true.
    const turns = samples.filter((one, i) => isCounter || one.holds !== samples[i - 1]?.holds);
    const spans = turns.flatMap((one, i) => (one.holds ? { from: one.at, to: turns[i + 1]?.at ?? end } : []));
    const seconds = Math.round(spans.reduce((sum, { from, to }) => sum + to - from, 0) / 1000);
    const part = spans.length === 0 ? TEXT.timeline.never : TEXT.timeline.part(seconds, whole);
    const share = seconds >= whole ? TEXT.timeline.always : part;
    const heading = rows.heading({
      name: label,
      result: isCounter ? TEXT.timeline.times(samples.at(-1)?.value ?? 0) : share,
    });
    const y = rows.y + LANE / 2 - 6;
    const marks = spans.map(({ from, to }) =>
      isCounter
        ? disc(point(Math.min(Math.max(at(from), 10), rows.width - 10), y), 10, { fill: BRAND })
        : span(at(from), at(to), y, LANE, { fill: BRAND }),
    );
    rows.add(`reading/${lane + 1}`, [heading, span(0, rows.width, y, LANE, { fill: TRAY }), marks]);
    rows.y += LANE - 2;
  }
  rows.add('time', axis(rows, whole));
}

const BARS = 72;

/** What became of the users' requests, second by second. */
export function drawRequests(rows: Rows, { requests }: Trial): void {
  const seconds = requests
    .map((one) => ({ lost: unansweredOf(one), all: one.answered + unansweredOf(one) }))
    .filter(({ all }) => all > 0);
  const lost = seconds.reduce((sum, second) => sum + second.lost, 0);
  const all = seconds.reduce((sum, second) => sum + second.all, 0);
  const heading = rows.heading({
    name: TEXT.users,
    note: TEXT.eachSecond,
    result: TEXT.requests(lost, all),
    colour: lost > 0 ? BAD : GOOD,
  });
  const top = rows.y;
  const pitch = rows.width / Math.max(1, seconds.length);
  const bars = seconds.map((second, i) =>
    [BARS, (BARS * second.lost) / second.all].map((height, j) =>
      box(rect(i * pitch, top, pitch * 0.8, height), { radius: 3, fill: j === 0 ? GOOD : BAD, isSmooth: true }),
    ),
  );
  rows.y += BARS;
  rows.add('users', [heading, bars, axis(rows, seconds.length)]);
}

function axis(rows: Rows, seconds: number): Drawing {
  const { y, width } = rows;
  rows.y += 36;
  return (['start', 'middle', 'middle', 'end'] as const).map((align, third) =>
    text(point((width * third) / 3, y + 18), TEXT.timeline.seconds(Math.round((seconds * third) / 3)), {
      width: 90,
      align,
      colour: SOFT,
    }),
  );
}
