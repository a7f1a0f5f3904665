import type { Pod } from '../../../../model/api/generated/types.ts';
import { glyphFor } from '../../../kit/app-glyphs.ts';
import { BAD, BAD_SURFACE, BRAND, GOOD, INK, INVERSE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { TRAY } from '../../../kit/sheet/colours.ts';
import { crate } from '../../../kit/sheet/crate.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, type Drawing, disc, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { card } from '../../../kit/sheet/opened-pod.ts';
import { badge, cross, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { type Member, wordsFor } from './containers.ts';
import { memoryOf, wasCrashed } from './events.ts';
import { TEXT } from './text.ts';

export function addCard(
  sheet: Sheet,
  pod: Pod,
  member: Member,
  area: Rect,
  isShort: boolean,
  files = 0,
  own?: number,
): void {
  const { container, role, turn, look, restarts } = member;
  const { name, image = '' } = container;
  const words = member.doing === 'runs' && files > 0 && restarts === 0 ? TEXT.sees(files) : wordsFor(member);
  const colour = { waits: SOFT, runs: GOOD, done: SOFT, fails: BAD }[look];
  const { x } = centre(area);
  // A short card has its icon at the side, and room for buttons below.
  const by = <T>(upright: T, short: T): T => (isShort || sheet.isNarrow ? short : upright);
  const { sign, left, width, rows, radius } = by(
    { sign: point(x, area.y + 104), left: x, width: area.width - 24, rows: [30, 58, 166], radius: 30 },
    {
      sign: shifted(area, 44, 57),
      left: area.x + 84,
      width: area.width - 92,
      rows: [21, 46, isShort ? sheet.by(90, 74) : 84],
      radius: 30,
    },
  );
  const rowAt = (i: number) => point(left, area.y + (rows[i] as number));
  const style = { width, align: left === x ? 'middle' : 'start' } as const;
  const heading = { ...style, width: width - (own === undefined ? 0 : 118) };
  // It then has the outline of the kubelet, which has restarted it.
  const isRestarted =
    look === 'runs' && restarts > 0 && wasCrashed(sheet, pod) && memoryOf(sheet, pod)?.container === name;
  const hasLostFiles = isRestarted && own === 0 && memoryOf(sheet, pod)?.hadOwnFiles === true;
  const ownGlyph = role === 'sidecar' ? GLYPHS.repeat : role === 'init' ? GLYPHS.settings : glyphFor(name, image);
  sheet.add(
    `container/${name}`,
    [
      look === 'fails' ? box(area, { radius: 16, fill: BAD_SURFACE, stroke: BAD }) : card(area, look !== 'waits'),
      pod.spec.initContainers && [
        disc(shifted(area, 4, 4), 17, { fill: INK, stroke: SURFACE }),
        text(shifted(area, 4, 4), String(turn), { width: 30, colour: INVERSE, isBold: true, isName: true }),
      ],
      own !== undefined && ownFiles(rect(right(area) - 122, area.y + 8, 114, sheet.by(58, 52)), own, hasLostFiles),
      text(rowAt(0), name, {
        ...heading,
        size: by(TITLE, BODY),
        isBold: true,
        isName: true,
      }),
      text(rowAt(1), TEXT.roles[role], { ...heading, colour: SOFT }),
      isRestarted && box(area, { radius: 16, stroke: BRAND, strokeWidth: 5 }),
      look === 'runs' && crate(sign, radius * 2.3, look, ownGlyph),
      look === 'done' && tick(sign, radius * 0.9),
      look === 'fails' && cross(sign, radius * 0.9),
      look === 'waits' &&
        badge(sign, member.doing === 'pulls' ? GLYPHS.download : GLYPHS.hourglass, SOFT, radius * 0.9),
      text(rowAt(2), words, {
        ...style,
        lines: own !== undefined && sheet.isNarrow ? 1 : 2,
        size: by(BODY, 19),
        colour,
        isBold: true,
      }),
    ],
    { area, label: `${name}, ${TEXT.roles[role]}: ${words}`, tooltip: image },
  );
}

/** What the container has written outside any volume. */
function ownFiles(area: Rect, count: number, areLost: boolean): Drawing {
  const { x } = centre(area);
  const shown = Math.min(3, count);
  return [
    box(area, { radius: 10, fill: areLost ? BAD_SURFACE : TRAY }),
    areLost && text(point(x, bottom(area) - 16), TEXT.lost, { width: area.width - 4, colour: BAD, isBold: true }),
    text(point(x, area.y + 15), TEXT.ownFiles, { width: area.width - 4, colour: SOFT }),
    Array.from({ length: shown }, (_, i) =>
      glyph(point(x + (i - (shown - 1) / 2) * 30, bottom(area) - 15), GLYPHS.fileText, 24, INK),
    ),
  ];
}
