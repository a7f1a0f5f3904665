import { keyIn } from '../../../../model/objects/keys.ts';
import { traitsOf } from '../../../../model/objects/kinds.ts';
import { BAD, BRAND, GOOD, INK, INVERSE, mix, OUTLINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { type Point, point, rect } from '../../../kit/geometry.ts';
import { button } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { arrow, box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { part, robot } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { includes } from '../../../kit/staging.ts';
import type { Loop } from './loop.ts';
import { TEXT } from './text.ts';

export function addDesired(sheet: Sheet, { object, comparison }: Loop): void {
  const { desired, of = 'pods' } = comparison ?? {};
  const isScaled = traitsOf(object.kind).pods === 'replicas';
  // Nobody asks for a number of endpoints: it follows from the pods that the Service selects.
  const [heading, unit] =
    of === 'endpoints'
      ? [TEXT.matching, 'pods' as const]
      : [
          object.kind === 'Deployment' && !sheet.isNarrow
            ? TEXT.deploymentWants
            : isScaled
              ? TEXT.youWant
              : TEXT.wanted,
          of,
        ];
  const style = { width: sheet.by(216, 128), size: TITLE, colour: SOFT, isBold: true, lines: 2 };
  if (object.kind === 'Deployment' && !sheet.isNarrow)
    sheet.backdrop(
      'replica-set',
      box(rect(6, 56, 220, 286), { radius: 24, fill: mix(BRAND, 6, SURFACE), stroke: BRAND }),
      { tooltip: TEXT.stored },
    );
  sheet.add('desired', [
    text(
      sheet.by(point(116, 94), point(66, 44)),
      heading,
      heading === TEXT.deploymentWants ? { ...style, size: BODY } : style,
    ),
    text(sheet.by(point(116, 180), point(174, 44)), `${desired ?? '?'}`, {
      width: sheet.by(216, 84),
      size: sheet.by(112, 64),
      isBold: true,
      colour: INK,
    }),
    text(sheet.by(point(116, 250), point(220, 44)), TEXT.units[unit](desired ?? 0), {
      ...style,
      width: sheet.by(216, isScaled ? 120 : 250),
      align: sheet.by('middle', 'start'),
    }),
  ]);
  if (!isScaled || desired === undefined) return;
  const step = (by: 1 | -1) => ({ do: 'scale', key: keyIn(object), replicas: desired, by }) as const;
  if (desired > 0)
    button(sheet, 'fewer', sheet.by(point(82, 304), point(382, 44)), '', step(-1), {
      glyph: GLYPHS.minus,
      label: TEXT.fewer,
    });
  button(sheet, 'more-pods', sheet.by(point(150, 304), point(446, 44)), '', step(1), {
    glyph: GLYPHS.plus,
    label: TEXT.more,
  });
}

const areaOf = (sheet: Sheet) => sheet.by(rect(262, 430, 410, 84), rect(30, 132, 420, 76));

export function addNoController(sheet: Sheet): void {
  sheet.add(
    'controller',
    part(areaOf(sheet), TEXT.noController, {
      job: TEXT.nobodyCounts,
      mode: 'absent',
      size: TITLE,
    }),
  );
  const style = { width: sheet.by(210, 440), size: TITLE, colour: SOFT, isBold: true, lines: sheet.by(5, 2) };
  sheet.add('desired', text(sheet.by(point(116, 200), point(240, 60)), TEXT.byHand, style));
}

export function addController(sheet: Sheet, loop: Loop): void {
  const { controller = '', isDown, correction, comparison, awaited = [] } = loop;
  // A third name beside Deployment and ReplicaSet would only confuse, so the tooltip has it.
  const name = loop.object.kind === 'Deployment' ? TEXT.plainController : TEXT.controller(controller);
  const area = areaOf(sheet);
  const mode = isDown ? 'down' : correction ? 'acting' : 'idle';
  const job = isDown ? TEXT.stopped : TEXT.compares;
  const ink = isDown ? BAD : correction ? INVERSE : BRAND;
  const words = rect(area.x + 64, area.y, area.width - 66, area.height);
  const face = point(area.x + 34, area.y + area.height / 2);
  sheet.add(
    'controller',
    [
      part(area, '', { mode }),
      includes(sheet.focus, 'ornament') ? robot(shifted(face, 4), 56, mode) : glyph(face, GLYPHS.refreshCw, 32, ink),
      [job, name].map((one, i) =>
        text(point(words.x + 8, words.y + words.height / 2 + (i === 0 ? -14 : 15)), one, {
          width: words.width - 10,
          align: 'start',
          isName: i === 1,
          isBold: i === 0,
          size: i === 0 ? 23 : 19,
          colour: mode === 'idle' ? (i === 0 ? INK : SOFT) : ink,
        }),
      ),
    ],
    {
      label: `${TEXT.controller(controller)}: ${job}`,
      tooltip: TEXT.controller(controller),
      aliases: loop.app && ['controller-manager'],
    },
  );
  const isIdle =
    correction === undefined && awaited.length === 0 && comparison?.desired === comparison?.actual && !loop.isUpdating;
  const colour = isDown ? OUTLINE : BRAND;
  const ways: Point[][] = sheet.by(
    [
      [point(116, 346), point(116, 472), point(250, 472)],
      [point(330, 346), point(330, 418)],
      [point(684, 472), point(730, 472), point(730, 348)],
    ],
    [
      [point(174, 84), point(174, 122)],
      [point(50, 286), point(50, 218)],
      [point(256, 218), point(256, 284)],
    ],
  );
  sheet.lines(
    'loop',
    ways.map((way, i) => arrow(way, i === 2 && isIdle ? OUTLINE : colour, 4.5)),
  );
  if (isDown || comparison === undefined) return;
  const style = { size: TITLE, colour: BRAND, isBold: true, align: 'start', lines: 2 } as const;
  const counted = TEXT.counts(comparison.actual - awaited.length);
  const did =
    awaited.length > 0
      ? TEXT.short(awaited.length)
      : correction
        ? TEXT.did[correction.did](Math.abs(comparison.desired - correction.counted), correction.pods.length)
        : isIdle
          ? loop.restarted === undefined
            ? TEXT.nothingToDo
            : TEXT.stillCounts
          : loop.isUpdating
            ? TEXT.updating
            : TEXT.notYet;
  sheet.add(
    'wants',
    text(sheet.by(point(130, 386), point(192, 102)), TEXT.wants(comparison.desired), {
      ...style,
      width: 180,
      lines: 1,
    }),
  );
  sheet.add(
    'counts',
    text(sheet.by(point(346, 386), point(66, 250)), counted, { ...style, width: sheet.by(170, 176), lines: 1 }),
  );
  sheet.add(
    'does',
    text(sheet.by(point(746, 386), point(272, 250)), did, {
      ...style,
      width: 204,
      colour: isIdle ? GOOD : awaited.length > 0 ? BAD : BRAND,
    }),
  );
  sheet.isSlowed = awaited.length > 0;
}
