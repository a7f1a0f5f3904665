/** A container is a card in its pod. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { BAD, BAD_SURFACE, GOOD, INK, INVERSE, ON_APP, SOFT, SURFACE } from '../../colours.ts';
import { centre, point, type Rect } from '../../geometry.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, disc, glyph, shifted } from '../kit/marks.ts';
import { card } from '../kit/opened-pod.ts';
import { glyphFor, tileOf } from '../kit/pods.ts';
import { badge, cross, tick } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, TITLE, text } from '../kit/type.ts';
import type { Member } from './containers.ts';
import { TEXT } from './text.ts';

export function addCard(sheet: Sheet, pod: Pod, member: Member, area: Rect, isShort: boolean, files = 0): void {
  const { container, role, turn, look, restarts } = member;
  const { name, image = '' } = container;
  const state = member.doing === 'runs' && restarts > 0 ? TEXT.restarted(restarts) : TEXT.doing[member.doing];
  const words =
    member.doing === 'runs' && files > 0 && !(sheet.isNarrow && restarts > 0) ? `${state}, ${TEXT.sees(files)}` : state;
  const colour = { waits: SOFT, runs: GOOD, done: SOFT, fails: BAD }[look];
  const { x } = centre(area);
  // A short card has its icon at the side, and room for buttons below.
  const by = <T>(upright: T, short: T): T => (isShort || sheet.isNarrow ? short : upright);
  const sign = by(point(x, area.y + 104), point(area.x + 44, area.y + 57));
  const [left, width] = by([x, area.width - 24], [area.x + 84, area.width - 92]);
  const style = { width, align: by('middle', 'start') } as const;
  const ownGlyph = role === 'sidecar' ? GLYPHS.repeat : role === 'init' ? GLYPHS.settings : glyphFor(name, image);
  sheet.add(
    `container/${name}`,
    [
      look === 'fails' ? box(area, { radius: 16, fill: BAD_SURFACE, stroke: BAD }) : card(area, look !== 'waits'),
      pod.spec.initContainers && [
        disc(shifted(area, 4, 4), 17, { fill: INK, stroke: SURFACE }),
        text(shifted(area, 4, 4), String(turn), { width: 30, colour: INVERSE, isBold: true, isName: true }),
      ],
      text(point(left, area.y + by(30, 21)), name, {
        ...{ ...style, size: by(TITLE, BODY), isBold: true, isName: true },
      }),
      text(point(left, area.y + by(58, 46)), TEXT.roles[role], {
        ...{ ...style, colour: SOFT },
      }),
      look === 'runs' && [
        disc(sign, 30, { fill: tileOf(sheet, pod).colour, stroke: INK }),
        glyph(sign, ownGlyph, 34, ON_APP),
      ],
      look === 'done' && tick(sign, 27),
      look === 'fails' && cross(sign, 27),
      look === 'waits' && badge(sign, member.doing === 'pulls' ? GLYPHS.download : GLYPHS.hourglass, SOFT, 27),
      text(point(left, area.y + by(166, 84)), words, {
        ...{ ...style, lines: 2, size: by(BODY, 19), colour, isBold: true },
      }),
    ],
    { area, label: `${name}, ${TEXT.roles[role]}: ${words}`, tooltip: image },
  );
}
