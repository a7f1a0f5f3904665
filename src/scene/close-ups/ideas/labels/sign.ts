/** The object that selects, with the labels that it asks for. Those of a Service can be dragged away and back. */

import { type Requirement, selectorText } from '../../../../model/api/selectors.ts';
import { splitKey } from '../../../../model/objects/keys.ts';
import { selectorIn } from '../../../../model/objects/selector-in.ts';
import { INK, SOFT, SURFACE } from '../../../kit/colours.ts';
import { textWidth } from '../../../kit/drawing/measure.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { patch } from '../../../kit/sheet/acts.ts';
import { button, choosing, draggable, note, wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { boundsOf, box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { servicePaint } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { named, SMALL, TITLE, text } from '../../../kit/sheet/type.ts';
import { includes } from '../../../kit/staging.ts';
import { chip, wordsOf } from './chips.ts';
import { dragName, type Selection } from './selection.ts';
import { TEXT } from './text.ts';

/** Customers stand to the left of the Service that they call. */
export const hasCustomers = (sheet: Sheet, { key }: Selection): boolean =>
  !sheet.isNarrow && sheet.state.users.some(({ isAsking, service }) => isAsking && service === key);

export const signOf = (sheet: Sheet, selection: Selection): Rect =>
  sheet.by(hasCustomers(sheet, selection) ? rect(246, 8, 420, 128) : rect(16, 8, 620, 128), rect(8, 6, 464, 122));

export function addSign(sheet: Sheet, selection: Selection, shown: readonly Requirement[]): void {
  const { key, object, requirements, spare, next } = selection;
  const area = signOf(sheet, selection);
  const isService = object.kind === 'Service';
  const { x } = centre(area);
  const colour = isService ? INK : SOFT;
  const y = bottom(area) - 31;
  const { replicas } = (object as { spec?: { replicas?: number } }).spec ?? {};
  sheet.add(
    key,
    [
      box(area, { radius: 28, ...(isService ? servicePaint(sheet, key) : { fill: SURFACE, stroke: SOFT }) }),
      named(point(x, area.y + 27), object.kind, object.metadata.name, {
        width: area.width - 40,
        size: TITLE,
        kindColour: colour,
      }),
      text(
        point(x, area.y + 57),
        requirements.length === 0 ? TEXT.every : replicas === undefined ? TEXT.selects : TEXT.wants(replicas),
        {
          width: area.width - 20,
          colour,
        },
      ),
    ],
    {
      label: TEXT.selector(object.kind, object.metadata.name, selectorText(requirements)),
      selects: { type: 'object', key },
    },
  );
  const gap = textWidth(TEXT.and, { size: SMALL }) + 20;
  const hidden = requirements.length - shown.length;
  const room = area.width - 32 - (hidden > 0 ? 90 : 0) - gap * (shown.length - 1);
  const widthOf = (one: Requirement, most: number): number =>
    boundsOf(chip(sheet, point(0, 0), wordsOf(one), most, true)).width;
  // A label may take the room that the others leave.
  const fair = shown.map((one) => widthOf(one, room / shown.length));
  const each = Math.max(...fair, 0) + room - fair.reduce((sum, width) => sum + width, 0);
  const isRoomy = shown.reduce((sum, one) => sum + widthOf(one, each), 0) <= room;
  const widths = isRoomy ? shown.map((one) => widthOf(one, each)) : fair;
  const away = sheet.by(point(816, y + 30), point(356, bottom(area) + 29));
  let left = x - widths.reduce((sum, width) => sum + width + gap, -gap) / 2;
  for (const [i, one] of shown.entries()) {
    const at = point(left + (widths[i] as number) / 2, y);
    if (i > 0) sheet.add(`and/${i}`, text(point(left - gap / 2, y), TEXT.and, { width: gap, colour: SOFT }));
    // A Service without a selector would keep its old endpoints.
    addLabel(
      sheet,
      selection,
      one,
      { on: at, off: away },
      'on',
      isRoomy ? each : room / shown.length,
      isService && requirements.length > 1,
    );
    left += (widths[i] as number) + gap;
  }
  if (hidden > 0)
    sheet.add('more-labels', text(point(right(area) - 30, y), TEXT.moreLabels(hidden), { width: 50, colour: SOFT }));
  const last = shown.at(-1);
  if (spare !== undefined) {
    addLabel(
      sheet,
      selection,
      spare,
      { on: point(Math.min(left, right(area) - 60), y), off: away },
      'off',
      sheet.by(280, 220),
      true,
    );
    const words = sheet.by(
      { at: shifted(away, 0, -36), align: 'middle' },
      { at: point(238, away.y), align: 'end' },
    ) as { at: Point; align: 'end' };
    sheet.add('spare', text(words.at, TEXT.spare, { width: 200, colour: SOFT, align: words.align }));
  } else if (isService && last !== undefined && requirements.length > 1) {
    const edge = left - gap;
    const place = sheet.by(point(edge + 4, y), point(edge - 60, y + 19));
    note(sheet, dragName(last), place, TEXT.tryDrag, { side: sheet.by('right', 'below'), width: 300 });
  }
  if (isService && requirements.length === 1 && sheet.canAct && left < right(area) - 24)
    sheet.add('last-label', glyph(point(left - gap + 18, y), GLYPHS.lock, 22, SOFT), {
      label: TEXT.lastLabel,
      tooltip: TEXT.lastLabel,
    });
  if (sheet.isNarrow || !includes(sheet.focus, 'extras')) return;
  // The other selectors are for later.
  if (
    next !== undefined &&
    (!sheet.canAct || !isService || requirements.length + Number(spare !== undefined) < 2 || wasTried(sheet, 'relabel'))
  )
    button(
      sheet,
      'next',
      point(944, 31),
      hasCustomers(sheet, selection) && next.startsWith('PodDisruptionBudget/')
        ? 'PodDisruptionBudget'
        : TEXT.next(splitKey(next).kind),
      choosing('selector', next),
      {
        align: 'end',
        width: hasCustomers(sheet, selection) ? 276 : 296,
      },
    );
  else if (isService)
    sheet.add('question', text(point(816, 36), TEXT.question, { width: 280, lines: 2, size: TITLE, isBold: true }));
}

function addLabel(
  sheet: Sheet,
  { key, object }: Selection,
  label: Requirement,
  places: Readonly<Record<'on' | 'off', Point>>,
  value: 'on' | 'off',
  width: number,
  canMove: boolean,
): void {
  const drawing = chip(sheet, places[value], wordsOf(label), width, value === 'on');
  if (!canMove) {
    sheet.add(`${dragName(label)} ${label.operator} ${label.values}`, drawing, { tooltip: wordsOf(label) });
    return;
  }
  const isStored = selectorIn(object)?.some((one) => one.key === label.key);
  const selector = { [label.key]: value === 'on' ? label.values[0] : null };
  draggable(sheet, dragName(label), drawing, {
    label: TEXT.drag(wordsOf(label)),
    value,
    stops: (['on', 'off'] as const).map((stop) => ({ ...places[stop], value: stop, label: TEXT.stops[stop] })),
    acts: isStored === (value === 'on') ? [] : patch(key, { spec: { selector } }, 'merge'),
  });
}
