/** A variable is copied when the container starts, and a mounted file follows its ConfigMap or Secret. */

import { BAD, BRAND, GOOD, INK, OUTLINE, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { bottom, centre, columns, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { scaleOf } from '../../../kit/sheet/charts.ts';
import { button, note, wasTried } from '../../../kit/sheet/controls.ts';
import { crateSide } from '../../../kit/sheet/crate.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { arrow, box, line, shifted } from '../../../kit/sheet/marks.ts';
import { addOpenedPod, replacement } from '../../../kit/sheet/opened-pod.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { badge, cross, pill, tick } from '../../../kit/sheet/shapes.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustCreated, isJustNow } from '../../../kit/sheet/slow-motion.ts';
import { livesOf } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { isScripted, roomAround } from '../../../kit/staging.ts';
import { EXAMPLES } from './examples.ts';
import { addHandover, handoverIn } from './handover.ts';
import { type Copy, isReplacement, lineOf, type Setting, settingOf } from './setting.ts';
import { addSource, sizeFor } from './source.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 8, examples: EXAMPLES };

/** The kubelet usually updates a mounted file within this time. */
const FOLLOWS_MS = 90_000;

/** On a phone a task leaves little height, and a single copy has the whole width for its words. */
const isLow = ({ isNarrow, focus }: Sheet, { copies }: Setting): boolean =>
  isNarrow && roomAround(focus).isShared === true && copies.length === 1;

function draw(sheet: Sheet): void {
  const setting = settingOf(sheet);
  if (setting === undefined) return;
  const { pod } = setting;
  const source = sheet.by(rect(6, 104, 250, 280), rect(6, 2, 468, 170));
  addSource(sheet, setting, source);
  if (!sheet.isNarrow && setting.count === 1) addQuestion(sheet, TEXT.question, 480);
  const low = isLow(sheet, setting);
  const frame = sheet.by(rect(494, 4, 460, 474), low ? rect(4, 224, 472, 204) : rect(4, 278, 472, 326));
  const app = sheet.apps.ofPod(pod);
  const lives = app ? livesOf(sheet, app) : [];
  const handover = handoverIn(sheet, lives);
  if (handover) {
    addHandover(sheet, handover, frame);
    return;
  }
  const born = lives.find(({ uid }) => uid === pod.metadata.uid)?.createdAt ?? sheet.state.now;
  const hasFollowed = lives.some(({ deletedAt = Infinity }) => deletedAt <= born && isJustNow(sheet, deletedAt, 2));
  if (hasFollowed && isJustCreated(sheet, pod, lives)) {
    sheet.backdrop('gap', [
      box(frame, { radius: 34, stroke: SOFT, isDashed: true }),
      text(centre(frame), TEXT.gone, { width: frame.width - 24, size: BODY, isBold: true }),
    ]);
    sheet.isSlowed = true;
    sheet.say(TEXT.gone);
    return;
  }
  const isCopying = hasFollowed && isJustCreated(sheet, pod, lives, 2);
  const copies = setting.copies.map(
    (one): Copy => (isCopying && one.is === 'current' ? { ...one, value: undefined, is: 'copying' } : one),
  );
  const isNew = copies.every(({ is }) => is !== 'old') && isReplacement(sheet, pod);
  addOpenedPod(sheet, pod, frame, frame.width - (isNew ? 220 : 60));
  if (isNew)
    sheet.add(
      'new',
      pill(point(right(frame) - 44, frame.y + 27), TEXT.newPod, { width: 150, align: 'end', tone: 'good' }),
    );
  const areas = sheet.isNarrow
    ? columns(rect(20, frame.y + 60, 440, frame.height - 80), copies.length, 8)
    : copies.map((_, i) => rect(524, copies.length === 1 ? 180 : 98 + i * 180, 400, 172));
  const container = sheet.by(rect(514, 58, 420, 402), rect(13, frame.y + 52, 454, frame.height - 64));
  sheet.backdrop('container', [
    crateSide(
      container,
      copies.every(({ is }) => is !== 'blocked' && is !== 'starting'),
    ),
    !sheet.isNarrow && text(point(centre(container).x, 79), TEXT.appSees, { width: 380, size: BODY, isBold: true }),
  ]);
  for (const [i, copy] of copies.entries()) {
    addWay(sheet, setting, copy, source, areas[i] as Rect);
    addCopy(sheet, setting, copy, areas[i] as Rect);
  }
  const stuck = copies.find(({ is, way }) => is === 'old' && way !== 'file');
  const isFollowing = copies.some(({ is, way }) => is === 'old' && way === 'file');
  const act = replacement(pod);
  if (act !== undefined && !sheet.boxes.some(({ id }) => id === 'note/value')) {
    const at = sheet.by(point(724, 512), point(6, bottom(frame) + 30));
    const area = button(sheet, 'replace', at, TEXT.replace, doing(act, 'replace'), {
      align: sheet.by('middle', 'start'),
      width: 220,
    });
    if (stuck && !isFollowing && (!sheet.isNarrow || setting.count === 1))
      note(sheet, 'replace', point(sheet.by(area.x - 2, right(area) + 2), at.y), TEXT.tryReplace, {
        side: sheet.by('left', 'right'),
        width: 270,
      });
  }
  const story = copies.some(({ is }) => is === 'blocked')
    ? 'missing'
    : copies.some(({ is }) => is === 'kept')
      ? 'kept'
      : isFollowing
        ? 'following'
        : (stuck?.way ?? (setting.source.startsWith('Secret/') ? 'secret' : 'usual'));
  const { lead, rest } = TEXT.stories[story === 'file' ? 'following' : story];
  sheet.say(lead, rest);
}

/** A file that follows has a wide arrow. What is copied only once has a dotted one. */
function addWay(sheet: Sheet, setting: Setting, { way, is }: Copy, source: Rect, area: Rect): void {
  const { x, y } = centre(area);
  const level = Math.max(source.y + 50, Math.min(bottom(source) - 24, y));
  const points = sheet.by(
    [point(right(source), level), point(486, level)],
    [point(area.x + 10, bottom(source)), point(area.x + 10, area.y - 66)],
  );
  const [start, end] = points as [(typeof points)[0], (typeof points)[0]];
  const isLive = way === 'file';
  const colour = is === 'blocked' ? BAD : isLive ? BRAND : SOFT;
  const head = sheet.by(shifted(end, -4), shifted(end, 0, -4));
  sheet.lines(`way/${way}`, [
    line([start, head], { stroke: colour, strokeWidth: isLive ? 7 : 4, isDotted: !isLive }),
    arrow([head, end], colour, isLive ? 7 : 4),
  ]);
  const style = { lines: 3, size: sheet.by(BODY, 19), isBold: true, colour: isLive ? BRAND : INK } as const;
  // The rule would give the result away, so it is written once the reader has seen the result.
  const isAsked =
    sheet.choice('rules') === 'later' ||
    (sheet.canAct && !isScripted(sheet.focus) && sheet.choice('actedAt') === undefined);
  const isUnderWay =
    wasTried(sheet, 'value') &&
    !wasTried(sheet, 'replace') &&
    setting.copies.some((one) => one.way === 'file' && one.is === 'old');
  const isUntried = isUnderWay || (isAsked && setting.copies.every((one) => one.is !== 'old'));
  const rule = isUntried ? TEXT.untried(way) : TEXT.ways[way];
  const between = (start.y + end.y) / 2 + 2;
  const room = isLow(sheet, setting) ? { width: 420, lines: 2 } : { width: Math.min(190, 2 * (x - area.x)) };
  const words = sheet.by(
    text(point(372, level - 34), rule, { ...style, width: 216, grows: 'up' }),
    text(point(area.x + 28, between), rule, { ...style, ...room, align: 'start' }),
  );
  const middle = sheet.by(point(372, level), point(start.x, between));
  // A new value is either under way, or it is stopped on the way.
  const isShort = setting.value !== undefined && !sheet.isNarrow && lineOf(setting, setting.value).length <= 8;
  const waited =
    wasTried(sheet, 'value') && is === 'old' ? sheet.state.now - Number(sheet.choice('actedAt')) : Number.NaN;
  const along = waited >= 0 ? point(scaleOf(0, FOLLOWS_MS, start.x + 40, end.x - 56)(waited), level) : middle;
  const moving = isShort
    ? pill(lineOf(setting, setting.value ?? '').length <= 3 ? along : middle, lineOf(setting, setting.value ?? ''), {
        width: 150,
        size: BODY,
        isName: true,
        colour: BRAND,
        paint: { stroke: BRAND },
      })
    : badge(middle, GLYPHS.hourglass, BRAND, 14);
  sheet.add(`way/${way}/words`, [
    words,
    is === 'blocked' && cross(middle, 14),
    is === 'copying' && moving,
    is === 'old' && (isLive ? moving : !isUnderWay && badge(middle, GLYPHS.ban, WARN, 14)),
    isLive &&
      waited >= 0 &&
      !sheet.isNarrow &&
      text(shifted(middle, 0, 38), TEXT.waited(Math.round(waited / 1000)), { width: 224, colour: SOFT }),
    is === 'old' &&
      !isLive &&
      !isUnderWay &&
      !sheet.isNarrow &&
      text(shifted(middle, 0, 32), TEXT.notSent, { width: 224, colour: WARN, isBold: true }),
  ]);
}

function addCopy(sheet: Sheet, setting: Setting, copy: Copy, area: Rect): void {
  const { way, name, value, is } = copy;
  const { x } = centre(area);
  const width = area.width - 16;
  const isFollowing = is === 'old' && way === 'file';
  const hasFollowed = way === 'file' && is === 'current' && setting.copies.some((one) => one.is === 'old');
  const words = isFollowing || is === 'copying' ? TEXT.following : hasFollowed ? TEXT.reread : TEXT.copies[is];
  const colour = { current: GOOD, old: WARN, blocked: BAD, unset: SOFT, starting: SOFT, kept: WARN, copying: BRAND }[
    is
  ];
  const shown = value === undefined ? '' : lineOf(setting, value);
  const low = isLow(sheet, setting);
  const by = (wide: number, narrow: number, lowest: number): number => sheet.by(wide, low ? lowest : narrow);
  const at = point(x, area.y + by(101, 134, 74));
  const corner = point(right(area) - sheet.by(22, 8), area.y + sheet.by(22, 6));
  sheet.add(
    `copy/${way}`,
    [
      box(area, { radius: 12, fill: SURFACE, stroke: OUTLINE }),
      text(point(x, area.y + by(24, 40, 18)), TEXT.kinds[way], {
        width: width - 24,
        lines: by(1, 2, 1),
        size: sheet.by(23, BODY),
        isBold: true,
      }),
      text(point(x, area.y + by(52, 84, 43)), setting.key === '' ? (name ? `${name}*` : TEXT.eachKey) : name, {
        width,
        isMono: name !== '',
        isName: true,
        colour: SOFT,
      }),
      text(at, shown, {
        width,
        size: Math.min(sizeFor(shown), low ? 28 : Infinity),
        isBold: true,
        isName: true,
        colour: is === 'old' ? WARN : BRAND,
      }),
      is === 'blocked' && cross(at, low ? 16 : 26),
      is === 'current' && tick(corner),
      is === 'old' && badge(corner, isFollowing ? GLYPHS.hourglass : GLYPHS.notEqual, WARN),
      text(point(x, bottom(area) - by(22, 42, 18)), words, {
        width,
        lines: by(1, 3, 1),
        size: sheet.by(BODY, 19),
        colour,
        isBold: true,
      }),
    ],
    { area, label: `${TEXT.kinds[way]} ${name}: ${shown}, ${words}` },
  );
}
