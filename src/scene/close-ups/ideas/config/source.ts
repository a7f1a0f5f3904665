/** The ConfigMap or Secret, in which the reader changes the value. */

import { splitKey } from '../../../../model/objects/keys.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { BAD, BAD_SURFACE, BRAND, INK, SOFT, SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing, patch } from '../../../kit/sheet/acts.ts';
import { button, choosing, field, note } from '../../../kit/sheet/controls.ts';
import { apply } from '../../../kit/sheet/examples.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, named, text } from '../../../kit/sheet/type.ts';
import { lineOf, type Setting } from './setting.ts';
import { TEXT } from './text.ts';
import { isSecret } from './uses.ts';

const LONGEST_TYPED = 60;

/** Short values are written large. */
export const sizeFor = (value: string): number => (value.length <= 6 ? 52 : value.length <= 12 ? 28 : BODY);

function change({ state }: Sheet, { source, key }: Setting, value: string): Act {
  const data = { [isSecret(source) ? 'stringData' : 'data']: { [key]: value } };
  if (state.object(source)) return patch(source, data, 'merge');
  const { kind, namespace, name } = splitKey(source);
  return apply({ apiVersion: 'v1', kind, metadata: { name, namespace }, ...data });
}

export function addSource(sheet: Sheet, setting: Setting, area: Rect): void {
  const { source, key, value, isHidden, place, count } = setting;
  const { kind, name } = splitKey(source);
  const object = sheet.state.object(source) as { readonly immutable?: boolean } | undefined;
  const { x } = centre(area);
  const width = area.width - 20;
  const slot = sheet.by(rect(area.x + 16, area.y + 124, area.width - 32, 78), rect(area.x + 16, area.y + 96, 226, 62));
  sheet.backdrop(
    source,
    [
      box(area, { radius: 18, fill: SURFACE, stroke: INK, strokeWidth: 3, isDashed: object === undefined }),
      text(point(x, area.y + sheet.by(28, 22)), TEXT.settings(isSecret(source)), { width, size: 23, isBold: true }),
      named(point(x, area.y + sheet.by(56, 48)), kind, name, { width, size: 19 }),
      text(point(centre(slot).x, slot.y - 19), key, {
        colour: value === undefined ? BAD : INK,
        width: slot.width,
        size: BODY,
        isMono: true,
        isName: true,
      }),
    ],
    { label: `${kind} ${name}`, selects: object && { type: 'object', key: source } },
  );
  const mayChange = sheet.canAct && key !== '' && object?.immutable !== true;
  const at = sheet.by(point(x, bottom(slot) + 38), point(right(area) - 106, centre(slot).y));
  const options = { width: sheet.by(width, 196) };
  const shown = value === undefined ? undefined : lineOf(setting, value);
  if (shown === undefined) {
    const words = object === undefined ? TEXT.noObject : TEXT.noKey;
    sheet.add('value', [
      box(slot, { radius: 10, fill: BAD_SURFACE, stroke: BAD, isDashed: true }),
      text(centre(slot), words, { width: slot.width - 12, lines: 2, size: BODY, colour: BAD, isBold: true }),
    ]);
  } else if (mayChange && !isHidden && value !== undefined && value.length <= LONGEST_TYPED && shown === value) {
    const typed = sheet.choice('value') ?? value;
    const acts = typed === value ? [] : change(sheet, setting, typed);
    field(sheet, 'value', slot, { label: TEXT.valueOf(key), value: typed, acts, size: Math.min(44, sizeFor(typed)) });
  } else {
    const style = { width: slot.width - 12, size: Math.min(44, sizeFor(shown)), isMono: true, isName: true };
    sheet.add('value', [
      box(slot, { radius: 10, stroke: SOFT }),
      text(centre(slot), shown, { ...style, colour: BRAND }),
    ]);
  }
  if (value === undefined) {
    if (mayChange)
      button(sheet, 'add', at, TEXT.addKey, doing(change(sheet, setting, '10')), { ...options, isPrimary: true });
  } else if (isSecret(source)) {
    button(sheet, 'show', at, isHidden ? TEXT.show : TEXT.hide, choosing('shown', isHidden ? source : ''), options);
  } else if (mayChange && /^\d{1,9}$/.test(value)) {
    const raise = doing(change(sheet, setting, String(Number(value) + 5)), 'value');
    const own = button(sheet, 'raise', at, TEXT.raise, raise, { ...options, glyph: GLYPHS.plus });
    note(
      sheet,
      'value',
      point(at.x, sheet.by(bottom(own), own.y)),
      TEXT.tryChange,
      sheet.by({ side: 'below', width: 240 }, { side: 'above', width: 130 }),
    );
  }
  if (count > 1) {
    const next = choosing('setting', String((place + 1) % count));
    button(sheet, 'next', sheet.by(point(x, 50), point(474, 634)), TEXT.next(place + 1, count), next, {
      width: sheet.by(240, 230),
      align: sheet.by('middle', 'end'),
    });
  }
}
